# Three master nodes and two data nodes. No scheduler is responsible for their pods.
# The benchmark replaces the version.
apiVersion: shardwright.dev/v1alpha1
kind: ElasticCluster
metadata:
  name: simulated
spec:
  version: 9.0.0
  nodePools:
    - name: master
      replicas: 3
      roles: [master]
      resources:
        limits: {memory: 1Gi}
      storage: {size: 1Gi}
      podTemplate: {spec: {schedulerName: nobody}}
    - name: data
      replicas: 2
      roles: [data, ingest]
      resources:
        limits: {memory: 1Gi}
      storage: {size: 1Gi}
      podTemplate: {spec: {schedulerName: nobody}}
