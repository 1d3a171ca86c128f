apiVersion: shardwright.dev/v1alpha1
kind: SnapshotSchedule
metadata:
  name: logs
  namespace: default
  generation: 1
spec:
  schedule: 0 2 * * *
  template:
    spec: {repositoryRef: {name: backups}}
status:
  observedGeneration: 1
  conditions:
  - type: Ready
    status: "True"
    reason: Scheduled
    message: "the next run is due at 2026-12-02T02:00:00Z"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
  - type: Protected
    status: "False"
    reason: NoRunYet
    message: "no run has ended yet"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
