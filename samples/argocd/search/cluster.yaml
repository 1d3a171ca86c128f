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
  nodePools:
    - name: all
      replicas: 3
      roles: [master, data, ingest]
      heap: 512Mi
      resources:
        requests: {cpu: 100m, memory: 1536Mi}
        limits: {memory: 1536Mi}
      storage: {size: 2Gi}
