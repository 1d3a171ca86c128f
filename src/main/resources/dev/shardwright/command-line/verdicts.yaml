# What `preview` says about a changed field. The first rule that matches decides, and if that is a loss, all losses
# count. Without a match, the parts of the field are judged. A value without parts is then not judged.
#
#   of          the kinds; default: all
#   field       a pattern with * ( | ) ?. NAME is an object of a ClusterContent, and POD_FIELD each field of a pool
#               that PodInputs has. Default: the whole spec
#   is          the directions, of which one must hold; a+b is both. See VerdictRule.is. Default: any change
#   if, unless  CEL with the specs self and oldSelf, and edit: see VerdictRule.holds. Reading an unset field gives false
#
# In a reason, OWN_NAME is the name of the object of a ClusterContent, and NEXT_NAME the next one of its series.
#
# After a change, run HarmlessEditsTest with -Dedits.write=true, and review the difference of its list.

# What an unset field means, if its CRD does not say so.
defaults:
  dryRun|paused|suspend|hibernate|readOnly|allowDeletionWithoutSnapshot: false
  http.tls.disabled|networkPolicy.disabled|template.spec.(partial|ignoreUnavailable): false
  template.spec.includeGlobalState|snapshotBeforeUpgrade: true
  template.spec.indices: ["*"]
  http.tls.(clientCAs|subjectAltNames|trustSecrets)|transport.trustedCAs|update.ignoreRules: []
  roles.NAME.(cluster|indices|applications): []
  retention.minCount: 1
  clusterSettings.search.max_buckets: 65536
  clusterSettings.cluster.max_shards_per_node: 1000
  update.minReadySeconds: 0
  update.trial: Auto
  nodePools.service.type: ClusterIP
  credential: Password
  existing: Refuse

# What the official image has before any ClusterContent. Its components count as unknown.
builtIn:
  indexTemplates:
    _official: {index_patterns: [logs-*-*, metrics-*-*, synthetics-*-*], priority: 100, composed_of: [_official]}

