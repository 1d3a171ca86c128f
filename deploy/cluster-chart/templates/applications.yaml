{{- /* None of these is kept: a login must end when it leaves the values. */}}
{{- with .Values.content }}
{{- include "shardwright-cluster.resource" (dict "root" $ "kind" "ClusterContent" "spec" .) }}
{{- end }}

{{- range $key, $spec := .Values.users }}
{{- include "shardwright-cluster.resource" (dict "root" $ "kind" "ElasticUser" "name" (print $.Values.name "-" $key) "spec" $spec) }}
{{- end }}

{{- if (.Values.kibana | default dict).enabled }}
{{- include "shardwright-cluster.resource" (dict "root" . "kind" "Kibana" "spec" (omit .Values.kibana "enabled")) }}
{{- end }}
