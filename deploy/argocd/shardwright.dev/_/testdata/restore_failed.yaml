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
    status: "False"
    reason: CountMismatch
    message: "logs has 999 documents, expected 1000"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
  - type: Stalled
    status: "True"
    reason: CountMismatch
    message: "logs has 999 documents, expected 1000"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
