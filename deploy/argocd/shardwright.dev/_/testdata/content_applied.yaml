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
    status: "True"
    reason: Applied
    message: "the objects and settings of the spec are applied: 1"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
