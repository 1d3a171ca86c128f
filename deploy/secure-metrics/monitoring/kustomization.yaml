# For an operator with deploy/secure-metrics, instead of deploy/monitoring: kubectl apply -k deploy/secure-metrics/monitoring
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
      # The pod does not declare the port 8443, because a Prometheus that discovers pods would scrape it also without TLS.
      - op: add
        path: /spec/podMetricsEndpoints/0/relabelings/-
        value: {action: replace, sourceLabels: [__address__], regex: "(.+):8080", replacement: "${1}:8443", targetLabel: __address__}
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
      - {op: copy, from: /spec/podMetricsEndpoints/0/relabelings/1, path: /spec/podMetricsEndpoints/1/relabelings/-}
      - {op: add, path: /spec/podMetricsEndpoints/1/scheme, value: https}
      - {op: copy, from: /spec/podMetricsEndpoints/0/authorization, path: /spec/podMetricsEndpoints/1/authorization}
      - {op: copy, from: /spec/podMetricsEndpoints/0/tlsConfig, path: /spec/podMetricsEndpoints/1/tlsConfig}
