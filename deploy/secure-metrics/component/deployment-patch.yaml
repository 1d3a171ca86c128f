# The chart reads this file too. It supports only additions to the lists of the pod and of its container.
- op: add
  path: /spec/template/spec/containers/0/env/-
  value: {name: METRICS_AUTHORIZATION, value: "true"}
- op: add
  path: /spec/template/spec/containers/0/env/-
  value: {name: QUARKUS_HTTP_SSL_CERTIFICATE_FILES, value: /etc/metrics-tls/tls.crt}
- op: add
  path: /spec/template/spec/containers/0/env/-
  value: {name: QUARKUS_HTTP_SSL_CERTIFICATE_KEY_FILES, value: /etc/metrics-tls/tls.key}
- op: add
  path: /spec/template/spec/containers/0/env/-
  value: {name: QUARKUS_HTTP_SSL_CERTIFICATE_RELOAD_PERIOD, value: 1m}
- op: add
  path: /spec/template/spec/containers/0/ports/-
  value: {name: https, containerPort: 8443}
- op: add
  path: /spec/template/spec/containers/0/volumeMounts/-
  value: {name: metrics-tls, mountPath: /etc/metrics-tls, readOnly: true}
- op: add
  path: /spec/template/spec/volumes/-
  value: {name: metrics-tls, secret: {secretName: shardwright-metrics-tls}}
