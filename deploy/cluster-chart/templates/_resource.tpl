{{- /*
One resource, from a dict with: root, kind, spec, and optionally name and keep. Its spec refers to the cluster, unless the
dict has other defaults. Nothing depends on the release, so the same values give the same resources at each site.
*/ -}}
{{- define "shardwright-cluster.resource" -}}
{{- $values := .root.Values }}
{{- $defaults := hasKey . "defaults" | ternary .defaults (dict "clusterRef" (dict "name" $values.name)) }}
{{- $metadata := deepCopy ($values.cluster.metadata | default dict) }}
{{- $_ := set $metadata "name" (.name | default $values.name) }}
{{- $spec := mergeOverwrite $defaults (deepCopy .spec) }}
{{- if .keep }}
{{- $checksum := toJson $spec | sha256sum | trunc 16 }}
{{- /* When Helm 3 adopts what an earlier release has kept, it changes nothing, and still records the new values. */}}
{{- if and .root.Release.IsInstall (hasPrefix "v3" .root.Capabilities.HelmVersion.Version) }}
{{- $namespace := .root.Release.Namespace }}
{{- $found := lookup "shardwright.dev/v1alpha1" .kind $namespace $metadata.name }}
{{- if ne (dig "metadata" "annotations" "checksum/spec" $checksum $found) $checksum }}
{{- $patch := list (dict "op" "replace" "path" "/spec" "value" $spec) (dict "op" "replace" "path" "/metadata/annotations/checksum~1spec" "value" $checksum) }}
{{- fail (printf "%s %s exists with the spec of other values, and Helm 3 would not change it. Install the values that it had, and then upgrade. Or replace its spec with the new one, and install again:\n  kubectl patch %s %s -n %s --type=json -p '%s'" .kind $metadata.name (lower .kind) $metadata.name $namespace (toJson $patch | replace "'" "\\u0027")) }}
{{- end }}
{{- end }}
{{- $kept := dict "helm.sh/resource-policy" "keep" "argocd.argoproj.io/sync-options" "Prune=false,Delete=false" "checksum/spec" $checksum }}
{{- $_ := set $metadata "annotations" (merge $kept ($metadata.annotations | default dict)) }}
{{- end }}
---
apiVersion: shardwright.dev/v1alpha1
kind: {{ .kind }}
metadata: {{- toYaml $metadata | nindent 2 }}
spec: {{- toYaml $spec | nindent 2 }}
{{- end }}
