# The worst that a change of each field of a spec can do. The planners decide whether a restarting one restarts pods,
# and LossRule whether a destructive one loses something.
ClusterContent:
  DESTRUCTIVE: [clusterRef.name, clusterSettings, componentTemplates, deletionPolicy, dryRun, existing, external.url,
    indexTemplates, indices, ingestPipelines, lifecyclePolicies, roleMappings, roles]
  HARMLESS: [external.caSecretName, external.credentialsSecretName, external.flavor]
ElasticCluster:
  DESTRUCTIVE: [auth.elasticUser.secretName, auth.grants.namespace, auth.grants.roles, auth.roles.secretName,
    auth.userFiles.secretName, auth.users.secretName, nodePools.storage.replaceLostVolumeAfter, volumeRetention]
  RESTARTING: [clusterName, config, hibernate, http.tls.clientAuthentication, http.tls.disabled, image,
    kernel.maxMapCount.mode, kernel.maxMapCount.value, nodePools.autoscaling.maxReplicas, nodePools.config,
    nodePools.heap, nodePools.name, nodePools.podTemplate, nodePools.replicas, nodePools.resources.limits,
    nodePools.resources.requests, nodePools.roles, paused, placement.spread, placement.zoneKey, plugins, podUser,
    secureSettings.entries, secureSettings.secretName, takeover.clusterUUID, takeover.podLabels, takeover.seedHosts,
    update.restartTrigger, update.stopDelaySeconds, version]
  HARMLESS: [certificates.authoritySecretName, certificates.rotationTrigger, http.service.annotations,
    http.service.externalTrafficPolicy, http.service.loadBalancerClass, http.service.loadBalancerSourceRanges,
    http.service.nodePort, http.service.pools, http.service.type, http.tls.clientCAs, http.tls.secretName,
    http.tls.subjectAltNames, http.tls.trustSecrets, metadata.annotations, metadata.labels, networkPolicy.disabled,
    nodePools.autoscaling.diskPercent, nodePools.autoscaling.maxStorage, nodePools.autoscaling.minReplicas,
    nodePools.autoscaling.scaleDownCooldown, nodePools.autoscaling.scaleUpCooldown, nodePools.autoscaling.shardsPerNode,
    nodePools.service.annotations, nodePools.service.externalTrafficPolicy, nodePools.service.loadBalancerClass,
    nodePools.service.loadBalancerSourceRanges, nodePools.service.nodePort, nodePools.service.type,
    nodePools.storage.size, nodePools.storage.storageClassName, nodePools.storage.volumeAttributesClassName,
    restoreFrom.before, restoreFrom.ifNone, restoreFrom.includeSecurity, restoreFrom.repositoryRef.name,
    restoreFrom.schedule, restoreFrom.since, restoreFrom.snapshot, transport.trustedCAs, update.check,
    update.ignoreRules, update.maxSurge, update.maxUnavailable, update.minReadySeconds, update.snapshotBeforeUpgrade,
    update.trial]
ElasticUser:
  DESTRUCTIVE: [clusterRef.name, clusterRef.namespace, credential, roles, rotateEvery, rotationTrigger, secretName]
  HARMLESS: [url]
IndexLifecycle:
  DESTRUCTIVE: [age.field, age.from, age.pattern, allowDeletionWithoutSnapshot, clusterRef.name, dryRun, external.url,
    indices, paused, requireSnapshot.proof, requireSnapshot.scheduleName, rules.closeAfter, rules.deleteAfter,
    rules.optimizeAfter]
  HARMLESS: [external.caSecretName, external.credentialsSecretName, external.flavor, quietHours.end, quietHours.start,
    quietHours.timeZone]
Kibana:
  DESTRUCTIVE: [encryptionKeysSecretName]
  RESTARTING: [basePath, clusterRef.name, config, external.caSecretName, external.credentialsSecretName,
    external.flavor, external.url, http.tls.disabled, http.tls.secretName, http.tls.subjectAltNames, image, paused,
    podTemplate, podUser, publicBaseUrl, replicas, resources.limits, resources.requests, secureSettings.entries,
    secureSettings.secretName, version]
  HARMLESS: [http.service.annotations, http.service.externalTrafficPolicy, http.service.loadBalancerClass,
    http.service.loadBalancerSourceRanges, http.service.nodePort, http.service.type, metadata.annotations,
    metadata.labels, snapshotBeforeUpgrade, userSecretSuffix]
