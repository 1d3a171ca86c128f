# RecipesTest puts the parts of manifests that the documentation shows into these resources, and tries its patches on them.
apiVersion: shardwright.dev/v1alpha1
kind: ElasticCluster
metadata: {name: example}
spec:
  version: 9.0.0
  nodePools:
    - {name: master, replicas: 3, roles: [master], storage: {size: 1Gi}}
    - {name: data, replicas: 2, roles: [data], storage: {size: 1Gi}}
    - {name: hot, replicas: 2, roles: [data_hot], storage: {size: 1Gi}}
    - {name: warm, replicas: 2, roles: [data_warm], storage: {size: 1Gi}}
---
apiVersion: shardwright.dev/v1alpha1
kind: SnapshotRepository
metadata: {name: example}
spec:
  clusterRef: {name: example}
  s3: {bucket: example}
---
apiVersion: shardwright.dev/v1alpha1
kind: Snapshot
metadata: {name: example}
spec:
  repositoryRef: {name: example}
---
apiVersion: shardwright.dev/v1alpha1
kind: SnapshotSchedule
metadata: {name: example}
spec:
  template: {spec: {repositoryRef: {name: example}}}
  schedule: "0 2 * * *"
---
apiVersion: shardwright.dev/v1alpha1
kind: Restore
metadata: {name: example}
spec:
  snapshotRef: {name: example}
  dryRun: true
---
apiVersion: shardwright.dev/v1alpha1
kind: Migration
metadata: {name: example}
spec:
  source:
    clusterRef: {name: source}
  target:
    clusterRef: {name: target}
  repository:
    s3: {bucket: example}
  indices: [orders]
  cutover: {move: Wait}
---
apiVersion: shardwright.dev/v1alpha1
kind: Kibana
metadata: {name: example}
spec:
  clusterRef: {name: example}
---
apiVersion: shardwright.dev/v1alpha1
kind: ElasticUser
metadata: {name: example}
spec:
  clusterRef: {name: example}
  roles: [viewer]
---
apiVersion: shardwright.dev/v1alpha1
kind: IndexLifecycle
metadata: {name: example}
spec:
  clusterRef: {name: example}
  indices: ["app-*"]
  rules: {closeAfter: 90d}
---
apiVersion: shardwright.dev/v1alpha1
kind: ClusterContent
metadata: {name: example}
spec:
  clusterRef: {name: example}
---
apiVersion: v1
kind: Secret
metadata: {name: example}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: example}
spec:
  selector:
    matchLabels: {app: example}
  template:
    metadata:
      labels: {app: example}
    spec:
      containers: [{name: example, image: example}]
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: example}
spec:
  accessModes: [ReadWriteMany]
  capacity: {storage: 1Gi}
  nfs: {server: nfs.example.org, path: /backups}
