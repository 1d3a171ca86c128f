{{- if .Values.serviceAccount.create }}
{{- range $object := (include "shardwright.read" (dict "chart" $ "file" "base/service-account.yaml") | fromYaml).objects }}
{{- $_ := set .metadata "name" $.Values.serviceAccount.name }}
{{- with $.Values.serviceAccount.annotations }}{{ $_ := set $object.metadata "annotations" . }}{{ end }}
{{- include "shardwright.write" (dict "chart" $ "object" .) }}
{{- end }}
{{- end }}
{{- if .Values.rbac.create }}
{{- include "shardwright.roles" (dict "chart" $ "file" "base/cluster-role.yaml") }}
{{- include "shardwright.roles" (dict "chart" $ "file" "base/leader-election-role.yaml") }}
{{- if and .Values.watchAllNamespaces (not .Values.watchNamespaces) }}
{{- include "shardwright.roles" (dict "chart" $ "file" "hosts/cluster-role.yaml") }}
{{- end }}
{{- if .Values.permissions.zones }}
{{- include "shardwright.roles" (dict "chart" $ "file" "zones/cluster-role.yaml" "nodes" true) }}
{{- end }}
{{- if .Values.permissions.drillClusters }}
{{- include "shardwright.roles" (dict "chart" $ "file" "drill-clusters/cluster-role.yaml") }}
{{- end }}
{{- if .Values.permissions.lostVolumes }}
{{- include "shardwright.roles" (dict "chart" $ "file" "lost-volumes/claims/cluster-role.yaml") }}
{{- include "shardwright.roles" (dict "chart" $ "file" "lost-volumes/hosts/cluster-role.yaml" "nodes" true) }}
{{- end }}
{{- if .Values.permissions.adoptOrphans }}
{{- include "shardwright.roles" (dict "chart" $ "file" "adopt-orphans/cluster-role.yaml") }}
{{- end }}
{{- if (.Values.metrics.tls).secretName }}
{{- include "shardwright.roles" (dict "chart" $ "file" "secure-metrics/cluster-role.yaml" "nodes" true) }}
{{- end }}
{{- if .Values.permissions.secureSettingsReload }}
{{- include "shardwright.roles" (dict "chart" $ "file" "secure-settings-reload/component/cluster-role.yaml") }}
{{- end }}
{{- end }}
