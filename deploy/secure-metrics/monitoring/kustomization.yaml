# For an operator from deploy/secure-metrics, instead of deploy/monitoring: kubectl apply -k deploy/secure-metrics/monitoring
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: shardwright-system
resources:
  - ../../monitoring
  - reader.yaml
labels:
  - pairs:
      app.kubernetes.io/name: shardwright-operator
      app.kubernetes.io/part-of: shardwright
patches:
  - target:
      kind: PodMonitor
    patch: |-
      - {op: replace, path: /spec/podMetricsEndpoints/0/port, value: https}
      - {op: add, path: /spec/podMetricsEndpoints/0/scheme, value: https}
      - op: add
        path: /spec/podMetricsEndpoints/0/authorization
        value:
          credentials: {name: shardwright-metrics-reader, key: token}
      - op: add
        path: /spec/podMetricsEndpoints/0/tlsConfig
        value:
          serverName: shardwright-operator
          ca:
            secret: {name: shardwright-metrics-tls, key: ca.crt}
      - {op: replace, path: /spec/podMetricsEndpoints/1/port, value: https}
      - {op: add, path: /spec/podMetricsEndpoints/1/scheme, value: https}
      - {op: copy, from: /spec/podMetricsEndpoints/0/authorization, path: /spec/podMetricsEndpoints/1/authorization}
      - {op: copy, from: /spec/podMetricsEndpoints/0/tlsConfig, path: /spec/podMetricsEndpoints/1/tlsConfig}
