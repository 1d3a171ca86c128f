# Generated from src/main/java/dev/shardwright/api: do not edit, run make crds.
# To use it, see docs/reference.md#use-kustomize
nameReference:
  - kind: ConfigMap
    fieldSpecs:
      - {group: shardwright.dev, kind: ElasticCluster, path: spec/http/tls/clientCAs/configMapName}
      - {group: shardwright.dev, kind: ElasticCluster, path: spec/transport/trustedCAs/configMapName}
      - {group: shardwright.dev, kind: ElasticCluster, path: spec/nodePools/podTemplate/spec/volumes/configMap/name}
      - {group: shardwright.dev, kind: ElasticCluster, path: spec/nodePools/podTemplate/spec/volumes/projected/sources/configMap/name}
      - {group: shardwright.dev, kind: ElasticCluster, path: spec/nodePools/podTemplate/spec/initContainers/envFrom/configMapRef/name}
      - {group: shardwright.dev, kind: ElasticCluster, path: spec/nodePools/podTemplate/spec/initContainers/env/valueFrom/configMapKeyRef/name}
      - {group: shardwright.dev, kind: ElasticCluster, path: spec/nodePools/podTemplate/spec/containers/envFrom/configMapRef/name}
      - {group: shardwright.dev, kind: ElasticCluster, path: spec/nodePools/podTemplate/spec/containers/env/valueFrom/configMapKeyRef/name}
      - {group: shardwright.dev, kind: Kibana, path: spec/podTemplate/spec/volumes/configMap/name}
      - {group: shardwright.dev, kind: Kibana, path: spec/podTemplate/spec/volumes/projected/sources/configMap/name}
      - {group: shardwright.dev, kind: Kibana, path: spec/podTemplate/spec/initContainers/envFrom/configMapRef/name}
      - {group: shardwright.dev, kind: Kibana, path: spec/podTemplate/spec/initContainers/env/valueFrom/configMapKeyRef/name}
      - {group: shardwright.dev, kind: Kibana, path: spec/podTemplate/spec/containers/envFrom/configMapRef/name}
      - {group: shardwright.dev, kind: Kibana, path: spec/podTemplate/spec/containers/env/valueFrom/configMapKeyRef/name}
      - {group: shardwright.dev, kind: Migration, path: spec/podTemplate/spec/volumes/configMap/name}
      - {group: shardwright.dev, kind: Migration, path: spec/podTemplate/spec/volumes/projected/sources/configMap/name}
      - {group: shardwright.dev, kind: Migration, path: spec/podTemplate/spec/initContainers/envFrom/configMapRef/name}
      - {group: shardwright.dev, kind: Migration, path: spec/podTemplate/spec/initContainers/env/valueFrom/configMapKeyRef/name}
      - {group: shardwright.dev, kind: Migration, path: spec/podTemplate/spec/containers/envFrom/configMapRef/name}
      - {group: shardwright.dev, kind: Migration, path: spec/podTemplate/spec/containers/env/valueFrom/configMapKeyRef/name}
      - {group: shardwright.dev, kind: ClusterContent, path: spec/copyJob/podTemplate/spec/volumes/configMap/name}
      - {group: shardwright.dev, kind: ClusterContent, path: spec/copyJob/podTemplate/spec/volumes/projected/sources/configMap/name}
      - {group: shardwright.dev, kind: ClusterContent, path: spec/copyJob/podTemplate/spec/initContainers/envFrom/configMapRef/name}
      - {group: shardwright.dev, kind: ClusterContent, path: spec/copyJob/podTemplate/spec/initContainers/env/valueFrom/configMapKeyRef/name}
      - {group: shardwright.dev, kind: ClusterContent, path: spec/copyJob/podTemplate/spec/containers/envFrom/configMapRef/name}
      - {group: shardwright.dev, kind: ClusterContent, path: spec/copyJob/podTemplate/spec/containers/env/valueFrom/configMapKeyRef/name}
  - kind: ElasticCluster
    group: shardwright.dev
    fieldSpecs:
      - {group: shardwright.dev, kind: Kibana, path: spec/clusterRef/name}
      - {group: shardwright.dev, kind: SnapshotRepository, path: spec/clusterRef/name}
      - {group: shardwright.dev, kind: Restore, path: spec/clusterRef/name}
      - {group: shardwright.dev, kind: Restore, path: spec/compareWith/clusterRef/name}
      - {group: shardwright.dev, kind: Migration, path: spec/source/clusterRef/name}
      - {group: shardwright.dev, kind: Migration, path: spec/target/clusterRef/name}
      - {group: shardwright.dev, kind: IndexLifecycle, path: spec/clusterRef/name}
      - {group: shardwright.dev, kind: ClusterContent, path: spec/clusterRef/name}
      - {group: shardwright.dev, kind: ElasticUser, path: spec/clusterRef/name}
  - kind: PersistentVolumeClaim
    fieldSpecs:
      - {group: shardwright.dev, kind: ElasticCluster, path: spec/nodePools/podTemplate/spec/volumes/persistentVolumeClaim/claimName}
      - {group: shardwright.dev, kind: Kibana, path: spec/podTemplate/spec/volumes/persistentVolumeClaim/claimName}
      - {group: shardwright.dev, kind: Migration, path: spec/podTemplate/spec/volumes/persistentVolumeClaim/claimName}
      - {group: shardwright.dev, kind: ClusterContent, path: spec/copyJob/podTemplate/spec/volumes/persistentVolumeClaim/claimName}
  - kind: PriorityClass
    fieldSpecs:
      - {group: shardwright.dev, kind: ElasticCluster, path: spec/nodePools/podTemplate/spec/priorityClassName}
      - {group: shardwright.dev, kind: Kibana, path: spec/podTemplate/spec/priorityClassName}
      - {group: shardwright.dev, kind: Migration, path: spec/podTemplate/spec/priorityClassName}
      - {group: shardwright.dev, kind: ClusterContent, path: spec/copyJob/podTemplate/spec/priorityClassName}
  - kind: ResourceClaim
    fieldSpecs:
      - {group: shardwright.dev, kind: ElasticCluster, path: spec/nodePools/podTemplate/spec/resourceClaims/resourceClaimName}
      - {group: shardwright.dev, kind: Kibana, path: spec/podTemplate/spec/resourceClaims/resourceClaimName}
      - {group: shardwright.dev, kind: Migration, path: spec/podTemplate/spec/resourceClaims/resourceClaimName}
      - {group: shardwright.dev, kind: ClusterContent, path: spec/copyJob/podTemplate/spec/resourceClaims/resourceClaimName}
  - kind: ResourceClaimTemplate
    fieldSpecs:
      - {group: shardwright.dev, kind: ElasticCluster, path: spec/nodePools/podTemplate/spec/resourceClaims/resourceClaimTemplateName}
      - {group: shardwright.dev, kind: Kibana, path: spec/podTemplate/spec/resourceClaims/resourceClaimTemplateName}
      - {group: shardwright.dev, kind: Migration, path: spec/podTemplate/spec/resourceClaims/resourceClaimTemplateName}
      - {group: shardwright.dev, kind: ClusterContent, path: spec/copyJob/podTemplate/spec/resourceClaims/resourceClaimTemplateName}
  - kind: RuntimeClass
    fieldSpecs:
      - {group: shardwright.dev, kind: ElasticCluster, path: spec/nodePools/podTemplate/spec/runtimeClassName}
      - {group: shardwright.dev, kind: Kibana, path: spec/podTemplate/spec/runtimeClassName}
      - {group: shardwright.dev, kind: Migration, path: spec/podTemplate/spec/runtimeClassName}
      - {group: shardwright.dev, kind: ClusterContent, path: spec/copyJob/podTemplate/spec/runtimeClassName}
  - kind: Secret
    fieldSpecs:
      - {group: shardwright.dev, kind: ElasticCluster, path: spec/auth/users/secretName}
      - {group: shardwright.dev, kind: ElasticCluster, path: spec/auth/userFiles/secretName}
      - {group: shardwright.dev, kind: ElasticCluster, path: spec/auth/roles/secretName}
      - {group: shardwright.dev, kind: ElasticCluster, path: spec/auth/elasticUser/secretName}
      - {group: shardwright.dev, kind: ElasticCluster, path: spec/http/tls/secretName}
      - {group: shardwright.dev, kind: ElasticCluster, path: spec/http/tls/trustSecrets}
      - {group: shardwright.dev, kind: ElasticCluster, path: spec/certificates/authoritySecretName}
      - {group: shardwright.dev, kind: ElasticCluster, path: spec/license/secretName}
      - {group: shardwright.dev, kind: ElasticCluster, path: spec/secureSettings/secretName}
      - {group: shardwright.dev, kind: ElasticCluster, path: spec/http/tls/clientCAs/secretName}
      - {group: shardwright.dev, kind: ElasticCluster, path: spec/transport/trustedCAs/secretName}
      - {group: shardwright.dev, kind: ElasticCluster, path: spec/nodePools/podTemplate/spec/imagePullSecrets/name}
      - {group: shardwright.dev, kind: ElasticCluster, path: spec/nodePools/podTemplate/spec/volumes/secret/secretName}
      - {group: shardwright.dev, kind: ElasticCluster, path: spec/nodePools/podTemplate/spec/volumes/projected/sources/secret/name}
      - {group: shardwright.dev, kind: ElasticCluster, path: spec/nodePools/podTemplate/spec/volumes/csi/nodePublishSecretRef/name}
      - {group: shardwright.dev, kind: ElasticCluster, path: spec/nodePools/podTemplate/spec/volumes/azureFile/secretName}
      - {group: shardwright.dev, kind: ElasticCluster, path: spec/nodePools/podTemplate/spec/volumes/iscsi/secretRef/name}
      - {group: shardwright.dev, kind: ElasticCluster, path: spec/nodePools/podTemplate/spec/initContainers/envFrom/secretRef/name}
      - {group: shardwright.dev, kind: ElasticCluster, path: spec/nodePools/podTemplate/spec/initContainers/env/valueFrom/secretKeyRef/name}
      - {group: shardwright.dev, kind: ElasticCluster, path: spec/nodePools/podTemplate/spec/containers/envFrom/secretRef/name}
      - {group: shardwright.dev, kind: ElasticCluster, path: spec/nodePools/podTemplate/spec/containers/env/valueFrom/secretKeyRef/name}
      - {group: shardwright.dev, kind: Kibana, path: spec/encryptionKeysSecretName}
      - {group: shardwright.dev, kind: Kibana, path: spec/http/tls/secretName}
      - {group: shardwright.dev, kind: Kibana, path: spec/secureSettings/secretName}
      - {group: shardwright.dev, kind: Kibana, path: spec/external/credentialsSecretName}
      - {group: shardwright.dev, kind: Kibana, path: spec/external/caSecretName}
      - {group: shardwright.dev, kind: Kibana, path: spec/podTemplate/spec/imagePullSecrets/name}
      - {group: shardwright.dev, kind: Kibana, path: spec/podTemplate/spec/volumes/secret/secretName}
      - {group: shardwright.dev, kind: Kibana, path: spec/podTemplate/spec/volumes/projected/sources/secret/name}
      - {group: shardwright.dev, kind: Kibana, path: spec/podTemplate/spec/volumes/csi/nodePublishSecretRef/name}
      - {group: shardwright.dev, kind: Kibana, path: spec/podTemplate/spec/volumes/azureFile/secretName}
      - {group: shardwright.dev, kind: Kibana, path: spec/podTemplate/spec/volumes/iscsi/secretRef/name}
      - {group: shardwright.dev, kind: Kibana, path: spec/podTemplate/spec/initContainers/envFrom/secretRef/name}
      - {group: shardwright.dev, kind: Kibana, path: spec/podTemplate/spec/initContainers/env/valueFrom/secretKeyRef/name}
      - {group: shardwright.dev, kind: Kibana, path: spec/podTemplate/spec/containers/envFrom/secretRef/name}
      - {group: shardwright.dev, kind: Kibana, path: spec/podTemplate/spec/containers/env/valueFrom/secretKeyRef/name}
      - {group: shardwright.dev, kind: SnapshotRepository, path: spec/azure/credentialsSecretName}
      - {group: shardwright.dev, kind: SnapshotRepository, path: spec/gcs/credentialsSecretName}
      - {group: shardwright.dev, kind: SnapshotRepository, path: spec/s3/credentials/secretName}
      - {group: shardwright.dev, kind: SnapshotRepository, path: spec/s3/caSecretName}
      - {group: shardwright.dev, kind: SnapshotRepository, path: spec/external/credentialsSecretName}
      - {group: shardwright.dev, kind: SnapshotRepository, path: spec/external/caSecretName}
      - {group: shardwright.dev, kind: Restore, path: spec/compareWith/external/credentialsSecretName}
      - {group: shardwright.dev, kind: Restore, path: spec/compareWith/external/caSecretName}
      - {group: shardwright.dev, kind: Migration, path: spec/source/s3Credentials/secretName}
      - {group: shardwright.dev, kind: Migration, path: spec/target/s3Credentials/secretName}
      - {group: shardwright.dev, kind: Migration, path: spec/repository/s3/credentials/secretName}
      - {group: shardwright.dev, kind: Migration, path: spec/repository/s3/caSecretName}
      - {group: shardwright.dev, kind: Migration, path: spec/source/external/credentialsSecretName}
      - {group: shardwright.dev, kind: Migration, path: spec/source/external/caSecretName}
      - {group: shardwright.dev, kind: Migration, path: spec/target/external/credentialsSecretName}
      - {group: shardwright.dev, kind: Migration, path: spec/target/external/caSecretName}
      - {group: shardwright.dev, kind: Migration, path: spec/podTemplate/spec/imagePullSecrets/name}
      - {group: shardwright.dev, kind: Migration, path: spec/podTemplate/spec/volumes/secret/secretName}
      - {group: shardwright.dev, kind: Migration, path: spec/podTemplate/spec/volumes/projected/sources/secret/name}
      - {group: shardwright.dev, kind: Migration, path: spec/podTemplate/spec/volumes/csi/nodePublishSecretRef/name}
      - {group: shardwright.dev, kind: Migration, path: spec/podTemplate/spec/volumes/azureFile/secretName}
      - {group: shardwright.dev, kind: Migration, path: spec/podTemplate/spec/volumes/iscsi/secretRef/name}
      - {group: shardwright.dev, kind: Migration, path: spec/podTemplate/spec/initContainers/envFrom/secretRef/name}
      - {group: shardwright.dev, kind: Migration, path: spec/podTemplate/spec/initContainers/env/valueFrom/secretKeyRef/name}
      - {group: shardwright.dev, kind: Migration, path: spec/podTemplate/spec/containers/envFrom/secretRef/name}
      - {group: shardwright.dev, kind: Migration, path: spec/podTemplate/spec/containers/env/valueFrom/secretKeyRef/name}
      - {group: shardwright.dev, kind: IndexLifecycle, path: spec/external/credentialsSecretName}
      - {group: shardwright.dev, kind: IndexLifecycle, path: spec/external/caSecretName}
      - {group: shardwright.dev, kind: ClusterContent, path: spec/external/credentialsSecretName}
      - {group: shardwright.dev, kind: ClusterContent, path: spec/external/caSecretName}
      - {group: shardwright.dev, kind: ClusterContent, path: spec/copyJob/podTemplate/spec/imagePullSecrets/name}
      - {group: shardwright.dev, kind: ClusterContent, path: spec/copyJob/podTemplate/spec/volumes/secret/secretName}
      - {group: shardwright.dev, kind: ClusterContent, path: spec/copyJob/podTemplate/spec/volumes/projected/sources/secret/name}
      - {group: shardwright.dev, kind: ClusterContent, path: spec/copyJob/podTemplate/spec/volumes/csi/nodePublishSecretRef/name}
      - {group: shardwright.dev, kind: ClusterContent, path: spec/copyJob/podTemplate/spec/volumes/azureFile/secretName}
      - {group: shardwright.dev, kind: ClusterContent, path: spec/copyJob/podTemplate/spec/volumes/iscsi/secretRef/name}
      - {group: shardwright.dev, kind: ClusterContent, path: spec/copyJob/podTemplate/spec/initContainers/envFrom/secretRef/name}
      - {group: shardwright.dev, kind: ClusterContent, path: spec/copyJob/podTemplate/spec/initContainers/env/valueFrom/secretKeyRef/name}
      - {group: shardwright.dev, kind: ClusterContent, path: spec/copyJob/podTemplate/spec/containers/envFrom/secretRef/name}
      - {group: shardwright.dev, kind: ClusterContent, path: spec/copyJob/podTemplate/spec/containers/env/valueFrom/secretKeyRef/name}
  - kind: SecretProviderClass
    fieldSpecs:
      - {group: shardwright.dev, kind: ElasticCluster, path: spec/nodePools/podTemplate/spec/volumes/csi/volumeAttributes/secretProviderClass}
      - {group: shardwright.dev, kind: Kibana, path: spec/podTemplate/spec/volumes/csi/volumeAttributes/secretProviderClass}
      - {group: shardwright.dev, kind: Migration, path: spec/podTemplate/spec/volumes/csi/volumeAttributes/secretProviderClass}
      - {group: shardwright.dev, kind: ClusterContent, path: spec/copyJob/podTemplate/spec/volumes/csi/volumeAttributes/secretProviderClass}
  - kind: ServiceAccount
    fieldSpecs:
      - {group: shardwright.dev, kind: ElasticCluster, path: spec/nodePools/podTemplate/spec/serviceAccountName}
      - {group: shardwright.dev, kind: ElasticCluster, path: spec/nodePools/podTemplate/spec/serviceAccount}
      - {group: shardwright.dev, kind: Kibana, path: spec/podTemplate/spec/serviceAccountName}
      - {group: shardwright.dev, kind: Kibana, path: spec/podTemplate/spec/serviceAccount}
      - {group: shardwright.dev, kind: Migration, path: spec/podTemplate/spec/serviceAccountName}
      - {group: shardwright.dev, kind: Migration, path: spec/podTemplate/spec/serviceAccount}
      - {group: shardwright.dev, kind: ClusterContent, path: spec/copyJob/podTemplate/spec/serviceAccountName}
      - {group: shardwright.dev, kind: ClusterContent, path: spec/copyJob/podTemplate/spec/serviceAccount}
  - kind: Snapshot
    group: shardwright.dev
    fieldSpecs:
      - {group: shardwright.dev, kind: Restore, path: spec/snapshotRef/name}
  - kind: SnapshotRepository
    group: shardwright.dev
    fieldSpecs:
      - {group: shardwright.dev, kind: ElasticCluster, path: spec/restoreFrom/repositoryRef/name}
      - {group: shardwright.dev, kind: SnapshotSchedule, path: spec/template/spec/repositoryRef/name}
      - {group: shardwright.dev, kind: Snapshot, path: spec/repositoryRef/name}
      - {group: shardwright.dev, kind: Restore, path: spec/repositoryRef/name}
  - kind: SnapshotSchedule
    group: shardwright.dev
    fieldSpecs:
      - {group: shardwright.dev, kind: IndexLifecycle, path: spec/requireSnapshot/scheduleName}
  - kind: StorageClass
    fieldSpecs:
      - {group: shardwright.dev, kind: ElasticCluster, path: spec/nodePools/storage/storageClassName}
      - {group: shardwright.dev, kind: ElasticCluster, path: spec/nodePools/podTemplate/spec/volumes/ephemeral/volumeClaimTemplate/spec/storageClassName}
      - {group: shardwright.dev, kind: Kibana, path: spec/podTemplate/spec/volumes/ephemeral/volumeClaimTemplate/spec/storageClassName}
      - {group: shardwright.dev, kind: SnapshotSchedule, path: spec/drill/throwAwayCluster/storage/storageClassName}
      - {group: shardwright.dev, kind: Migration, path: spec/podTemplate/spec/volumes/ephemeral/volumeClaimTemplate/spec/storageClassName}
      - {group: shardwright.dev, kind: ClusterContent, path: spec/copyJob/podTemplate/spec/volumes/ephemeral/volumeClaimTemplate/spec/storageClassName}
  - kind: VolumeAttributesClass
    fieldSpecs:
      - {group: shardwright.dev, kind: ElasticCluster, path: spec/nodePools/storage/volumeAttributesClassName}
      - {group: shardwright.dev, kind: ElasticCluster, path: spec/nodePools/podTemplate/spec/volumes/ephemeral/volumeClaimTemplate/spec/volumeAttributesClassName}
      - {group: shardwright.dev, kind: Kibana, path: spec/podTemplate/spec/volumes/ephemeral/volumeClaimTemplate/spec/volumeAttributesClassName}
      - {group: shardwright.dev, kind: SnapshotSchedule, path: spec/drill/throwAwayCluster/storage/volumeAttributesClassName}
      - {group: shardwright.dev, kind: Migration, path: spec/podTemplate/spec/volumes/ephemeral/volumeClaimTemplate/spec/volumeAttributesClassName}
      - {group: shardwright.dev, kind: ClusterContent, path: spec/copyJob/podTemplate/spec/volumes/ephemeral/volumeClaimTemplate/spec/volumeAttributesClassName}
