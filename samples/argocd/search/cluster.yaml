apiVersion: shardwright.dev/v1alpha1
kind: ElasticCluster
metadata:
  name: search
  annotations:
    # If the file is moved or renamed, Argo CD must not delete the cluster.
    argocd.argoproj.io/sync-options: Prune=false
spec:
  version: 9.5.3
  # On empty volumes, the newest complete backup comes back before clients are served.
  restoreFrom:
    repositoryRef: {name: backups}
  config:
    # A search fails if a shard does not answer, and does not return fewer hits. So searches of a red index fail too.
    search.default_allow_partial_results: false
  update:
    # No node gets a new version before the whole cluster is in a snapshot.
    snapshotBeforeUpgrade: true
  nodePools:
    - name: all
      replicas: 3
      roles: [master, data, ingest]
      heap: 512Mi
      resources:
        requests: {cpu: 100m, memory: 1536Mi}
        limits: {memory: 1536Mi}
      storage: {size: 2Gi}
