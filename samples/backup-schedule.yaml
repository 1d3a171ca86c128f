# A cluster with a snapshot every night at 2:00. Snapshots are kept for 30 days. Every Sunday a test restores the newest
# one under other names, counts the documents, and deletes the restored indices. To see it: kubectl get essched -w
# With throwAwayCluster instead of scratchIndices, the operator needs an additional permission: deploy/drill-clusters.
# Replace the keys, bucket and region before you apply it.
apiVersion: v1
kind: Secret
metadata:
  name: backup-keys
stringData:
  access_key: change-me
  secret_key: change-me-please
---
apiVersion: shardwright.dev/v1alpha1
kind: ElasticCluster
metadata:
  name: backed-up
spec:
  version: 9.5.3
  # On empty volumes, the newest complete backup comes back before clients are served.
  restoreFrom:
    repositoryRef: {name: backups}
    # Add this when the first snapshot exists. Then a bucket that looks empty cannot start an empty cluster.
    # ifNone: Wait
  nodePools:
    - name: all
      replicas: 3
      roles: [master, data, ingest]
      heap: 512Mi
      resources:
        requests: {cpu: 100m, memory: 1536Mi}
        limits: {memory: 1536Mi}
      storage: {size: 2Gi}
---
apiVersion: shardwright.dev/v1alpha1
kind: SnapshotRepository
metadata:
  name: backups
spec:
  clusterRef: {name: backed-up}
  s3:
    bucket: my-backups
    region: eu-central-1
    basePath: backed-up
    credentials: {type: Static, secretName: backup-keys}
---
apiVersion: shardwright.dev/v1alpha1
kind: SnapshotSchedule
metadata:
  name: nightly
spec:
  schedule: 0 2 * * *
  timeZone: Europe/Berlin
  retention: {maxAge: 30d, minCount: 7, maxCount: 60}
  template:
    spec:
      repositoryRef: {name: backups}
  drill:
    schedule: 0 5 * * 0
    scratchIndices: {}
