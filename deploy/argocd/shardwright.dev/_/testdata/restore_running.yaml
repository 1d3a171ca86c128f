apiVersion: shardwright.dev/v1alpha1
kind: Restore
metadata:
  name: logs
  namespace: default
  generation: 1
spec:
  snapshotRef: {name: before-the-release}
status:
  observedGeneration: 1
  conditions:
  - type: Succeeded
    status: "Unknown"
    reason: Restoring
    message: Elasticsearch is restoring the shards
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
  - type: Reconciling
    status: "True"
    reason: Restoring
    message: "Elasticsearch is restoring the shards"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
