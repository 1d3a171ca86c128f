{{- $spec := deepCopy .Values.cluster }}

{{- $pools := list }}
{{- range $spec.nodePools }}
{{- $pools = append $pools (mergeOverwrite (deepCopy ($.Values.nodes | default dict)) .) }}
{{- end }}
{{- $_ := set $spec "nodePools" $pools }}

{{- /* A mistyped bucket looks like a new one. So the permission to start empty ends by itself. */}}
{{- $defaults := dict }}
{{- if kindIs "map" $spec.restoreFrom }}
{{- $from := dict "repositoryRef" (dict "name" .Values.name) }}
{{- if gt (dateInZone "2006-01-02" now "UTC") (.Values.startEmptyUntil | default "") }}
{{- $_ := set $from "ifNone" "Wait" }}
{{- end }}
{{- $_ := set $defaults "restoreFrom" $from }}
{{- end }}

{{- include "shardwright-cluster.resource" (dict "root" . "kind" "ElasticCluster" "keep" true "defaults" $defaults "spec" $spec) }}
