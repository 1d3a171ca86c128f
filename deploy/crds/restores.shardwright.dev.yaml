# Generated from src/main/java/dev/shardwright/api: do not edit, run make crds.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: restores.shardwright.dev
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: "Delete=false,Prune=false"
    kustomize.toolkit.fluxcd.io/prune: disabled
    kapp.k14s.io/delete-strategy: orphan
    client.lifecycle.config.k8s.io/deletion: detach
spec:
  group: shardwright.dev
  names:
    kind: Restore
    categories:
      - shardwright
    plural: restores
    shortNames:
      - esrestore
    singular: restore
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - name: Snapshot
          type: string
          jsonPath: .status.snapshot
        - name: Cluster
          type: string
          jsonPath: .status.cluster
        - name: State
          type: string
          jsonPath: ".status.conditions[?(@.type=='Succeeded')].reason"
        - name: Percent
          type: integer
          jsonPath: .status.percent
        - name: Verified
          type: integer
          jsonPath: .status.verification.documents
        - name: Duration
          type: string
          jsonPath: .status.duration
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
        - name: Waiting for
          type: string
          jsonPath: .status.waitingFor
          priority: 1
      name: v1alpha1
      schema:
        openAPIV3Schema:
          description: "Restores indices from a snapshot, once. Succeeded: the indices\
            \ are restored, and the number of their documents is as expected. The\
            \ message names indices that could not be compared."
          properties:
            spec:
              description: "What is restored, where to, and how it is checked."
              properties:
                clusterRef:
                  description: "The ElasticCluster into which the snapshot is restored.\
                    \ Default: the cluster of the repository. If it is not ready yet,\
                    \ the Restore waits for it."
                  properties:
                    name:
                      description: Name of an ElasticCluster in this namespace.
                      maxLength: 253
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                        - message: "this is not a valid name of a Kubernetes object:\
                            \ use only lower-case letters, digits, - and ."
                          rule: "self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')"
                  required:
                    - name
                  type: object
                compareWith:
                  description: "A running cluster whose indices are counted for the\
                    \ comparison, for snapshots without a Snapshot resource. Do not\
                    \ write to it until the Restore has ended."
                  properties:
                    clusterRef:
                      description: An ElasticCluster of this namespace.
                      properties:
                        name:
                          description: Name of an ElasticCluster in this namespace.
                          maxLength: 253
                          minLength: 1
                          type: string
                          x-kubernetes-validations:
                            - message: "this is not a valid name of a Kubernetes object:\
                                \ use only lower-case letters, digits, - and ."
                              rule: "self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')"
                      required:
                        - name
                      type: object
                    external:
                      description: A cluster that the operator does not run.
                      properties:
                        caSecretName:
                          description: "Secret with ca.crt: the certificate authorities\
                            \ to trust, for a cluster without credentials. With credentialsSecretName,\
                            \ put ca.crt into that Secret instead. Default: the public\
                            \ ones."
                          maxLength: 253
                          minLength: 1
                          type: string
                          x-kubernetes-validations:
                            - message: "this is not a valid name of a Kubernetes object:\
                                \ use only lower-case letters, digits, - and ."
                              rule: "self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')"
                        credentialsSecretName:
                          description: "Secret with username and password, or with\
                            \ apiKey (the encoded form). For an Amazon domain: with\
                            \ accessKeyId, secretAccessKey and region, and if needed\
                            \ sessionToken, roleArn (a role to assume) and service\
                            \ (es or aoss); all requests are signed with them. Its\
                            \ key url lists the addresses to which the credentials\
                            \ may be sent, one per line; scheme, host and port of\
                            \ external.url must be among them. Its key ca.crt contains\
                            \ the certificate authorities to trust (default: the public\
                            \ ones). Secrets that the operator created are refused.\
                            \ Default: no credentials."
                          maxLength: 253
                          minLength: 1
                          type: string
                          x-kubernetes-validations:
                            - message: "this is not a valid name of a Kubernetes object:\
                                \ use only lower-case letters, digits, - and ."
                              rule: "self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')"
                        flavor:
                          default: Elasticsearch
                          description: Elasticsearch (default) or OpenSearch.
                          enum:
                            - Elasticsearch
                            - OpenSearch
                          type: string
                        url:
                          description: "Address of the cluster, for example https://search.example.org:9200.\
                            \ It can contain a path."
                          maxLength: 1000
                          minLength: 1
                          type: string
                          x-kubernetes-validations:
                            - message: "external.url must be http://host:port or https://host:port,\
                                \ without user name and query; put the user name and\
                                \ password into the Secret that credentialsSecretName\
                                \ names"
                              rule: "isURL(self) && url(self).getScheme() in ['http',\
                                \ 'https'] && url(self).getQuery().size() == 0 &&\
                                \ !self.contains('@')"
                      required:
                        - url
                      type: object
                  type: object
                  x-kubernetes-validations:
                    - message: "compareWith: exactly one of clusterRef and external\
                        \ must be set"
                      rule: has(self.clusterRef) != has(self.external)
                conflict:
                  default: Fail
                  description: "Fail (default): if an index with the same name exists,\
                    \ nothing is restored. Overwrite: existing indices are closed\
                    \ and get the content of the snapshot; documents that were written\
                    \ to them since the snapshot are lost. An index of a data stream\
                    \ is overwritten only if indices has its full name, and stays\
                    \ in its data stream. Replace: the indices are restored under\
                    \ temporary names and counted, and then take the place of the\
                    \ existing ones. They get the aliases of these, and those of the\
                    \ snapshot that no index has. The existing documents stay in hidden\
                    \ copies, which status.replaced names. Writes are refused while\
                    \ a copy and its replica are made. The number of shards may differ."
                  enum:
                    - Fail
                    - Overwrite
                    - Replace
                  type: string
                dryRun:
                  description: "true: runs only the checks, writes their result to\
                    \ status.preflight, and restores nothing. Default false."
                  type: boolean
                featureStates:
                  description: "Features whose system indices are restored, for example\
                    \ security. They replace those of the cluster. Default: none."
                  items:
                    type: string
                    maxLength: 255
                  maxItems: 50
                  type: array
                ignoreIndexSettings:
                  description: "Index settings that are not restored, for example\
                    \ index.routing.allocation.require.box."
                  items:
                    type: string
                    maxLength: 255
                  maxItems: 50
                  type: array
                includeAliases:
                  description: "true: all aliases of the indices are restored, also\
                    \ those that other indices have now. false: new indices have no\
                    \ aliases, and overwritten ones keep theirs. Default: false with\
                    \ rename. Otherwise overwritten indices keep their aliases. In\
                    \ a cluster with aliases, those of the snapshot are restored only\
                    \ if a Snapshot resource shows that none gets documents twice\
                    \ or another write index. Otherwise all are left out, and the\
                    \ result says how to add them."
                  type: boolean
                includeGlobalState:
                  description: "true: cluster settings, templates, pipelines and policies\
                    \ are restored too. Default false."
                  type: boolean
                indexSettings:
                  description: "Index settings during the restore. Afterwards the\
                    \ values from the snapshot are set again. Default: number_of_replicas:\
                    \ 0 and refresh_interval: -1, which is fastest. {} changes no\
                    \ setting."
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
                indices:
                  description: "Indices and data streams of the snapshot: names, and\
                    \ patterns with * and a leading - to leave some out. Default:\
                    \ all, except hidden ones that the Snapshot did not name. [\"\
                    *\", \".*\"] restores these too. [\"-*\"] restores only featureStates\
                    \ and the global state."
                  items:
                    type: string
                    maxLength: 255
                  maxItems: 1000
                  type: array
                latest:
                  description: Limits the snapshots from which _latest chooses.
                  properties:
                    before:
                      description: "Only snapshots that had ended at this time, for\
                        \ example 2026-11-22T09:30:00Z."
                      maxLength: 40
                      type: string
                      x-kubernetes-validations:
                        - message: "latest.before needs date, time and zone, for example\
                            \ 2026-11-22T09:30:00Z or 2026-11-22T10:30:00+01:00"
                          rule: "self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}([.][0-9]+)?(Z|[-+][0-9]{2}:[0-9]{2})$')"
                    scheduleName:
                      description: Only snapshots that a SnapshotSchedule of this
                        name has taken. It need not exist any more.
                      maxLength: 253
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                        - message: "this is not a valid name of a Kubernetes object:\
                            \ use only lower-case letters, digits, - and ."
                          rule: "self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')"
                  type: object
                lifecyclePolicies:
                  description: "Index lifecycle policies (ILM). Remove (default):\
                    \ the restored indices have none, so that Elasticsearch does not\
                    \ delete or shrink them. Keep: they have those of the snapshot.\
                    \ The age of an index counts from its first creation or rollover,\
                    \ so that a policy may delete an old one minutes after the restore.\
                    \ Use Keep when this cluster replaces the one that took the snapshot.\
                    \ With Remove, the lifecycle of a data stream does not delete\
                    \ them either. A restored data stream rolls over, so that its\
                    \ new documents are managed as its template says."
                  enum:
                    - Keep
                    - Remove
                  type: string
                maxBytesPerSec:
                  description: "How fast each node copies shards during the restore,\
                    \ for example 200mb, or unlimited. It is the transient setting\
                    \ indices.recovery.max_bytes_per_sec, unless the cluster has that\
                    \ already. Default: unlimited for an ElasticCluster without other\
                    \ data and without a limit of yours, otherwise unchanged."
                  maxLength: 20
                  type: string
                  x-kubernetes-validations:
                    - message: "maxBytesPerSec must be a whole number with kb, mb\
                        \ or gb, for example 200mb, or unlimited"
                      rule: "self.matches('^(?i)([1-9][0-9]{0,5}[kmg]b|unlimited)$')"
                mountedIndices:
                  description: "Indices that were mounted from another snapshot (searchable\
                    \ snapshots). Restore (default): they are mounted again, which\
                    \ needs that snapshot, its repository and a license. Skip: they\
                    \ are not restored, and the other indices of their data streams\
                    \ are restored without the data stream. Only a Snapshot resource\
                    \ shows which indices were mounted."
                  enum:
                    - Restore
                    - Skip
                  type: string
                partial:
                  description: "true: indices with shards that are missing in the\
                    \ snapshot are restored too; these shards are empty. status.preflight\
                    \ names the indices. Default false: the Restore does not start\
                    \ with such an index."
                  type: boolean
                rename:
                  description: "Other names for what is restored. Default: the same\
                    \ names."
                  properties:
                    pattern:
                      description: "Regular expression on the name of each index and\
                        \ data stream, for example (.+)."
                      maxLength: 500
                      minLength: 1
                      type: string
                    replacement:
                      description: "The new name, for example restored-$1."
                      maxLength: 500
                      minLength: 1
                      type: string
                  required:
                    - pattern
                    - replacement
                  type: object
                repositoryRef:
                  description: "The SnapshotRepository, registered on the cluster\
                    \ into which the snapshot is restored. Default: that of the Snapshot."
                  properties:
                    name:
                      description: Name of a SnapshotRepository in this namespace.
                      maxLength: 253
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                        - message: "this is not a valid name of a Kubernetes object:\
                            \ use only lower-case letters, digits, - and ."
                          rule: "self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')"
                  required:
                    - name
                  type: object
                snapshot:
                  description: "Name of a snapshot in the repository. If there is\
                    \ none, that of a Snapshot resource. _latest: the newest complete\
                    \ one that has the indices when the Restore begins, and is not\
                    \ in doubt. Either this or snapshotRef."
                  maxLength: 255
                  minLength: 1
                  type: string
                snapshotRef:
                  description: "The Snapshot, by its own name or by that of its snapshot\
                    \ in the repository. If it has not ended yet, the Restore waits\
                    \ for it. Either this or snapshot."
                  properties:
                    name:
                      description: Name of a Snapshot in this namespace.
                      maxLength: 253
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                        - message: "this is not a valid name of a Kubernetes object:\
                            \ use only lower-case letters, digits, - and ."
                          rule: "self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')"
                  required:
                    - name
                  type: object
                verification:
                  default: Counts
                  description: "Counts (default): the documents of each index are\
                    \ counted and compared with the counts recorded for the Snapshot,\
                    \ or with those of compareWith. CountsAndSamples: the content\
                    \ of the recorded sample documents is compared too. None: no comparison;\
                    \ the reason of Succeeded is NotVerified."
                  enum:
                    - Counts
                    - CountsAndSamples
                    - None
                  type: string
              type: object
              x-kubernetes-validations:
                - message: "exactly one of snapshotRef and snapshot must be set: which\
                    \ snapshot is restored"
                  rule: has(self.snapshotRef) != has(self.snapshot)
                - message: "snapshot needs repositoryRef too: the SnapshotRepository\
                    \ that contains it"
                  rule: has(self.snapshotRef) || has(self.repositoryRef)
                - message: "compareWith has no effect with verification None: remove\
                    \ one of the two"
                  rule: '!has(self.compareWith) || self.verification != ''None'''
                - message: "verification CountsAndSamples needs snapshotRef: only\
                    \ a Snapshot resource has the hashes of documents"
                  rule: self.verification != 'CountsAndSamples' || has(self.snapshotRef)
                - message: "latest needs snapshot: _latest, and no snapshotRef"
                  rule: '!has(self.latest) || (has(self.snapshot) && self.snapshot
                    == ''_latest'')'
            status:
              description: The progress and the result. Set by the operator; do not
                edit.
              properties:
                bytes:
                  description: Progress by bytes.
                  properties:
                    done:
                      description: Bytes that are done.
                      type: integer
                    total:
                      description: Total number of bytes.
                      type: integer
                  type: object
                candidates:
                  description: "For _latest: the chosen snapshot and at most eight\
                    \ others, the newest first."
                  items:
                    properties:
                      chosen:
                        description: true for the one that _latest has chosen.
                        type: boolean
                      documents:
                        description: Number of documents in the selected indices.
                          Those with a leading dot count only if no other is selected.
                          Absent if it is not known.
                        type: integer
                      problem:
                        description: Why _latest cannot choose it. Absent if it is
                          usable.
                        type: string
                      resource:
                        description: The name of its Snapshot resource. Absent if
                          it has none.
                        type: string
                      snapshot:
                        description: Its name in the repository.
                        type: string
                      startedAt:
                        description: When it began (RFC 3339).
                        type: string
                    type: object
                  type: array
                choice:
                  description: "For _latest: what another snapshot has in addition,\
                    \ or why a newer one was not chosen."
                  type: string
                cluster:
                  description: The cluster into which the snapshot is restored.
                  type: string
                conditions:
                  description: "Succeeded: True if the indices were restored and compared,\
                    \ False if it ended in another way, Unknown until it has ended."
                  items:
                    properties:
                      lastTransitionTime:
                        type: string
                        description: When status last changed.
                      message:
                        type: string
                        description: "What is wrong, where, and what to do."
                      observedGeneration:
                        type: integer
                        description: The metadata.generation to which the condition
                          belongs.
                      reason:
                        type: string
                        description: "The cause in one word, for machines."
                      status:
                        type: string
                        description: "True, False or Unknown."
                      type:
                        type: string
                        description: Name of the condition.
                    type: object
                    required:
                      - lastTransitionTime
                      - message
                      - reason
                      - status
                      - type
                  type: array
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys:
                    - type
                duration:
                  description: "How long it took, for example 91s."
                  type: string
                eta:
                  description: "Estimated remaining time, for example 4m."
                  type: string
                finishedAt:
                  description: "When it ended, successfully or not (RFC 3339). Afterwards\
                    \ the operator does nothing more."
                  type: string
                fuller:
                  description: "For _latest: an earlier snapshot in which the selected\
                    \ indices, or one that spec.indices names, have more than twice\
                    \ as much data. Absent if none was found."
                  properties:
                    message:
                      description: How much data both have.
                      type: string
                    snapshot:
                      description: The name of the fullest one in the repository.
                      type: string
                  type: object
                leftOut:
                  description: "For spec.restoreFrom: the features and hidden data\
                    \ that were refused, have failed or have changed. The cluster\
                    \ recommends an action until this Restore is deleted. At most\
                    \ 200 are listed."
                  items:
                    properties:
                      feature:
                        description: The feature. Absent for hidden data that is no
                          system index.
                        type: string
                      message:
                        description: What has happened.
                        type: string
                      name:
                        description: The index or data stream. Absent if it concerns
                          the whole feature.
                        type: string
                      pipelines:
                        description: "The ingest pipelines that need it, directly\
                          \ or through another pipeline."
                        items:
                          type: string
                        type: array
                    type: object
                  type: array
                lifecycles:
                  description: "The restored indices and data streams that ILM or\
                    \ a data stream lifecycle no longer manages, as it was at the\
                    \ end of the Restore. Absent if there are none."
                  properties:
                    message:
                      description: "What is not managed, and what goes on."
                      type: string
                    remedies:
                      description: "The steps of resume. Absent for an external cluster,\
                        \ and if they are too long for a message."
                      items:
                        properties:
                          command:
                            description: "The command, as a list of words without\
                              \ quotes."
                            items:
                              type: string
                            type: array
                          description:
                            description: "What the command does, and what that costs.\
                              \ Absent if an earlier release has written it."
                            type: string
                          text:
                            description: 'The command as the messages of this status
                              write it. '
                            type: string
                        type: object
                      type: array
                    resume:
                      description: "The command that resumes all of it. A lifecycle\
                        \ can then delete old indices at once. For an external cluster,\
                        \ the requests."
                      type: string
                  type: object
                observedGeneration:
                  description: The metadata.generation to which this status belongs.
                  type: integer
                overridden:
                  description: "For spec.restoreFrom: the settings of the lost cluster\
                    \ that would have kept its data from coming back. At most 1,000\
                    \ are listed."
                  items:
                    type: string
                  type: array
                paused:
                  description: "For spec.restoreFrom: what this Restore could not\
                    \ start again at its end. status.recovery.paused of the cluster\
                    \ says whether that is still so."
                  items:
                    enum:
                      - Lifecycles
                      - Settings
                      - Watches
                    type: string
                  type: array
                percent:
                  description: "Progress in percent: by bytes if they are known, else\
                    \ by shards."
                  type: integer
                preflight:
                  description: The result of the checks before the restore.
                  properties:
                    bytes:
                      description: "Size of the indices to restore, in bytes in the\
                        \ repository, if it is known."
                      type: integer
                    clusterVersion:
                      description: Version of the cluster that restores the snapshot.
                      type: string
                    first:
                      description: "The first 20 indices to restore, under their new\
                        \ names."
                      items:
                        type: string
                      type: array
                    freeBytes:
                      description: Bytes that the data nodes can store before they
                        reach the low disk watermark.
                      type: integer
                    indices:
                      description: Number of indices to restore.
                      type: integer
                    notes:
                      description: "Additional information, which does not prevent\
                        \ the restore."
                      items:
                        type: string
                      type: array
                    obstacles:
                      description: Why the restore cannot begin. Empty if it can.
                      items:
                        type: string
                      type: array
                    shards:
                      description: Number of shards that the restored indices have
                        during the restore.
                      type: integer
                    snapshotVersion:
                      description: Version of the server that took the snapshot.
                      type: string
                    unwritableAliases:
                      description: "The first 20 aliases that refuse writes after\
                        \ the restore, because they then have two indices and no write\
                        \ index."
                      items:
                        type: string
                      type: array
                  type: object
                record:
                  description: "Internal record: what is restored, and the settings\
                    \ to set again at the end. JSON, compressed (gzip, Base64) if\
                    \ it is long. After the end, only a refresh of a standby keeps\
                    \ it. Do not edit."
                  type: string
                refusal:
                  description: "Why the Restore has ended without a start, and the\
                    \ commands that lead out."
                  properties:
                    cause:
                      description: "What is wrong. If there is no remedy, also what\
                        \ to change in the spec."
                      type: string
                    remedies:
                      description: "The commands that lead out, in the order in which\
                        \ to consider them."
                      items:
                        properties:
                          command:
                            description: "The command, as a list of words without\
                              \ quotes."
                            items:
                              type: string
                            type: array
                          description:
                            description: "What the command does, and what that costs.\
                              \ Absent if an earlier release has written it."
                            type: string
                          text:
                            description: 'The command as the messages of this status
                              write it. '
                            type: string
                        type: object
                      type: array
                  type: object
                remedies:
                  description: "The commands that the messages of this status advise.\
                    \ Programs read this, and not the messages."
                  items:
                    properties:
                      command:
                        description: "The command, as a list of words without quotes."
                        items:
                          type: string
                        type: array
                      description:
                        description: "What the command does, and what that costs.\
                          \ Absent if an earlier release has written it."
                        type: string
                      text:
                        description: 'The command as the messages of this status write
                          it. '
                        type: string
                    type: object
                  type: array
                replaced:
                  description: "For spec.conflict Replace: the copies that have the\
                    \ documents of the replaced indices. They stay until you delete\
                    \ them."
                  items:
                    properties:
                      copy:
                        description: The hidden index that has its earlier documents.
                        type: string
                      documents:
                        description: The number of documents in the copy. Absent if
                          they could not be counted.
                        type: integer
                      index:
                        description: The name of the index.
                        type: string
                    type: object
                  type: array
                repository:
                  description: Name of the repository in Elasticsearch.
                  type: string
                shards:
                  description: Progress by shards.
                  properties:
                    done:
                      description: Shards that are done.
                      type: integer
                    failed:
                      description: Shards that failed.
                      type: integer
                    total:
                      description: Total number of shards.
                      type: integer
                  type: object
                snapshot:
                  description: Name of the snapshot in the repository.
                  type: string
                snapshotSelection:
                  description: "Identifies spec.indices of the Snapshot that took\
                    \ it, if that is known."
                  type: string
                snapshotTime:
                  description: When the snapshot began (RFC 3339).
                  type: string
                startedAt:
                  description: When the first change was made to the cluster (RFC
                    3339). Afterwards the spec cannot change.
                  type: string
                step:
                  description: "The current step: Waiting, Checking, Preparing, Restoring,\
                    \ Verifying, PuttingBack or Ended."
                  enum:
                    - Checking
                    - Ended
                    - Preparing
                    - PuttingBack
                    - Restoring
                    - Verifying
                    - Waiting
                  type: string
                verification:
                  description: The result of the comparison.
                  properties:
                    differing:
                      description: How many indices differ.
                      type: integer
                    documents:
                      description: How many documents the compared indices have.
                      type: integer
                    indices:
                      description: How many indices were compared.
                      type: integer
                    mismatches:
                      description: The first 20 indices that differ.
                      items:
                        properties:
                          expected:
                            description: "Expected document count: one value, or the\
                              \ lowest and the highest."
                            type: string
                          found:
                            description: Actual document count. Absent if the index
                              is missing.
                            type: integer
                          index:
                            description: Name of the index after the restore.
                            type: string
                          message:
                            description: "What else is wrong, for example a document\
                              \ that differs."
                            type: string
                        type: object
                      type: array
                    mismatchesConfigMap:
                      description: ConfigMap with all indices that differ or were
                        not compared. Absent if both lists are complete.
                      type: string
                    notCompared:
                      description: "The first 20 restored indices that could not be\
                        \ compared, with the reason, for example that the index was\
                        \ closed when the snapshot was taken."
                      items:
                        properties:
                          expected:
                            description: "Expected document count: one value, or the\
                              \ lowest and the highest."
                            type: string
                          found:
                            description: Actual document count. Absent if the index
                              is missing.
                            type: integer
                          index:
                            description: Name of the index after the restore.
                            type: string
                          message:
                            description: "What else is wrong, for example a document\
                              \ that differs."
                            type: string
                        type: object
                      type: array
                    samples:
                      description: How many documents were compared by their hash.
                      type: integer
                  type: object
                waitingFor:
                  description: "What it waits for, in one line. Absent if it waits\
                    \ for nothing."
                  type: string
              type: object
              default:
                observedGeneration: -1
          type: object
          x-kubernetes-validations:
            - fieldPath: .spec
              message: "the spec cannot change after the Restore has started: create\
                \ a new Restore"
              rule: '!has(oldSelf.status) || !has(oldSelf.status.startedAt) || self.spec
                == oldSelf.spec'
          required:
            - spec
      served: true
      storage: true
      subresources:
        status: {}
