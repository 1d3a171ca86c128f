# The operator reads these variables at its start. The chart reads this file too.
apiVersion: v1
kind: ConfigMap
metadata:
  name: shardwright-metrics
  namespace: shardwright-system
data:
  METRICS_AUTHORIZATION: "true"
  QUARKUS_HTTP_SSL_CERTIFICATE_FILES: /etc/metrics-tls/tls.crt
  QUARKUS_HTTP_SSL_CERTIFICATE_KEY_FILES: /etc/metrics-tls/tls.key
  QUARKUS_HTTP_SSL_CERTIFICATE_RELOAD_PERIOD: 1m
