# One node with every role, for development. When it is ready, it shows Health green, Nodes 1/1.
# An index with a replica makes it yellow, because there is no second node for the copy. Create indices with
# number_of_replicas 0.
apiVersion: shardwright.dev/v1alpha1
kind: ElasticCluster
metadata:
  name: single
spec:
  version: 9.5.3
  nodePools:
    - name: all
      replicas: 1
      roles: [master, data, ingest]
      heap: 512Mi
      resources:
        requests: {cpu: 100m, memory: 1536Mi}
        limits: {memory: 1536Mi}
      storage: {size: 2Gi}
