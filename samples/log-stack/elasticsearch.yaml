apiVersion: shardwright.dev/v1alpha1
kind: ElasticCluster
metadata:
  name: logs
spec:
  version: 9.5.3
  auth:
    roles: [{secretName: logs-roles}]
  nodePools:
    - name: master
      replicas: 3
      roles: [master]
      heap: 512Mi
      resources:
        requests: {cpu: 100m, memory: 1536Mi}
        limits: {memory: 1536Mi}
      storage: {size: 2Gi}
    - name: data
      replicas: 2
      roles: [data, ingest, remote_cluster_client, transform] # Kibana needs the last two
      heap: 512Mi
      resources:
        requests: {cpu: 100m, memory: 1536Mi}
        limits: {memory: 1536Mi}
      storage: {size: 20Gi}
---
apiVersion: shardwright.dev/v1alpha1
kind: Kibana
metadata:
  name: logs
spec:
  clusterRef: {name: logs}
---
apiVersion: shardwright.dev/v1alpha1
kind: IndexLifecycle
metadata:
  name: logs
spec:
  clusterRef: {name: logs}
  indices: ["logs-*", "refused-*"]
  rules:
    deleteAfter: 30d
  # With the component backups, an index is deleted only if a snapshot has it.
  allowDeletionWithoutSnapshot: true
