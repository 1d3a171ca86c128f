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
    status: "False"
    reason: ClusterIsStandby
    message: ElasticCluster logs is a standby
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
  - type: Reconciling
    status: "True"
    reason: ClusterIsStandby
    message: ElasticCluster logs is a standby
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
