apiVersion: shardwright.dev/v1alpha1
kind: SnapshotSchedule
metadata:
  name: logs
  namespace: default
  generation: 1
spec:
  schedule: 0 77 * * *
  template:
    spec: {repositoryRef: {name: backups}}
status:
  observedGeneration: 1
  conditions:
  - type: Ready
    status: "False"
    reason: InvalidSchedule
    message: "spec.schedule is not valid"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
  - type: Protected
    status: "False"
    reason: NoRunYet
    message: "no run has ended yet"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
  - type: Stalled
    status: "True"
    reason: InvalidSchedule
    message: "spec.schedule is not valid"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
