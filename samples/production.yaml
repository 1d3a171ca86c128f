# A cluster for production: three nodes in three zones, a nightly backup, a weekly test restore, and a recovery after a loss.
# Replace the bucket, the region and the sizes. Create the Secret backup-keys first, with access_key and secret_key.
# preview has no warning for it. docs/production.md explains each part, and what no manifest can show.
apiVersion: shardwright.dev/v1alpha1
kind: ElasticCluster
metadata:
  name: search
spec:
  version: 9.5.3
  restoreFrom:
    repositoryRef: {name: backups}
    # Add this when the first snapshot exists. Then a bucket that looks empty cannot start an empty cluster.
    # ifNone: Wait
  placement:
    spread: Required
    zoneKey: topology.kubernetes.io/zone
  nodePools:
    - name: node
      replicas: 3
      roles: [master, data, ingest, remote_cluster_client, transform] # Kibana needs the last two
      heap: 512Mi
      resources:
        requests: {cpu: 100m, memory: 1536Mi}
        limits: {memory: 1536Mi}
      storage: {size: 10Gi}
---
apiVersion: shardwright.dev/v1alpha1
kind: SnapshotRepository
metadata:
  name: backups
spec:
  clusterRef: {name: search}
  s3:
    bucket: my-backups
    region: eu-central-1
    basePath: search
    credentials: {type: Static, secretName: backup-keys}
---
apiVersion: shardwright.dev/v1alpha1
kind: SnapshotSchedule
metadata:
  name: nightly
spec:
  schedule: 0 2 * * *
  retention: {maxAge: 30d, minCount: 7}
  template:
    spec:
      repositoryRef: {name: backups}
  drill: # restores the newest snapshot under other names, so it needs disk space for one more copy
    schedule: 0 5 * * 0
    scratchIndices: {}
