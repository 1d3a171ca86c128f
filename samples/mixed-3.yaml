# Three nodes with the roles master, data and ingest: the smallest cluster that continues to work when a host fails.
# With spread: Required, each node needs its own host. With fewer than three hosts, a pod stays Pending, and the status says so.
apiVersion: shardwright.dev/v1alpha1
kind: ElasticCluster
metadata:
  name: mixed
spec:
  version: 9.5.3
  placement:
    spread: Required
  nodePools:
    - name: node
      replicas: 3
      roles: [master, data, ingest]
      heap: 512Mi
      resources:
        requests: {cpu: 100m, memory: 1536Mi}
        limits: {memory: 1536Mi}
      storage: {size: 2Gi}
