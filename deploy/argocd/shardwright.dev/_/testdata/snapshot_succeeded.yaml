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
    status: "True"
    reason: Completed
    message: "the snapshot is complete"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
