# A data pool with one to three nodes and volumes of up to 4Gi. The operator selects its size by disk usage and number of shards.
# It enlarges volumes first, because this moves no data, and then adds a node. It also adds a node above 200 shards per node.
# The StorageClass must allow volume expansion. The reason for the size: kubectl get esc autoscaling -o jsonpath='{.status.autoscaling}'
apiVersion: shardwright.dev/v1alpha1
kind: ElasticCluster
metadata:
  name: autoscaling
spec:
  version: 9.5.3
  nodePools:
    - name: master
      replicas: 1
      roles: [master]
      heap: 512Mi
      resources: &small
        requests: {cpu: 50m, memory: 1536Mi}
        limits: {memory: 1536Mi}
      storage: {size: 1Gi}
    - name: data
      replicas: 1
      roles: [data, ingest]
      heap: 512Mi
      resources: *small
      storage: {size: 1Gi}
      autoscaling:
        minReplicas: 1
        maxReplicas: 3
        maxStorage: 4Gi
        diskPercent: 80
        shardsPerNode: 200
        scaleUpCooldown: 5m
        scaleDownCooldown: 30m
