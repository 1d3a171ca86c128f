apiVersion: shardwright.dev/v1alpha1
kind: IndexLifecycle
metadata:
  name: logs
  namespace: default
  generation: 1
spec:
  clusterRef: {name: logs}
  indices: [logs-*]
  rules: {deleteAfter: 30d}
status:
  observedGeneration: 1
  conditions:
  - type: Ready
    status: "False"
    reason: DeletionBlocked
    message: "these indices are not deleted: logs-1"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
  - type: Stalled
    status: "True"
    reason: DeletionBlocked
    message: "these indices are not deleted: logs-1"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
