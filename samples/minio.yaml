# Snapshots in a service with an S3 API, such as MinIO or Ceph: its own endpoint, the bucket in the path, static keys.
# For a private certificate authority, create a Secret with the key ca.crt, and name it in caSecretName.
# The nodes restart once to load the keys. It uses the cluster of quickstart.yaml. Replace the keys, endpoint and bucket before you apply it.
# For backups, add a schedule and restoreFrom, as in production.yaml. A new cluster serves clients once it has read the bucket.
apiVersion: v1
kind: Secret
metadata:
  name: minio-keys
stringData:
  access_key: change-me
  secret_key: change-me-please
---
apiVersion: shardwright.dev/v1alpha1
kind: SnapshotRepository
metadata:
  name: minio-backups
spec:
  clusterRef: {name: quickstart}
  s3:
    bucket: elasticsearch
    endpoint: https://minio.example.org:9000
    basePath: minio
    pathStyleAccess: true
    # caSecretName: minio-ca
    credentials: {type: Static, secretName: minio-keys}
---
apiVersion: shardwright.dev/v1alpha1
kind: Snapshot
metadata:
  name: minio-once
spec:
  repositoryRef: {name: minio-backups}
