# Snapshots in Azure Blob Storage, with an access key of the storage account. Elasticsearch 8 and newer contains the plugin.
# It uses the cluster of quickstart.yaml. Replace the account, key and container before you apply it. In place of the access key,
# you can use a shared access signature: sas_token.
# For backups, add a schedule and restoreFrom, as in production.yaml. A new cluster serves clients once it has read the container.
apiVersion: v1
kind: Secret
metadata:
  name: azure-key
stringData:
  account: mystorageaccount
  key: change-me
---
apiVersion: shardwright.dev/v1alpha1
kind: SnapshotRepository
metadata:
  name: azure-backups
spec:
  clusterRef: {name: quickstart}
  azure:
    container: elasticsearch
    basePath: quickstart
    credentialsSecretName: azure-key
