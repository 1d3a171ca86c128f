apiVersion: shardwright.dev/v1alpha1
kind: Restore
metadata:
  name: logs
  namespace: default
  generation: 2
spec:
  snapshotRef: {name: before-the-release}
status:
  observedGeneration: 2
  conditions:
  - type: Succeeded
    status: "True"
    reason: Verified
    message: 1000 documents were counted
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
