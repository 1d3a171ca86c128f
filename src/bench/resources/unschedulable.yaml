# Three master nodes and two data nodes that request more CPU than any Kubernetes node has.
# The benchmark replaces the version.
apiVersion: shardwright.dev/v1alpha1
kind: ElasticCluster
metadata:
  name: unschedulable
spec:
  version: 9.0.0
  nodePools:
    - name: master
      replicas: 3
      roles: [master]
      resources:
        requests: {cpu: "1000", memory: 1Gi}
        limits: {memory: 1Gi}
      storage: {size: 1Gi}
    - name: data
      replicas: 2
      roles: [data, ingest]
      resources:
        requests: {cpu: "1000", memory: 1Gi}
        limits: {memory: 1Gi}
      storage: {size: 1Gi}
