# Nodes with all roles. No scheduler is responsible for their pods. The benchmark replaces their number and version.
apiVersion: shardwright.dev/v1alpha1
kind: ElasticCluster
metadata:
  name: fleet
spec:
  version: 9.0.0
  nodePools:
    - name: all
      replicas: 3
      roles: [master, data, ingest]
      resources:
        limits: {memory: 1Gi}
      storage: {size: 1Gi}
      podTemplate: {spec: {schedulerName: nobody}}
