apiVersion: shardwright.dev/v1alpha1
kind: ElasticCluster
metadata:
  name: logs
  namespace: default
  generation: 1
spec:
  version: 9.5.3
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
    reason: NodesMissing
    message: "2 of 3 nodes are in the cluster"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
  - type: Stalled
    status: "True"
    reason: Rejected
    message: "StatefulSet logs-node: exceeded quota"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
  - type: Reconciling
    status: "True"
    reason: ChangesPending
    message: "logs-node-2 is starting"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
