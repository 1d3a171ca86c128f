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
    reason: WaitingForRestore
    message: "Restore recovery has not finished"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
  - type: Reconciling
    status: "True"
    reason: WaitingForRestore
    message: "Restore recovery has not finished"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
