{{- if .Values.admissionPolicy.enabled }}
{{- if semverCompare "<1.30.0-0" .Capabilities.KubeVersion.Version }}
{{- fail (printf "admissionPolicy.enabled needs Kubernetes 1.30 or newer, and this is %s. Upgrade Kubernetes, or set it to false and limit access with RBAC: see docs/security.md" .Capabilities.KubeVersion.Version) }}
{{- end }}
{{- range (include "shardwright.read" (dict "chart" $ "file" "admission-policy/policy.yaml") | fromYaml).objects }}
{{- include "shardwright.write" (dict "chart" $ "object" .) }}
{{- end }}
{{- end }}
