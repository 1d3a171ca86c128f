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
    status: "Unknown"
    reason: ClusterNotFormed
    message: "the ElasticCluster logs has not formed yet"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
  - type: Reconciling
    status: "True"
    reason: ClusterNotFormed
    message: "the ElasticCluster logs has not formed yet"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
