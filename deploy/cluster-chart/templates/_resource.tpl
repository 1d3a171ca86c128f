{{- /*
One resource, from a dict with: root, kind, spec, and optionally name and keep. Its spec refers to the cluster, unless the
dict has other defaults. Nothing depends on the release, so the same values give the same resources at each site.
*/ -}}
{{- define "shardwright-cluster.resource" -}}
{{- $values := .root.Values }}
{{- $defaults := hasKey . "defaults" | ternary .defaults (dict "clusterRef" (dict "name" $values.name)) }}
{{- $metadata := deepCopy ($values.cluster.metadata | default dict) }}
{{- $_ := set $metadata "name" (.name | default $values.name) }}
{{- if .keep }}
{{- $kept := dict "helm.sh/resource-policy" "keep" "argocd.argoproj.io/sync-options" "Prune=false,Delete=false" }}
{{- $_ := set $metadata "annotations" (merge $kept ($metadata.annotations | default dict)) }}
{{- end }}
---
apiVersion: shardwright.dev/v1alpha1
kind: {{ .kind }}
metadata: {{- toYaml $metadata | nindent 2 }}
spec: {{- mergeOverwrite $defaults (deepCopy .spec) | toYaml | nindent 2 }}
{{- end }}