rules:
  - harmless: changes nothing in the cluster
    edits:
      - {if: self.dryRun}
      - {is: [removed], if: oldSelf.dryRun}
      - {of: IndexLifecycle, if: self.paused}
      - {field: update.check}

  - notJudged: the operator then repairs nothing, and renews no certificate
    edits: [{field: paused, if: self.paused}]
  - notJudged: clients may need other settings
    edits:
      - {field: http.tls.disabled, is: [raised, lowered]}
      - {field: http.tls.clientAuthentication, if: edit.value != 'None'}
  - notJudged: it takes effect when the nodes start
    edits:
      - {field: version|image|plugins|config|kernel|placement|podUser|podTemplate|secureSettings, if: oldSelf.hibernate}
      - {field: nodePools.POD_FIELD, if: oldSelf.hibernate, unless: "edit.path.endsWith('].heap') || edit.path.endsWith('].resources')"}
      - {field: "nodePools(.replicas|.autoscaling.maxReplicas)?", is: [lowered, removed], if: oldSelf.hibernate || self.hibernate}

  # If pods restart or go, these fields are among the causes, and have no line of their own.
  - harmless: no pod restarts or goes
    planned: true
    edits:
      - {of: ElasticCluster|Kibana, field: version|image|plugins|config|kernel|placement|podUser|hibernate|paused}
      - {of: ElasticCluster, field: podTemplate|nodePools.(POD_FIELD|replicas)}
      - {of: ElasticCluster, field: update.(restartTrigger|stopDelaySeconds)|http.tls.clientAuthentication}
      - {of: Kibana, field: basePath|metadata|podTemplate|publicBaseUrl|replicas|resources|secureSettings}
      - {field: nodePools|secureSettings, is: [added]}
      - {field: nodePools, is: [removed], unless: has(edit.old.service)}
      - {of: ElasticCluster, is: [removed], unless: oldSelf.volumeRetention == 'Delete' || oldSelf.hibernate}
      - {of: Kibana, is: [removed]}

  - harmless: means the same
    edits:
      - {field: "*", is: [same]}
      - {of: ClusterContent, field: deletionPolicy, if: edit.value == 'Retain' && edit.old == null}
      - {field: template.spec.deletionPolicy, unless: "'Retain' in [edit.old, edit.value]"}

  - {loses: volumes, because: its volumes are deleted, edits: [{is: [removed], if: oldSelf.volumeRetention == 'Delete'}]}
  - loses: volumes
    because: from now on, deleting the resource deletes all data
    edits: [{field: volumeRetention, if: edit.value == 'Delete'}]
  - loses: snapshots
    because: the snapshot is deleted from the repository
    edits: [{of: Snapshot, is: [removed], if: oldSelf.deletionPolicy == 'Delete'}]
  - loses: snapshots
    because: snapshots are deleted that would have stayed longer
    edits:
      - {field: retention.(maxAge|maxCount), is: [added+shorterHistory, lowered+shorterHistory]}
      - {field: retention.minCount, is: [lowered], if: has(self.retention.maxAge)}
      - {field: schedule, is: [shorterHistory]}
      - {field: template.spec.deletionPolicy, if: edit.old == 'Retain' && has(self.retention)}
  - loses: snapshots
    because: scheduled backups to the repository end
    edits:
      - {of: SnapshotSchedule, is: [removed], unless: oldSelf.suspend || oldSelf.template.spec.repositoryRef.name in edit.scheduled}
      - {field: suspend, is: [raised], unless: self.template.spec.repositoryRef.name in edit.scheduled}
      - {field: readOnly, is: [raised], if: edit.resource in edit.scheduled}
  - loses: snapshots
    because: new snapshots lack what those of today have
    edits: [{field: template.spec.(indices|includeGlobalState), is: [reduced, lowered]}]
  - loses: snapshots
    because: the snapshots at the old location are out of reach
    edits: [{field: (s3|gcs|azure|fs).(bucket|container|basePath|location)}]
  - loses: snapshots
    because: retention takes over the snapshots of the other cluster. If that still writes here, all can be damaged
    edits:
      - {field: succeeds, if: has(self.succeeds)}
      - {is: [added], if: has(self.succeeds)}
  - loses: indices
    because: indices are deleted that would have stayed longer
    edits:
      - of: IndexLifecycle
        if: has(self.rules.deleteAfter) && (oldSelf == null || oldSelf.dryRun || oldSelf.paused)
        unless: &inherits >-
          edit.oldLifecycles.exists(other, other != oldSelf && has(other.rules.deleteAfter)
          && other.indices.exists(old, self.indices.exists(name, name.startsWith(old.replace('*', '')))))
      - {of: IndexLifecycle, field: indices, is: [extended], if: has(self.rules.deleteAfter), unless: *inherits}
      - {field: "rules.deleteAfter|lifecyclePolicies.NAME.(policy.)?phases.delete", is: [added, lowered]}
      - {field: "lifecyclePolicies.NAME.(policy.)?phases.delete.min_age", is: [lowered, removed]}
      - {field: &retention (index|component)Templates.NAME.template.lifecycle.data_retention, is: [lowered]}
      - {field: "indexTemplates.NAME.(index_patterns|priority|composed_of|*lifecycle.(name|data_retention))", is: [expiresSooner]}
  - loses: indices
    because: indices are deleted without this check of their backup
    edits:
      - {field: requireSnapshot, is: [removed], if: has(self.rules.deleteAfter)}
      - {field: requireSnapshot.proof, if: has(self.rules.deleteAfter) && (edit.value == false || edit.old == true)}
  - loses: indices
    because: existing indices are overwritten, and lose what was written since the snapshot
    edits: [{of: Restore, if: self.conflict == 'Overwrite'}]
  - loses: indices
    because: existing indices are replaced, and what was written since the snapshot stays only in hidden copies
    edits: [{of: Restore, if: self.conflict == 'Replace'}]
  - loses: access
    because: the data of spec.featureStates is replaced, such as users, keys or dashboards
    edits: [{of: Restore, if: "self.featureStates.exists(name, name != 'none')"}]
  - loses: definitions
    because: settings, templates, pipelines and policies are replaced
    edits: [{of: Restore, if: self.includeGlobalState}]
  - loses: access
    because: clients that use it are locked out
    edits:
      - {of: ElasticUser, is: [removed]}
      - {of: ElasticUser, field: credential|secretName, unless: "edit.resource in [edit.old, edit.value]"}
      - field: auth.(roles|users|userFiles)
        is: [reduced, removed]
        unless: has(edit.old.secretName) # one entry, which another may replace
      - {field: auth.grants|nodePools.service, is: [removed]}
      - {field: "*.service.type", unless: &exposes "edit.value == 'LoadBalancer' || edit.old in [null, 'ClusterIP']"}
      - field: &allowed roles|auth.grants.roles|roles.NAME.(cluster|indices|applications)|roleMappings.NAME.roles|http.tls.(clientCAs|subjectAltNames)|transport.trustedCAs|*.loadBalancerSourceRanges
        is: [reduced]
        # The rest may imply the entry, or the list is not in use.
        unless: >-
          edit.text.matches('"(all|superuser)"')
          || edit.old.all(old, old in edit.value || edit.value.exists(kept, int(kept.split('/')[1]) < int(old.split('/')[1])))
          || (edit.path.endsWith('clientCAs') && !has(oldSelf.http.tls.clientAuthentication))
      - {field: (roles|roleMappings).NAME, is: [removed], if: &deletes "(self == null ? oldSelf : self).deletionPolicy == 'Delete'"}
  - loses: access
    because: more indices are closed or blocked for writes
    edits: [{field: rules.(closeAfter|optimizeAfter), is: [lowered]}]
  - loses: access
    because: writes are blocked, and clients move to the other cluster
    edits: [{of: Migration, field: "(cutover(.move)?)?", if: "self.cutover.move != 'Wait' && (edit.old == null || edit.old in ['Wait', 'Proceed'])"}]
  - notJudged: the documents are copied to it, and writes are blocked for a moment. dryRun shows what it lacks
    edits: [{field: indices.NAME, is: [added], if: has(edit.value.copyFrom)}]
  - loses: access
    because: an alias would move to this empty index. The operator refuses that if the old one has documents
    edits:
      - field: indices.NAME
        is: [added]
        if: &hasAlias edit.value.aliases.exists(a, oldSelf.indices.exists(i, a in oldSelf.indices[i].aliases))
        unless: edit.value.aliases.all(a, oldSelf.indices.exists(i, a in self.indices[i].aliases))
  - loses: definitions
    because: it is deleted
    edits: [{field: (synonymSets|lifecyclePolicies|ingestPipelines|componentTemplates|indexTemplates).NAME, is: [removed], if: *deletes}]

  - notJudged: it promotes a standby, or makes a new cluster one
    edits: [{field: restoreFrom.follow}]
  - notJudged: a recovery may bring back less, or older data
    edits:
      - {field: restoreFrom, is: [removed]}
      - {field: restoreFrom.(before|snapshot|since|schedule), unless: edit.value == null}
      - {field: schedule, is: [longerGaps]}
      - {of: SnapshotSchedule, is: [added], if: "self.template.spec.indices.exists(name, name.startsWith('-'))"}
      # A schedule with exclusions is a backup of the cluster only while no other one saves the excluded indices.
      - of: SnapshotSchedule
        field: (template.spec.indices|suspend)?
        is: [added, extended, lowered]
        if: >-
          !('*' in self.template.spec.indices)
          && edit.schedules.exists(other, other != self && other.template.spec.indices.exists(name, name.startsWith('-')))
  - notJudged: a Service or a NetworkPolicy may select pods by it
    edits: [{field: metadata.labels.*, if: edit.path.startsWith('spec') && edit.old != null}]
  - notJudged: the restored data may be incomplete, be deleted again, or be found twice
    edits:
      - {of: Restore, if: self.partial || self.mountedIndices == 'Skip' || self.verification == 'None'}
      - {of: Restore, if: self.lifecyclePolicies == 'Keep' || (has(self.rename) && self.includeAliases)}
  - notJudged: it can overwrite an object that exists
    edits: [{field: "*.NAME", is: [added], if: self.existing == 'Adopt'}]
  - notJudged: the alias may be on another index
    edits:
      - {field: indices.NAME, is: [added], if: *hasAlias}
      - {field: indices.NAME, is: [added], if: "edit.value.aliases.exists(a, edit.value.aliases[a].is_write_index)"}
      - {field: indices.NAME.aliases.NAME, is: [added], if: "oldSelf.indices.exists(i, edit.key in oldSelf.indices[i].aliases)"}
  - notJudged: "an index that exists cannot get this change. Rename this entry to NEXT_NAME, and add copyFrom: OWN_NAME to it: docs/change-a-mapping.md"
    edits:
      - field: indices.NAME.mappings.properties.*.(type|index|doc_values|store|format|dims|similarity|element_type|scaling_factor|term_vector)
        if: string(edit.old) != string(edit.value) && edit.value != 'passthrough' && edit.old != 'passthrough'
        # The path alternates between groups and names of fields, so a key inside a parameter does not count.
        unless: &insideParameter >-
          !edit.path.matches(r'^spec.indices\[[^\]]*\]\[mappings\](\[(properties|fields)\]\[[^\]]*\])+\[[a-z_]+\]$')
      - field: indices.NAME.mappings.properties.*.(analyzer|normalizer)
        if: type(edit.value) == string && (edit.value != 'default' || edit.old != null)
        unless: *insideParameter
      - {field: "indices.NAME.settings.(index.)?number_of_shards", if: string(edit.old) != string(edit.value)}
      - {field: "indices.NAME.settings.(index.)?analysis(.*)?", unless: edit.value == null}
  - notJudged: it can decide when indices are deleted
    edits:
      - {field: lifecyclePolicies.NAME, is: [added], if: edit.text.contains('"delete"')}
      - {field: lifecyclePolicies.NAME.(policy|phases), is: [added, removed]}
      - {field: (indices|componentTemplates).NAME, is: [added], if: edit.text.contains('lifecycle')}
  - notJudged: unless the cluster grants each role to this namespace, all access ends
    edits: [{of: ElasticUser, field: roles, is: [ungranted]}]
  - notJudged: it gives full access
    edits:
      - {field: "roles|auth.grants|roleMappings.NAME(.roles)?", if: edit.text.contains('"superuser"'), is: [added, extended]}
      - {field: transport.trustedCAs, is: [extended]}
      - {of: ElasticUser, is: [added], if: "'superuser' in self.roles"}
  - notJudged: a program acts on this key
    edits:
      - field: (metadata|template).(labels|annotations).*(shardwright.dev|fluxcd.io|helm.sh|k14s.io|istio.io|linkerd.io|velero.io|karpenter.sh)/*
        unless: edit.key == 'helm.sh/chart'
      - field: metadata.annotations.(argocd.argoproj.io/(sync-options|hook*)|*(service|load-?balancer|external-dns|autoscaler|metallb|google|gke)*/*)
  - notJudged: with other keys, Kibana cannot read its encrypted objects
    edits: [{field: encryptionKeysSecretName}]
  - notJudged: clients must load the new credential or authority
    edits: [{field: "(certificates.)?rotationTrigger"}, {field: rotateEvery, is: [added, lowered]}]
  - notJudged: nodes can restart for its keys or its identity
    edits: [{of: Migration, is: [added], if: "edit.text.matches('Static|Identity') || has(self.repository.s3.caSecretName)"}]

  - harmless: only metadata
    edits:
      - {field: (metadata|template).(labels|annotations).*}
      - {field: "*.NAME.((policy.|template.mappings.|mappings.)?_meta|description|version)|(roles|roleMappings).NAME.metadata"}
  - harmless: only adds
    edits:
      - {of: ElasticCluster|Kibana|ElasticUser|Snapshot|SnapshotSchedule|Migration, is: [added], unless: has(self.takeover)}
      - {of: SnapshotRepository, is: [added]}
      - {of: Restore, if: self != null}
      - {of: ClusterContent, field: clusterRef|external|deletionPolicy|existing, if: oldSelf == null}
      - {field: (synonymSets|lifecyclePolicies|ingestPipelines|componentTemplates|indices).NAME, is: [added], unless: edit.key.contains('@')}
      - {field: indexTemplates.NAME, is: [takesNothing], if: edit.old == null, unless: edit.text.contains('blocks')}
      - {field: indices.NAME.aliases.NAME, is: [added], unless: edit.value.is_write_index}
      - {field: "*.NAME.(template.)?mappings.properties.*", is: [added], if: edit.value.type.startsWith('')}
      - {field: "*.NAME.(template.)?settings.(index.)?number_of_replicas", is: [raised]}
      - {field: nodePools.storage.size}
      - {field: nodePools.autoscaling.(minReplicas|maxReplicas|maxStorage), is: [raised]}
      - {field: nodePools.autoscaling.maxStorage, is: [added]}
      - field: nodePools.autoscaling
        is: [added]
        unless: self.nodePools.exists(pool, pool.autoscaling == edit.value && pool.replicas > edit.value.minReplicas)
  - harmless: allows more
    edits:
      - {field: *allowed, is: [extended]}
      - {field: http.tls.trustSecrets|http.service.pools, is: [extended]}
      - {field: auth.(grants|roles|users|userFiles)|nodePools.service|(roles|roleMappings).NAME, is: [added]}
      - {field: "*.service.type", if: *exposes}
      - {field: http.service.(annotations|externalTrafficPolicy|loadBalancer*|nodePort), is: [added], if: self.http.service.type != 'ClusterIP', unless: oldSelf.http.service.type != 'ClusterIP'}
      - {field: rotateEvery, is: [raised, removed]}
      - {field: "clusterSettings.(search.max_buckets|cluster.max_shards_per_node)|*.NAME.*settings.*(total_fields.limit|max_result_window)", is: [raised]}
  - harmless: keeps more
    edits:
      - {field: retention.(maxAge|maxCount)|rules.*After|nodePools.storage.replaceLostVolumeAfter, is: [raised, removed]}
      - {field: retention.minCount|template.spec.(indices|includeGlobalState)|nodePools.autoscaling.scaleDownCooldown, is: [raised, extended]}
      - {field: template.spec.featureStates, is: [extended], unless: "'none' in edit.value"}
      - {field: "retention|lifecyclePolicies.NAME.(policy.)?phases.delete|restoreFrom.(before|snapshot)", is: [removed]}
      - {field: "lifecyclePolicies.NAME.(policy.)?phases.delete.min_age", is: [raised]}
      - {field: "(template.spec.)?deletionPolicy|volumeRetention", if: "edit.value == 'Retain' || (edit.value == null && edit.old == 'Delete')"}
      - {of: IndexLifecycle, field: indices, is: [reduced]}
      - {field: restoreFrom.(repositoryRef|ifNone|includeSecurity), unless: has(oldSelf.restoreFrom)}
      - {field: suspend, is: [lowered]}
  - {harmless: keeps more in new data streams, edits: [{field: *retention, is: [raised]}]}
  - harmless: deletes nothing
    edits:
      - {of: IndexLifecycle|Snapshot|Restore, is: [removed], unless: oldSelf.conflict == 'Overwrite'}
      - {of: Migration, is: [removed], unless: has(oldSelf.cutover)}
      - {of: SnapshotRepository, is: [removed], if: oldSelf.readOnly}
      - {of: ClusterContent, field: "(*.NAME)?", is: [removed], unless: *deletes}
      - {of: ClusterContent, field: indices.NAME|clusterRef|external|deletionPolicy, is: [removed]}
      - {field: indexTemplates.NAME.(index_patterns|priority|*lifecycle.name), is: [takesNothing]}
  - harmless: checks more
    edits:
      - {field: drill|requireSnapshot, is: [added]}
      - {field: drill.throwAwayCluster.(replicas|storage.size|resources.*)|drill.indices, is: [raised, extended]}
      - {field: "(template.spec.)?samples|update.minReadySeconds|snapshotBeforeUpgrade", is: [raised]}
      - {field: allowDeletionWithoutSnapshot|update.ignoreRules|template.spec.partial, is: [lowered, reduced]}
      - {field: update.maxUnavailable, is: [lowered], unless: edit.value == 0}
      - {field: update.trial, if: edit.value == 'Required' || edit.old == 'Never'}
      - {field: update.snapshotBeforeUpgrade|requireSnapshot.proof, if: edit.value == true || edit.old == false}
      - {field: restoreFrom.ifNone, if: edit.value == 'Wait'}
      - {field: existing, if: edit.old == 'Adopt'}
      - {field: succeeds, is: [removed]}
  - harmless: only time or speed
    edits:
      - {field: schedule, is: [sameHistory]}
      - {field: timeZone|quietHours|drill.scratchIndices.prefix|nodePools.autoscaling.scaleUpCooldown}
      - {field: drill.schedule, if: has(self.drill)}
      - {field: startingDeadlineSeconds|update.maxSurge, is: [raised]}
      - {field: "maxBytesPerSec|(settings|repository.settings|clusterSettings).*_bytes_per_sec", if: "edit.text.matches('^$|[0-9]{2}mb|gb|unlimited')"}
      - {field: "*.NAME.(template.)?settings.(index.)?(refresh_interval|*.slowlog.threshold.*)", unless: edit.text.contains('-1')}

  # These are not split into their fields.
  - notJudged: ""
    edits:
      - {field: "*.NAME|drill|takeover|nodePools.autoscaling", is: [added, removed]}
      - {of: Elastic*|IndexLifecycle|Migration|Restore|Snapshot*, is: [added, removed]}
