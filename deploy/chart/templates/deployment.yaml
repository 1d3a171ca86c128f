{{- $values := .Values }}
{{- range (include "shardwright.read" (dict "chart" $ "file" "base/deployment.yaml") | fromYaml).objects }}
{{- $_ := set .spec "replicas" $values.replicaCount }}
{{- $metadata := .spec.template.metadata }}
{{- $_ := set $metadata "labels" (mergeOverwrite (dict) $values.podLabels $metadata.labels) }}
{{- $_ := set $metadata "annotations" (mergeOverwrite $metadata.annotations $values.podAnnotations) }}

{{- $pod := .spec.template.spec }}
{{- $_ := set $pod "serviceAccountName" $values.serviceAccount.name }}
{{- $_ := set $pod "securityContext" (mergeOverwrite $pod.securityContext $values.podSecurityContext) }}
{{- range $field := list "imagePullSecrets" "nodeSelector" "tolerations" "affinity" "topologySpreadConstraints" "priorityClassName" }}
{{- with index $values $field }}
{{- $_ := set $pod $field . }}
{{- end }}
{{- end }}

{{- $container := first $pod.containers }}
{{- $version := printf ":%s" (default $.Chart.AppVersion $values.image.tag) }}
{{- with $values.image.digest }}{{ $version = printf "@%s" . }}{{ end }}
{{- $_ := set $container "image" (print $values.image.repository $version) }}
{{- $_ := set $container "imagePullPolicy" $values.image.pullPolicy }}
{{- $_ := set $container "resources" (mergeOverwrite $container.resources $values.resources) }}
{{- $_ := set $container "securityContext" (mergeOverwrite $container.securityContext $values.securityContext) }}
{{- with $secret := ($values.metrics.tls).secretName }}
{{- /* The values are in the pod and not in a ConfigMap, so that the operator restarts with them. */}}
{{- $settings := ($.Files.Get "deploy/secure-metrics/settings.yaml" | fromYaml).data }}
{{- range $container.env }}
{{- if hasKey $settings .name }}{{ $_ := set (unset . "valueFrom") "value" (index $settings .name) }}{{ end }}
{{- end }}
{{- range $pod.volumes }}
{{- if .secret }}{{ $_ := set . "secret" (dict "secretName" $secret) }}{{ end }}
{{- end }}
{{- end }}
{{- $replaced := list }}
{{- range $values.extraEnv }}{{ $replaced = append $replaced .name }}{{ end }}
{{- $env := list }}
{{- range $container.env }}
{{- if not (has .name $replaced) }}{{ $env = append $env . }}{{ end }}
{{- end }}
{{- if $values.permissions.secureSettingsReload }}
{{- $env = append $env (dict "name" "SECURE_SETTINGS_RELOAD" "value" "true") }}
{{- end }}
{{- if $values.watchNamespaces }}
{{- $env = append $env (dict "name" "QUARKUS_OPERATOR_SDK_NAMESPACES" "value" (join "," $values.watchNamespaces)) }}
{{- else if not $values.watchAllNamespaces }}
{{- $own := dict "fieldRef" (dict "fieldPath" "metadata.namespace") }}
{{- $env = append $env (dict "name" "QUARKUS_OPERATOR_SDK_NAMESPACES" "valueFrom" $own) }}
{{- end }}
{{- $_ := set $container "env" (concat $env $values.extraEnv) }}
{{- include "shardwright.write" (dict "chart" $ "object" .) }}

{{- if $values.podDisruptionBudget.enabled }}
{{- $budget := dict "maxUnavailable" 1 "selector" .spec.selector }}
{{- $name := dict "name" .metadata.name }}
{{- include "shardwright.write" (dict "chart" $ "object" (dict "apiVersion" "policy/v1" "kind" "PodDisruptionBudget" "metadata" $name "spec" $budget)) }}
{{- end }}
{{- end }}
