# What a team has in Git beside its cluster, with the repository in a later sync wave than the cluster.
apiVersion: shardwright.dev/v1alpha1
kind: SnapshotRepository
metadata: {name: backups, annotations: {argocd.argoproj.io/sync-wave: "1"}}
spec:
  clusterRef: {name: shop}
  readOnly: ${READ_ONLY}
  s3: {bucket: backups, endpoint: "${ENDPOINT}", region: us-east-1, pathStyleAccess: true, credentials: {type: Static, secretName: keys}}
---
apiVersion: shardwright.dev/v1alpha1
kind: SnapshotSchedule
metadata: {name: often, annotations: {argocd.argoproj.io/sync-wave: "2"}}
spec:
  schedule: "* * * * *"
  retention: {maxCount: 2}
  drill: {schedule: "* * * * *", scratchIndices: {}}
  template: {spec: {repositoryRef: {name: backups}}}
---
apiVersion: shardwright.dev/v1alpha1
kind: ClusterContent
metadata: {name: shop, annotations: {argocd.argoproj.io/sync-wave: "3"}}
spec:
  clusterRef: {name: shop}
  indices:
    orders: {settings: {number_of_replicas: ${REPLICAS}}}
    visits: {settings: {number_of_replicas: ${REPLICAS}}}
---
apiVersion: shardwright.dev/v1alpha1
kind: ElasticUser
metadata: {name: reader, annotations: {argocd.argoproj.io/sync-wave: "4"}}
spec:
  clusterRef: {name: shop}
  roles: [viewer]
  credential: ApiKey
