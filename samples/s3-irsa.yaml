# S3 on AWS without keys: the service account of the pods assumes an IAM role (IRSA). The role must trust the service account
# irsa-nodes of this namespace, with the audience sts.amazonaws.com, and must have access to the bucket.
# Such a repository mounts a token into the pods. If the cluster already runs, this causes a rolling restart.
# For backups, add a schedule and restoreFrom, as in production.yaml. A new cluster serves clients once it has read the bucket.
apiVersion: shardwright.dev/v1alpha1
kind: ElasticCluster
metadata:
  name: irsa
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
  name: irsa-backups
spec:
  clusterRef: {name: irsa}
  s3:
    bucket: my-backups
    region: eu-central-1
    basePath: irsa
    credentials:
      type: WebIdentity
      roleArn: arn:aws:iam::111122223333:role/elasticsearch-backups
