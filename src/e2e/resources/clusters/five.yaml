# Three masters and two data nodes: the topology for most tests.
apiVersion: shardwright.dev/v1alpha1
kind: ElasticCluster
metadata:
  name: five
spec:
  version: ${VERSION}
  nodePools:
  - name: master
    replicas: 3
    roles: [master]
    resources: {requests: {cpu: 100m, memory: "${MEMORY}"}, limits: {memory: "${MEMORY}"}}
    storage: {size: 1Gi}
  - name: data
    replicas: 2
    roles: [data, ingest]
    resources: {requests: {cpu: 100m, memory: "${MEMORY}"}, limits: {memory: "${MEMORY}"}}
    storage: {size: 1Gi}
