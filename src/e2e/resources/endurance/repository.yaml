apiVersion: shardwright.dev/v1alpha1
kind: SnapshotRepository
metadata: {name: "${NAME}"}
spec:
  clusterRef: {name: shop}
  readOnly: ${READ_ONLY}
  s3:
    bucket: backups
    basePath: "${NAME}"
    client: backups
    endpoint: "${ENDPOINT}"
    region: us-east-1
    pathStyleAccess: true
    credentials: {type: Static, secretName: keys}
  # Snapshots and restores take some seconds, so that faults meet them.
  settings: {max_snapshot_bytes_per_sec: 48kb, max_restore_bytes_per_sec: 256kb}
