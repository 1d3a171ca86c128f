{{- $tls := default dict .Values.metrics.tls }}
{{- range $kind, $options := dict "PodMonitor" .Values.metrics.podMonitor "PrometheusRule" .Values.metrics.prometheusRule }}
{{- if $options.enabled }}
{{- $found := false }}
{{- range $file, $_ := $.Files.Glob "deploy/monitoring/*.yaml" }}
{{- range (include "shardwright.read" (dict "chart" $ "file" (trimPrefix "deploy/" $file)) | fromYaml).objects }}
{{- if eq .kind $kind }}
{{- $found = true }}
{{- if $tls.secretName }}
{{- range .spec.podMetricsEndpoints }}
{{- $authority := dict "secret" (dict "name" $tls.secretName "key" "ca.crt") }}
{{- $port := dict "action" "replace" "sourceLabels" (list "__address__") "regex" "(.+):8080" "replacement" "${1}:8443" "targetLabel" "__address__" }}
{{- $_ := set . "relabelings" (append .relabelings $port) }}
{{- $_ := set . "scheme" "https" }}
{{- $_ := set . "authorization" (dict "credentials" (dict "name" "shardwright-metrics-reader" "key" "token")) }}
{{- $_ := set . "tlsConfig" (dict "serverName" (default "shardwright-operator" $tls.serverName) "ca" $authority) }}
{{- end }}
{{- end }}
{{- $_ := set .metadata "labels" (mergeOverwrite (default dict .metadata.labels) $options.labels) }}
{{- include "shardwright.write" (dict "chart" $ "object" .) }}
{{- end }}
{{- end }}
{{- end }}
{{- if not $found }}
{{- fail (printf "this version of the chart has no %s" $kind) }}
{{- end }}
{{- end }}
{{- end }}
{{- if and $tls.secretName .Values.metrics.podMonitor.enabled }}
{{- range (include "shardwright.read" (dict "chart" $ "file" "secure-metrics/monitoring/reader.yaml") | fromYaml).objects }}
{{- $isRole := hasPrefix "Cluster" .kind }}
{{- if and $isRole (or $.Values.watchNamespaces (not $.Values.watchAllNamespaces)) }}
{{- $name := printf "%s-%s" .metadata.name $.Release.Namespace }}
{{- $_ := set .metadata "name" $name }}
{{- if .roleRef }}{{ $_ := set .roleRef "name" $name }}{{ end }}
{{- end }}
{{- range .subjects }}{{ $_ := set . "namespace" $.Release.Namespace }}{{ end }}
{{- if or $.Values.rbac.create (not $isRole) }}
{{- include "shardwright.write" (dict "chart" $ "object" .) }}
{{- end }}
{{- end }}
{{- end }}
{{- with .Values.metrics.dashboards }}
{{- if .enabled }}
{{- $metadata := dict "name" "shardwright-dashboards" "labels" .labels }}
{{- $data := dict }}
{{- range $file, $_ := $.Files.Glob "deploy/monitoring/dashboards/*.json" }}
{{- $_ := set $data (base $file) ($.Files.Get $file) }}
{{- end }}
{{- if not $data }}
{{- fail "this version of the chart has no dashboards" }}
{{- end }}
{{- include "shardwright.write" (dict "chart" $ "object" (dict "apiVersion" "v1" "kind" "ConfigMap" "metadata" $metadata "data" $data)) }}
{{- end }}
{{- end }}
