{{- /* Both are kept with the cluster, so that it never runs without backups. */}}
{{- include "shardwright-cluster.resource" (dict "root" . "kind" "SnapshotRepository" "keep" true "spec" .Values.repository) }}

{{- with .Values.schedule }}
{{- $defaults := dict "template" (dict "spec" (dict "repositoryRef" (dict "name" $.Values.name))) }}
{{- if and .drill (not (hasKey .drill "throwAwayCluster")) }}
{{- $_ := set $defaults "drill" (dict "scratchIndices" dict) }}
{{- end }}
{{- include "shardwright-cluster.resource" (dict "root" $ "kind" "SnapshotSchedule" "keep" true "defaults" $defaults "spec" .) }}
{{- end }}
