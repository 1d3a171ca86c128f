apiVersion: shardwright.dev/v1alpha1
kind: ElasticCluster
metadata:
  name: logs
  namespace: default
  generation: 1
spec:
  version: 9.5.3
  restoreFrom: {repositoryRef: {name: backups}, follow: true}
  nodePools:
  - name: node
    replicas: 3
    roles: [master, data]
    storage: {size: 10Gi}
status:
  observedGeneration: 1
  conditions:
  - type: Ready
    status: "False"
    reason: Standby
    message: it serves no client until it is promoted
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
  - type: Reconciling
    status: "False"
    reason: Done
    message: the cluster matches the spec
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
  - type: Stalled
    status: "True"
    reason: BackupOverdue
    message: a new backup is overdue
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
