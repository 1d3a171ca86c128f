apiVersion: shardwright.dev/v1alpha1
kind: SnapshotRepository
metadata:
  name: backups
spec:
  clusterRef: {name: search}
  s3:
    bucket: my-backups
    region: eu-central-1
    # With the keys access_key and secret_key. Create it by your secret manager, not in Git.
    credentials: {type: Static, secretName: backup-keys}
---
apiVersion: shardwright.dev/v1alpha1
kind: SnapshotSchedule
metadata:
  name: nightly
  annotations:
    argocd.argoproj.io/sync-wave: "2"
spec:
  schedule: 0 2 * * *
  retention: {maxAge: 30d, minCount: 7}
  template:
    spec:
      repositoryRef: {name: backups}
