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
    status: "False"
    reason: IndexMissing
    message: "the index logs does not exist"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
  - type: Stalled
    status: "True"
    reason: IndexMissing
    message: "the index logs does not exist"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
