apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: shardwright-operator
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: shardwright-operator
  # The label metrics_path gives each endpoint its own series up and scrape_*. It is dropped from all other series.
  podMetricsEndpoints:
    # All resources and Elasticsearch clusters. The label namespace is theirs, not that of the operator.
    - port: http
      path: /metrics
      honorLabels: true
      relabelings:
        - action: replace
          sourceLabels: [__metrics_path__]
          targetLabel: metrics_path
      # When another pod becomes the leader, its series continue those of the last one.
      metricRelabelings:
        - action: labeldrop
          regex: pod|instance|metrics_path
    # The process: reconciles, memory, HTTP server.
    - port: http
      path: /q/metrics
      relabelings:
        - action: replace
          sourceLabels: [__metrics_path__]
          targetLabel: metrics_path
      metricRelabelings:
        - action: labeldrop
          regex: metrics_path
