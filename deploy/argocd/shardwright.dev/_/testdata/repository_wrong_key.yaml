apiVersion: shardwright.dev/v1alpha1
kind: SnapshotRepository
metadata:
  name: logs
  namespace: default
  generation: 1
spec:
  clusterRef: {name: logs}
  s3: {bucket: backups}
status:
  observedGeneration: 1
  conditions:
  - type: Ready
    status: "False"
    reason: WrongKey
    message: the storage service does not accept the credentials
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
  - type: Stalled
    status: "True"
    reason: WrongKey
    message: "the storage service does not accept the credentials"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
