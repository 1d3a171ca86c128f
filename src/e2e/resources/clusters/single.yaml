# One node with the roles master, data and ingest: the smallest cluster.
apiVersion: shardwright.dev/v1alpha1
kind: ElasticCluster
metadata:
  name: single
spec:
  version: ${VERSION}
  nodePools:
  - name: node
    replicas: 1
    roles: [master, data, ingest]
    resources: {requests: {cpu: 100m, memory: "${MEMORY}"}, limits: {memory: "${MEMORY}"}}
    storage: {size: 2Gi}
