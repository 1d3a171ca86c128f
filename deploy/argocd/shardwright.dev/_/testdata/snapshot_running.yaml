apiVersion: shardwright.dev/v1alpha1
kind: Snapshot
metadata:
  name: logs
  namespace: default
  generation: 1
spec:
  repositoryRef: {name: backups}
status:
  observedGeneration: 1
  conditions:
  - type: Succeeded
    status: "Unknown"
    reason: Running
    message: "Elasticsearch is taking the snapshot"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
  - type: Reconciling
    status: "True"
    reason: Running
    message: "Elasticsearch is taking the snapshot"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
