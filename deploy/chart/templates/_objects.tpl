{{/*
Reads the objects of a file in deploy/, which kustomize uses too: {"chart": $, "file": "base/cluster-role.yaml"}
*/}}
{{- define "shardwright.read" -}}
{{- $text := .chart.Files.Get (printf "deploy/%s" .file) -}}
{{- if not $text -}}
{{- fail (printf "deploy/%s is missing in the chart. In Git, deploy/chart/deploy is a symbolic link, which some tools ignore: use the packaged chart, or with Flux a Kustomization for deploy/manifests: see docs/platforms.md" .file) -}}
{{- end -}}
{{- $objects := list -}}
{{- range splitList "\n---\n" $text -}}
{{- $objects = append $objects (fromYaml .) -}}
{{- end -}}
{{- toYaml (dict "objects" $objects) -}}
{{- end -}}

{{/*
Writes an object with the common labels and annotations, and the release's namespace: {"chart": $, "object": {...}}
*/}}
{{- define "shardwright.write" -}}
{{- $values := .chart.Values -}}
{{- $metadata := .object.metadata -}}
{{- $labels := dict "app.kubernetes.io/name" "shardwright-operator" "app.kubernetes.io/part-of" "shardwright" -}}
{{- $_ := set $metadata "labels" (mergeOverwrite (dict) $values.commonLabels (default dict $metadata.labels) $labels) -}}
{{- with mergeOverwrite (dict) $values.commonAnnotations (default dict $metadata.annotations) -}}
{{- $_ := set $metadata "annotations" . -}}
{{- end -}}
{{- if not (regexMatch "^(Cluster|CustomResource|ValidatingAdmission)" .object.kind) -}}
{{- $_ := set $metadata "namespace" .chart.Release.Namespace -}}
{{- end }}
---
{{ toYaml .object }}
{{ end -}}

{{/*
Writes the roles of a file and binds them to the operator's service account. If the operator watches one namespace, a ClusterRole
becomes a Role, unless it is about resources without a namespace: {"chart": $, "file": "...", "nodes": true}
*/}}
{{- define "shardwright.roles" -}}
{{- $chart := .chart -}}
{{- $one := not $chart.Values.watchAllNamespaces -}}
{{- $nodes := .nodes -}}
{{- range (include "shardwright.read" . | fromYaml).objects -}}
{{- if and $one $nodes -}}
{{- $name := printf "%s-%s" .metadata.name $chart.Release.Namespace -}}
{{- $_ := set .metadata "name" $name -}}
{{- if .roleRef }}{{ $_ := set .roleRef "name" $name }}{{ end -}}
{{- else if $one -}}
{{- $_ := set . "kind" (trimPrefix "Cluster" .kind) -}}
{{- if .roleRef }}{{ $_ := set .roleRef "kind" "Role" }}{{ end -}}
{{- end -}}
{{- range .subjects -}}
{{- $_ := set . "name" $chart.Values.serviceAccount.name -}}
{{- $_ := set . "namespace" $chart.Release.Namespace -}}
{{- end -}}
{{- include "shardwright.write" (dict "chart" $chart "object" .) -}}
{{- end -}}
{{- end -}}
