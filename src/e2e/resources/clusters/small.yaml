# One master and two data nodes: the smallest topology here that can lose a data node without losing documents.
apiVersion: shardwright.dev/v1alpha1
kind: ElasticCluster
metadata:
  name: small
spec:
  version: ${VERSION}
  nodePools:
  - name: master
    replicas: 1
    roles: [master]
    resources: {requests: {cpu: 100m, memory: "${MEMORY}"}, limits: {memory: "${MEMORY}"}}
    storage: {size: 1Gi}
  - name: data
    replicas: 2
    roles: [data, ingest]
    resources: {requests: {cpu: 100m, memory: "${MEMORY}"}, limits: {memory: "${MEMORY}"}}
    storage: {size: 1Gi}
