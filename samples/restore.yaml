# A new cluster with the data of a snapshot that another cluster took. It reads the same bucket. Apply everything at
# once: the Restore waits until cluster and repository are ready, and counts the documents at the end. kubectl get esrestore -w
# This namespace has no Snapshot resource for the snapshot, so the counts are compared with those of the source cluster.
# Replace the keys, bucket, snapshot and address of the source cluster before you apply it.
apiVersion: v1
kind: Secret
metadata:
  name: restore-keys
stringData:
  access_key: change-me
  secret_key: change-me-please
---
apiVersion: v1
kind: Secret
metadata:
  name: source-user
stringData:
  url: https://search.example.org:9200   # the operator sends the password only there
  username: change-me
  password: change-me-please
---
apiVersion: shardwright.dev/v1alpha1
kind: ElasticCluster
metadata:
  name: restored
spec:
  version: 9.5.3
  nodePools:
    - name: all
      replicas: 1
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
  name: restored-source
spec:
  clusterRef: {name: restored}
  readOnly: true
  s3:
    bucket: my-backups
    region: eu-central-1
    basePath: backed-up
    credentials: {type: Static, secretName: restore-keys}
---
apiVersion: shardwright.dev/v1alpha1
kind: Restore
metadata:
  name: restore-once
spec:
  clusterRef: {name: restored}
  repositoryRef: {name: restored-source}
  snapshot: nightly-20261122-020000-1a2b3c4d
  compareWith:
    external:
      url: https://search.example.org:9200
      credentialsSecretName: source-user
