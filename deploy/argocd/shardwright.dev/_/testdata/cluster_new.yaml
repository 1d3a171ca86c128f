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
  observedGeneration: -1
