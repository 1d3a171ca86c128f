apiVersion: shardwright.dev/v1alpha1
kind: SnapshotRepository
metadata: {name: backups, namespace: search}
spec:
  clusterRef: {name: prod}
  s3:
    bucket: example-com-search-backups
    region: eu-central-1
    basePath: prod
    credentials: {type: Static, secretName: backup-keys}
---
apiVersion: shardwright.dev/v1alpha1
kind: SnapshotSchedule
metadata: {name: nightly, namespace: search}
spec:
  schedule: 0 2 * * *
  timeZone: Europe/Berlin
  retention: {maxAge: 30d, minCount: 7}
  template:
    spec:
      repositoryRef: {name: backups}
  drill:
    schedule: 0 5 * * 0
    scratchIndices: {}
---
apiVersion: shardwright.dev/v1alpha1
kind: Snapshot
metadata: {name: before-catalog-import, namespace: search}
spec:
  repositoryRef: {name: backups}
  deletionPolicy: Delete
---
apiVersion: shardwright.dev/v1alpha1
kind: Snapshot
metadata: {name: year-end-2025, namespace: search}
spec:
  repositoryRef: {name: backups}
