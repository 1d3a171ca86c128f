# Snapshots in Google Cloud Storage, with the key of a service account. Elasticsearch 8 and newer contains the plugin.
# It uses the cluster of quickstart.yaml. Create the key with gcloud iam service-accounts keys create key.json, and the Secret
# with kubectl create secret generic gcs-key --from-file=credentials_file=key.json. Replace the bucket before you apply it.
# For backups, add a schedule and restoreFrom, as in production.yaml. A new cluster serves clients once it has read the bucket.
apiVersion: shardwright.dev/v1alpha1
kind: SnapshotRepository
metadata:
  name: gcs-backups
spec:
  clusterRef: {name: quickstart}
  gcs:
    bucket: my-backups
    basePath: quickstart
    credentialsSecretName: gcs-key
