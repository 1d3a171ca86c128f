# Generated from src/main/java/dev/shardwright/api: do not edit, run make crds.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - clustercontents.shardwright.dev.yaml
  - elasticclusters.shardwright.dev.yaml
  - elasticusers.shardwright.dev.yaml
  - indexlifecycles.shardwright.dev.yaml
  - kibanas.shardwright.dev.yaml
  - migrations.shardwright.dev.yaml
  - restores.shardwright.dev.yaml
  - snapshotrepositories.shardwright.dev.yaml
  - snapshots.shardwright.dev.yaml
  - snapshotschedules.shardwright.dev.yaml