Migration:
  DESTRUCTIVE: [cutover.aliases, cutover.maxBlockSeconds, cutover.move, cutover.service.name]
  HARMLESS: [definitions.include, definitions.skip, ignoreIndexSettings, indexSettings, indices, maxBytesPerSec,
    rename.pattern, rename.replacement, repository.fs.location, repository.name, repository.s3.basePath,
    repository.s3.bucket, repository.s3.caSecretName, repository.s3.client, repository.s3.credentials.roleArn,
    repository.s3.credentials.secretName, repository.s3.credentials.type, repository.s3.endpoint,
    repository.s3.pathStyleAccess, repository.s3.region, repository.settings, source.clusterRef.name,
    source.external.caSecretName, source.external.credentialsSecretName, source.external.flavor, source.external.url,
    source.fsLocation, source.s3Client, source.s3Credentials.roleArn, source.s3Credentials.secretName,
    source.s3Credentials.type, target.clusterRef.name, target.external.caSecretName,
    target.external.credentialsSecretName, target.external.flavor, target.external.url, target.fsLocation,
    target.s3Client, target.s3Credentials.roleArn, target.s3Credentials.secretName, target.s3Credentials.type,
    verification]
Restore:
  DESTRUCTIVE: [clusterRef.name, conflict, dryRun, featureStates, includeGlobalState, indexSettings, indices,
    latest.before, latest.scheduleName, lifecyclePolicies, mountedIndices, partial, rename.pattern, rename.replacement,
    repositoryRef.name, snapshot, snapshotRef.name]
  HARMLESS: [compareWith.clusterRef.name, compareWith.external.caSecretName, compareWith.external.credentialsSecretName,
    compareWith.external.flavor, compareWith.external.url, ignoreIndexSettings, includeAliases, maxBytesPerSec,
    verification]
SnapshotRepository:
  DESTRUCTIVE: [allowSecondWriter, azure.basePath, azure.container, fs.location, gcs.basePath, gcs.bucket, readOnly,
    s3.basePath, s3.bucket, s3.endpoint, succeeds]
  RESTARTING: [azure.client, azure.credentialsSecretName, azure.identity.clientId, azure.identity.tenantId,
    azure.identity.type, clusterRef.name, gcs.client, gcs.credentialsSecretName, s3.caSecretName, s3.client,
    s3.credentials.roleArn, s3.credentials.secretName, s3.credentials.type, s3.region]
  HARMLESS: [deletionPolicy, external.caSecretName, external.credentialsSecretName, external.flavor, external.url, name,
    s3.pathStyleAccess, settings]
Snapshot:
  DESTRUCTIVE: [deletionPolicy]
  HARMLESS: [featureStates, ignoreUnavailable, includeGlobalState, indices, partial, repositoryRef.name, samples]
SnapshotSchedule:
  DESTRUCTIVE: [retention.maxAge, retention.maxCount, retention.minCount, schedule, suspend,
    template.spec.deletionPolicy, template.spec.featureStates, template.spec.includeGlobalState, template.spec.indices,
    template.spec.repositoryRef.name]
  HARMLESS: [concurrencyPolicy, drill.indices, drill.schedule, drill.scratchIndices.prefix,
    drill.throwAwayCluster.replicas, drill.throwAwayCluster.resources.limits, drill.throwAwayCluster.resources.requests,
    drill.throwAwayCluster.storage.replaceLostVolumeAfter, drill.throwAwayCluster.storage.size,
    drill.throwAwayCluster.storage.storageClassName, drill.throwAwayCluster.storage.volumeAttributesClassName,
    startingDeadlineSeconds, template.annotations, template.labels, template.spec.ignoreUnavailable,
    template.spec.partial, template.spec.samples, timeZone]
