# Three nodes, each with the roles master and data.
apiVersion: shardwright.dev/v1alpha1
kind: ElasticCluster
metadata:
  name: mixed
spec:
  version: ${VERSION}
  nodePools:
  - name: node
    replicas: 3
    roles: [master, data, ingest]
    resources: {requests: {cpu: 100m, memory: "${MEMORY}"}, limits: {memory: "${MEMORY}"}}
    storage: {size: 1Gi}
