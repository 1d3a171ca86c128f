# Generated from src/main/java/dev/shardwright/api: do not edit, run make crds.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: snapshots.shardwright.dev
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: "Delete=false,Prune=false"
    kustomize.toolkit.fluxcd.io/prune: disabled
    kapp.k14s.io/delete-strategy: orphan
    client.lifecycle.config.k8s.io/deletion: detach
spec:
  group: shardwright.dev
  names:
    kind: Snapshot
    categories:
      - shardwright
    plural: snapshots
    shortNames:
      - essnap
    singular: snapshot
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - name: Repository
          type: string
          jsonPath: .spec.repositoryRef.name
        - name: State
          type: string
          jsonPath: ".status.conditions[?(@.type=='Succeeded')].reason"
        - name: Percent
          type: integer
          jsonPath: .status.percent
        - name: Indices
          type: integer
          jsonPath: .status.indices
        - name: Documents
          type: integer
          jsonPath: .status.documents
        - name: Duration
          type: string
          jsonPath: .status.duration
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
        - name: Problem
          type: string
          jsonPath: ".status.conditions[?(@.type=='Trusted')].reason"
        - name: Waiting for
          type: string
          jsonPath: .status.waitingFor
          priority: 1
      name: v1alpha1
      schema:
        openAPIV3Schema:
          description: "Takes a snapshot, once. Succeeded: the snapshot contains all\
            \ shards, and the documents of each index were counted, so that a Restore\
            \ can compare them."
          properties:
            spec:
              description: "What the snapshot contains, and where it is stored."
              properties:
                deletionPolicy:
                  description: "Delete: deleting this resource or its namespace also\
                    \ deletes the snapshot from the repository, if the SnapshotRepository\
                    \ and its cluster still exist. Retain: the snapshot is always\
                    \ kept. Default: the snapshot is kept, and only the retention\
                    \ of the SnapshotSchedule that created it deletes it. Deleting\
                    \ a Snapshot that is still running cancels it, unless a SnapshotSchedule\
                    \ created it and this is not Delete."
                  enum:
                    - Delete
                    - Retain
                  type: string
                featureStates:
                  description: "Features whose system indices are included, with the\
                    \ names that Elasticsearch uses: for example security has users\
                    \ and roles, and kibana has dashboards and rules. [none] includes\
                    \ none. Default: all with includeGlobalState, otherwise none."
                  items:
                    type: string
                    maxLength: 255
                  maxItems: 50
                  type: array
                ignoreUnavailable:
                  description: "true: indices in the list that do not exist are ignored.\
                    \ Default false: the Snapshot fails."
                  type: boolean
                includeGlobalState:
                  description: "true (default): the snapshot also contains cluster\
                    \ settings, templates, pipelines and policies, and the states\
                    \ of features."
                  type: boolean
                indices:
                  description: "Indices and data streams: names, and patterns with\
                    \ * and a leading - to leave some out. Hidden ones are included\
                    \ by their name, or by a pattern that begins with a dot. System\
                    \ indices are never included by name or pattern, but by featureStates.\
                    \ The default, and the entry *, select all data of users, also\
                    \ hidden data, without the logs of Elasticsearch itself."
                  items:
                    type: string
                    maxLength: 255
                  maxItems: 1000
                  type: array
                partial:
                  description: "true: if shards are not available, the snapshot is\
                    \ taken without them; Succeeded is then False with the reason\
                    \ Partial. Default false: the Snapshot fails."
                  type: boolean
                repositoryRef:
                  description: The SnapshotRepository in which it is stored. It must
                    be Ready and not read-only.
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
                samples:
                  default: 0
                  description: "How many sample documents of each index are recorded\
                    \ by their hash, so that a Restore can compare their content.\
                    \ Default 0."
                  maximum: 1000
                  minimum: 0
                  type: integer
              required:
                - repositoryRef
              type: object
            status:
              description: The progress and the result. Set by the operator; do not
                edit.
              properties:
                applicationData:
                  description: The indices and data streams whose names do not begin
                    with a dot. Retention compares complete runs by these numbers.
                  properties:
                    at:
                      description: When Elasticsearch began the snapshot (RFC 3339).
                      type: string
                    bytes:
                      description: "Size of all these indices. Absent until it is\
                        \ read, and 0 if Elasticsearch does not report it."
                      type: integer
                    documents:
                      description: Number of documents in the others.
                      type: integer
                    indices:
                      description: Number of indices.
                      type: integer
                    selection:
                      description: Digest of the patterns that selected the indices.
                        It begins with * for all indices.
                      type: string
                    uncounted:
                      description: "How many of them were not counted, such as closed\
                        \ ones."
                      type: integer
                  type: object
                bytes:
                  description: Bytes that this snapshot adds to the repository.
                  properties:
                    done:
                      description: Bytes that are done.
                      type: integer
                    total:
                      description: Total number of bytes.
                      type: integer
                  type: object
                conditions:
                  description: "Succeeded: True if the snapshot contains all shards,\
                    \ False if it failed or lacks shards, Unknown until it has ended.\
                    \ Expired: the retention of the SnapshotSchedule deletes the snapshot\
                    \ from the repository, and then this resource; the status of the\
                    \ schedule says what that waits for. Trusted: False while it is\
                    \ in doubt, otherwise absent."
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
                countsConfigMap:
                  description: ConfigMap with the number of documents of each index.
                  type: string
                documents:
                  description: "Number of documents in these indices, without those\
                    \ of mounted indices."
                  type: integer
                duration:
                  description: "How long Elasticsearch took, for example 272s."
                  type: string
                eta:
                  description: "Estimated remaining time, for example 4m."
                  type: string
                failures:
                  description: The first 20 shards that failed.
                  items:
                    properties:
                      index:
                        description: Name of the index.
                        type: string
                      reason:
                        description: The cause that Elasticsearch gives.
                        type: string
                      shard:
                        description: Number of the shard.
                        type: integer
                    type: object
                  type: array
                finishedAt:
                  description: "When it ended, successfully or not (RFC 3339). Afterwards\
                    \ the operator does nothing more."
                  type: string
                indices:
                  description: Number of indices in the snapshot.
                  type: integer
                observedGeneration:
                  description: The metadata.generation to which this status belongs.
                  type: integer
                percent:
                  description: "Progress in percent: by bytes if they are known, else\
                    \ by shards."
                  type: integer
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
                startedAt:
                  description: When the operator started the snapshot (RFC 3339).
                    Later changes of the spec have no effect on it.
                  type: string
                uuid:
                  description: "UUID of the snapshot, which Elasticsearch creates."
                  type: string
                version:
                  description: Version of the server that took the snapshot.
                  type: string
                waitingFor:
                  description: "What it waits for, in one line. Absent if it waits\
                    \ for nothing."
                  type: string
              type: object
              default:
                observedGeneration: -1
          type: object
          required:
            - spec
          x-kubernetes-validations:
            - fieldPath: .spec
              message: "the spec cannot change after the Snapshot has started, except\
                \ for deletionPolicy: create a new Snapshot"
              rule: '!has(oldSelf.status) || !has(oldSelf.status.startedAt) || (has(self.spec.repositoryRef)
                == has(oldSelf.spec.repositoryRef) && (!has(self.spec.repositoryRef)
                || self.spec.repositoryRef == oldSelf.spec.repositoryRef) && has(self.spec.indices)
                == has(oldSelf.spec.indices) && (!has(self.spec.indices) || self.spec.indices
                == oldSelf.spec.indices) && has(self.spec.includeGlobalState) == has(oldSelf.spec.includeGlobalState)
                && (!has(self.spec.includeGlobalState) || self.spec.includeGlobalState
                == oldSelf.spec.includeGlobalState) && has(self.spec.featureStates)
                == has(oldSelf.spec.featureStates) && (!has(self.spec.featureStates)
                || self.spec.featureStates == oldSelf.spec.featureStates) && has(self.spec.ignoreUnavailable)
                == has(oldSelf.spec.ignoreUnavailable) && (!has(self.spec.ignoreUnavailable)
                || self.spec.ignoreUnavailable == oldSelf.spec.ignoreUnavailable)
                && has(self.spec.partial) == has(oldSelf.spec.partial) && (!has(self.spec.partial)
                || self.spec.partial == oldSelf.spec.partial) && has(self.spec.samples)
                == has(oldSelf.spec.samples) && (!has(self.spec.samples) || self.spec.samples
                == oldSelf.spec.samples))'
      served: true
      storage: true
      subresources:
        status: {}
