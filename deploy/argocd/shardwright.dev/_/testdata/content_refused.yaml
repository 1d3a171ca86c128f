apiVersion: shardwright.dev/v1alpha1
kind: ClusterContent
metadata:
  name: logs
  namespace: default
  generation: 1
spec:
  clusterRef: {name: logs}
  indexTemplates: {logs: {index_patterns: [logs-*]}}
status:
  observedGeneration: 1
  conditions:
  - type: Ready
    status: "False"
    reason: ObjectRefused
    message: "indexTemplates/logs: unknown setting [index.shards]"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
  - type: Stalled
    status: "True"
    reason: ObjectRefused
    message: "indexTemplates/logs: unknown setting [index.shards]"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
