# Generated from src/main/java/dev/shardwright/api: do not edit, run make crds.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: snapshotschedules.shardwright.dev
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: "Delete=false,Prune=false"
    kustomize.toolkit.fluxcd.io/prune: disabled
    kapp.k14s.io/delete-strategy: orphan
    client.lifecycle.config.k8s.io/deletion: detach
spec:
  group: shardwright.dev
  names:
    kind: SnapshotSchedule
    categories:
      - shardwright
    plural: snapshotschedules
    shortNames:
      - essched
    singular: snapshotschedule
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - name: Schedule
          type: string
          jsonPath: .spec.schedule
        - name: Suspended
          type: boolean
          jsonPath: .spec.suspend
        - name: Last good
          type: date
          jsonPath: .status.lastSuccess.at
        - name: Last proven
          type: date
          jsonPath: .status.lastProof.at
        - name: Next
          type: string
          jsonPath: .status.nextRun
        - name: Kept
          type: integer
          jsonPath: .status.kept
        - name: Ready
          type: string
          jsonPath: ".status.conditions[?(@.type=='Ready')].status"
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
        - name: Protected
          type: string
          jsonPath: ".status.conditions[?(@.type=='Protected')].status"
          priority: 1
        - name: Recovery proven
          type: date
          jsonPath: .status.lastProvenRecovery.at
          priority: 1
        - name: Recovery took
          type: string
          jsonPath: .status.lastProvenRecovery.duration
          priority: 1
        - name: Left out
          type: string
          jsonPath: .status.lastProvenRecovery.leftOutFeatures
          priority: 1
      name: v1alpha1
      schema:
        openAPIV3Schema:
          description: "Takes snapshots at fixed times, deletes old ones, and can\
            \ restore the newest one regularly to test it."
          properties:
            spec:
              description: "When snapshots are taken, what they contain, and how long\
                \ they are kept."
              properties:
                concurrencyPolicy:
                  default: Forbid
                  description: "Forbid (default): a run is skipped if the previous\
                    \ run has not ended. Allow: it starts anyway, unless ten runs\
                    \ have not ended. A run that waits for its repository has not\
                    \ ended."
                  enum:
                    - Allow
                    - Forbid
                  type: string
                drill:
                  description: "A test at fixed times: the newest successful snapshot\
                    \ is restored and compared, then the restored indices are deleted.\
                    \ Default: none."
                  properties:
                    indices:
                      description: "Indices and data streams to restore. Default:\
                        \ as for a Restore, but a throwAwayCluster then runs a whole\
                        \ recovery."
                      items:
                        type: string
                        maxLength: 255
                      maxItems: 100
                      type: array
                    schedule:
                      description: "When the test runs: a cron expression, for example\
                        \ 0 5 * * 0. A drill is skipped if the previous one has not\
                        \ ended, or if what it created is not deleted yet. To end\
                        \ one that hangs, delete its Restore (<schedule>-drill-<date>-<time>)."
                      maxLength: 100
                      minLength: 6
                      type: string
                    scratchIndices:
                      description: "Restores into the cluster that took the snapshot,\
                        \ as hidden indices with other names. They are deleted afterwards."
                      properties:
                        prefix:
                          default: drill-
                          description: Tells the copies of several schedules in one
                            cluster apart. Their names begin with .shardwright.drill.
                            and a digest of this text. Default drill-.
                          maxLength: 50
                          minLength: 3
                          type: string
                          x-kubernetes-validations:
                            - message: "scratchIndices.prefix must begin with a letter,\
                                \ contain only lower-case letters, digits, - and _,\
                                \ and end with -"
                              rule: "self.matches('^[a-z][-a-z0-9_]*-$')"
                      type: object
                    throwAwayCluster:
                      description: "Restores into a temporary ElasticCluster with\
                        \ the name <schedule>-drill, which is deleted afterwards with\
                        \ its volumes. Only for repositories with clusterRef: version,\
                        \ image, config, pod template and secure settings are copied\
                        \ from that cluster, and the pods use its service account.\
                        \ It has its own NetworkPolicy, and none of the logins of\
                        \ that cluster. The drill ends if its repository is not ready\
                        \ after an hour. The operator needs an additional permission:\
                        \ deploy/drill-clusters."
                      properties:
                        replicas:
                          default: 1
                          description: Number of nodes. Default 1.
                          maximum: 20
                          minimum: 1
                          type: integer
                        resources:
                          description: "CPU and memory of each node. Default: as for\
                            \ an ElasticCluster."
                          properties:
                            limits:
                              type: object
                              description: "What the container may use at most, for\
                                \ example memory: 2Gi."
                              x-kubernetes-preserve-unknown-fields: true
                              properties:
                                memory:
                                  anyOf:
                                    - type: integer
                                    - type: string
                                  x-kubernetes-int-or-string: true
                                  maxLength: 32
                            requests:
                              type: object
                              description: "What the scheduler reserves, for example\
                                \ cpu: 500m, memory: 2Gi."
                              x-kubernetes-preserve-unknown-fields: true
                              properties:
                                memory:
                                  anyOf:
                                    - type: integer
                                    - type: string
                                  x-kubernetes-int-or-string: true
                                  maxLength: 32
                          type: object
                        storage:
                          description: The volume of each node.
                          properties:
                            metadata:
                              description: "Labels and annotations for the volume\
                                \ claims alone. They win over those of the cluster's\
                                \ spec.metadata. A change reaches the existing claims,\
                                \ and restarts no node."
                              properties:
                                annotations:
                                  additionalProperties:
                                    type: string
                                  description: "Annotations, for example example.com/cost-center:\
                                    \ \"4711\"."
                                  type: object
                                  maxProperties: 50
                                  nullable: true
                                labels:
                                  additionalProperties:
                                    type: string
                                    maxLength: 63
                                  description: "Labels, for example team: search."
                                  type: object
                                  maxProperties: 50
                                  nullable: true
                              type: object
                              x-kubernetes-validations:
                                - fieldPath: .labels
                                  message: "metadata.labels: the operator sets app.kubernetes.io/name,\
                                    \ instance and managed-by, and all labels of shardwright.dev:\
                                    \ use another key"
                                  rule: "!has(self.labels) || self.labels.all(k, !k.startsWith('shardwright.dev/')\
                                    \ && !(k in ['app.kubernetes.io/name', 'app.kubernetes.io/instance',\
                                    \ 'app.kubernetes.io/managed-by']))"
                                - fieldPath: .annotations
                                  message: "metadata.annotations: the operator sets\
                                    \ all annotations of shardwright.dev: use another\
                                    \ key"
                                  rule: "!has(self.annotations) || self.annotations.all(k,\
                                    \ !k.startsWith('shardwright.dev/'))"
                                - fieldPath: .labels
                                  message: "metadata.labels: a value must contain\
                                    \ only letters, digits, -, _ and ., and begin\
                                    \ and end with a letter or digit"
                                  rule: "!has(self.labels) || self.labels.all(k, self.labels[k].matches('^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$'))"
                            replaceLostVolumeAfter:
                              description: "For volumes on the disk of one host. If\
                                \ the Kubernetes node has not existed for this time,\
                                \ for example 10m, and other nodes have all data,\
                                \ the operator deletes the volume claim, and the node\
                                \ starts with a new volume. Default: never. The operator\
                                \ needs an additional permission: deploy/lost-volumes."
                              maxLength: 16
                              type: string
                              x-kubernetes-validations:
                                - message: "storage.replaceLostVolumeAfter: use hours,\
                                    \ minutes and seconds, at least 10s, for example\
                                    \ 90s, 5m or 1h30m"
                                  rule: "self.matches('^([0-9]{1,4}h)?([0-9]{1,5}m)?([0-9]{1,6}s)?$')\
                                    \ && duration(self) >= duration('10s')"
                            size:
                              description: "Size of each node's volume, for example\
                                \ 100Gi. It can be increased. It can be reduced only\
                                \ to revert an increase that the volumes have not\
                                \ reached."
                              maxLength: 30
                              type: string
                              x-kubernetes-validations:
                                - message: "storage.size must be a positive quantity,\
                                    \ for example 100Gi"
                                  rule: isQuantity(self) && quantity(self).isGreaterThan(quantity('0'))
                            storageClassName:
                              description: "StorageClass of the volumes. Default:\
                                \ the default class of the Kubernetes cluster. An\
                                \ empty string means no class, for volumes that were\
                                \ created by hand. It cannot change afterwards; to\
                                \ move to another class, add a pool and remove this\
                                \ one."
                              maxLength: 253
                              type: string
                            volumeAttributesClassName:
                              description: "VolumeAttributesClass of the volumes,\
                                \ which sets for example IOPS and throughput. Default:\
                                \ none. A change modifies the existing volumes without\
                                \ a restart. If you remove the field, they keep their\
                                \ class. It needs Kubernetes 1.34, or the feature\
                                \ gate VolumeAttributesClass."
                              maxLength: 253
                              minLength: 1
                              type: string
                              x-kubernetes-validations:
                                - message: "storage.volumeAttributesClassName must\
                                    \ be the name of a VolumeAttributesClass: lower-case\
                                    \ letters, digits, - and ."
                                  rule: "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                          required:
                            - size
                          type: object
                          x-kubernetes-validations:
                            - fieldPath: .storageClassName
                              message: "storage.storageClassName cannot change: add\
                                \ a pool with the other class and remove this one.\
                                \ If the cluster has not formed yet, delete this resource\
                                \ and its volume claims, and apply it again"
                              rule: has(self.storageClassName) == has(oldSelf.storageClassName)
                                && (!has(self.storageClassName) || self.storageClassName
                                == oldSelf.storageClassName)
                      required:
                        - storage
                      type: object
                  required:
                    - schedule
                  type: object
                  x-kubernetes-validations:
                    - message: "drill: exactly one of scratchIndices and throwAwayCluster\
                        \ must be set: where the snapshot is restored"
                      rule: has(self.scratchIndices) != has(self.throwAwayCluster)
                retention:
                  description: "Which snapshots of this schedule are deleted. Default:\
                    \ none. The newest successful snapshot is never deleted, and no\
                    \ snapshot that a Restore still needs. Deleting the schedule deletes\
                    \ no snapshots; a new schedule with the same name continues with\
                    \ them."
                  properties:
                    maxAge:
                      description: "Successful snapshots that are older than this\
                        \ are deleted, for example 30d (h: hours, d: days, w: weeks).\
                        \ The newest three failed snapshots are kept, whatever their\
                        \ age. Default: no limit."
                      maxLength: 20
                      type: string
                      x-kubernetes-validations:
                        - message: "retention.maxAge must be a number with h, d or\
                            \ w, for example 30d"
                          rule: "self.matches('^[1-9][0-9]*[hdw]$')"
                    maxCount:
                      description: "How many successful snapshots are kept at most.\
                        \ The oldest are deleted first. Default: no limit."
                      maximum: 2147483647
                      minimum: 1
                      type: integer
                    minCount:
                      description: "How many successful snapshots are always kept,\
                        \ whatever their age. Default 1. With 0, the newest one is\
                        \ kept too."
                      maximum: 2147483647
                      minimum: 0
                      type: integer
                  type: object
                  x-kubernetes-validations:
                    - message: retention.minCount must not be above retention.maxCount
                      rule: '!has(self.minCount) || !has(self.maxCount) || self.minCount
                        <= self.maxCount'
                schedule:
                  description: "When snapshots are taken: a cron expression with five\
                    \ fields, for example 0 2 * * * (every night at 2:00), or a macro\
                    \ such as @daily. If a clock change skips a time, the run starts\
                    \ at the clock change; if it repeats a time, the run starts only\
                    \ the first time. After a change of schedule or timeZone, only\
                    \ later times count."
                  maxLength: 100
                  minLength: 6
                  type: string
                startingDeadlineSeconds:
                  description: "How many seconds late a run can start, for example\
                    \ because the operator was not running. After that, the run is\
                    \ missed. If several runs were missed, only the latest one starts.\
                    \ Default: until the next run is due."
                  minimum: 10
                  type: integer
                suspend:
                  description: "true: no new runs; retention and drills continue.\
                    \ When it is false again, the latest missed run starts if startingDeadlineSeconds\
                    \ allows it. Default false."
                  type: boolean
                template:
                  description: The Snapshot that each run creates.
                  properties:
                    annotations:
                      additionalProperties:
                        type: string
                      description: Annotations of the Snapshots.
                      maxProperties: 30
                      type: object
                      nullable: true
                    labels:
                      additionalProperties:
                        type: string
                      description: Additional labels of the Snapshots. The operator
                        also sets shardwright.dev/schedule to the name of the schedule.
                      maxProperties: 30
                      type: object
                      nullable: true
                    spec:
                      description: "The spec of the Snapshots. Without deletionPolicy,\
                        \ or with Delete, retention deletes each Snapshot resource\
                        \ and its snapshot in the repository; nothing else deletes\
                        \ snapshots from the repository. With Retain, retention deletes\
                        \ only the Snapshot resources."
                      properties:
                        deletionPolicy:
                          description: "Delete: deleting this resource or its namespace\
                            \ also deletes the snapshot from the repository, if the\
                            \ SnapshotRepository and its cluster still exist. Retain:\
                            \ the snapshot is always kept. Default: the snapshot is\
                            \ kept, and only the retention of the SnapshotSchedule\
                            \ that created it deletes it. Deleting a Snapshot that\
                            \ is still running cancels it, unless a SnapshotSchedule\
                            \ created it and this is not Delete."
                          enum:
                            - Delete
                            - Retain
                          type: string
                        featureStates:
                          description: "Features whose system indices are included,\
                            \ with the names that Elasticsearch uses: for example\
                            \ security has users and roles, and kibana has dashboards\
                            \ and rules. [none] includes none. Default: all with includeGlobalState,\
                            \ otherwise none."
                          items:
                            type: string
                            maxLength: 255
                          maxItems: 50
                          type: array
                        ignoreUnavailable:
                          description: "true: indices in the list that do not exist\
                            \ are ignored. Default false: the Snapshot fails."
                          type: boolean
                        includeGlobalState:
                          description: "true (default): the snapshot also contains\
                            \ cluster settings, templates, pipelines and policies,\
                            \ and the states of features."
                          type: boolean
                        indices:
                          description: "Indices and data streams: names, and patterns\
                            \ with * and a leading - to leave some out. Hidden ones\
                            \ are included by their name, or by a pattern that begins\
                            \ with a dot. System indices are never included by name\
                            \ or pattern, but by featureStates. The default, and the\
                            \ entry *, select all data of users, also hidden data,\
                            \ without the logs of Elasticsearch itself."
                          items:
                            type: string
                            maxLength: 255
                          maxItems: 1000
                          type: array
                        partial:
                          description: "true: if shards are not available, the snapshot\
                            \ is taken without them; Succeeded is then False with\
                            \ the reason Partial. Default false: the Snapshot fails."
                          type: boolean
                        repositoryRef:
                          description: The SnapshotRepository in which it is stored.
                            It must be Ready and not read-only.
                          properties:
                            name:
                              description: Name of a SnapshotRepository in this namespace.
                              maxLength: 253
                              minLength: 1
                              type: string
                              x-kubernetes-validations:
                                - message: "this is not a valid name of a Kubernetes\
                                    \ object: use only lower-case letters, digits,\
                                    \ - and ."
                                  rule: "self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')"
                          required:
                            - name
                          type: object
                        samples:
                          default: 0
                          description: "How many sample documents of each index are\
                            \ recorded by their hash, so that a Restore can compare\
                            \ their content. Default 0."
                          maximum: 1000
                          minimum: 0
                          type: integer
                      required:
                        - repositoryRef
                      type: object
                  required:
                    - spec
                  type: object
                timeZone:
                  default: Etc/UTC
                  description: "Time zone of the schedule and of the drill, for example\
                    \ Europe/Berlin. Default Etc/UTC."
                  maxLength: 64
                  minLength: 1
                  type: string
              required:
                - schedule
                - template
              type: object
            status:
              description: "Past runs, and the next ones. Set by the operator; do\
                \ not edit."
              properties:
                conditions:
                  description: "Ready: the schedule is valid and its repository is\
                    \ ready. Protected: the last run that has ended was successful,\
                    \ and its snapshot exists and is not in doubt. It is False once\
                    \ a suspended schedule has left out two runs."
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
                followed:
                  description: The times at which runs are due.
                  properties:
                    resumedAt:
                      description: When the cluster came back from a hibernation during
                        which a run was due (RFC 3339). One run is due at this time
                        in place of those.
                      type: string
                    schedule:
                      description: The cron expression.
                      type: string
                    since:
                      description: "Only later times count (RFC 3339): the creation\
                        \ of the resource, or when the operator saw a change of the\
                        \ schedule."
                      type: string
                    timeZone:
                      description: Its time zone.
                      type: string
                  type: object
                followedDrill:
                  description: The times at which drills are due. Absent without spec.drill.
                  properties:
                    resumedAt:
                      description: When the cluster came back from a hibernation during
                        which a run was due (RFC 3339). One run is due at this time
                        in place of those.
                      type: string
                    schedule:
                      description: The cron expression.
                      type: string
                    since:
                      description: "Only later times count (RFC 3339): the creation\
                        \ of the resource, or when the operator saw a change of the\
                        \ schedule."
                      type: string
                    timeZone:
                      description: Its time zone.
                      type: string
                  type: object
                inDoubt:
                  description: How many of them are in doubt. Absent if none is.
                  type: integer
                inheritedFrom:
                  description: UUID of the lost cluster whose snapshots of this schedule
                    have become its runs.
                  type: string
                kept:
                  description: How many successful snapshots of this schedule exist.
                  type: integer
                lastDrillScheduled:
                  description: Scheduled time of the last drill that has started or
                    was skipped (RFC 3339).
                  type: string
                lastFailedDrill:
                  description: The newest drill that failed or was skipped. A skipped
                    one replaces a failed one only after another drill has passed.
                  properties:
                    at:
                      description: "When it ended, or when it was due if it has not\
                        \ ended (RFC 3339)."
                      type: string
                    message:
                      description: "The result, or why it was skipped."
                      type: string
                    name:
                      description: Name of the Snapshot or Restore.
                      type: string
                  type: object
                lastFailure:
                  description: "The newest run that failed, or whose snapshot lacks\
                    \ shards."
                  properties:
                    at:
                      description: "When it ended, or when it was due if it has not\
                        \ ended (RFC 3339)."
                      type: string
                    message:
                      description: "The result, or why it was skipped."
                      type: string
                    name:
                      description: Name of the Snapshot or Restore.
                      type: string
                  type: object
                lastMissed:
                  description: "The newest run that was skipped, and why."
                  properties:
                    at:
                      description: "When it ended, or when it was due if it has not\
                        \ ended (RFC 3339)."
                      type: string
                    message:
                      description: "The result, or why it was skipped."
                      type: string
                    name:
                      description: Name of the Snapshot or Restore.
                      type: string
                  type: object
                lastProof:
                  description: The newest drill that found all documents.
                  properties:
                    at:
                      description: "When it ended, or when it was due if it has not\
                        \ ended (RFC 3339)."
                      type: string
                    message:
                      description: "The result, or why it was skipped."
                      type: string
                    name:
                      description: Name of the Snapshot or Restore.
                      type: string
                  type: object
                lastProvenRecovery:
                  description: "The newest drill that recovered a temporary cluster\
                    \ from the snapshot that spec.restoreFrom would take, and found\
                    \ all documents."
                  properties:
                    at:
                      description: When the temporary cluster began to serve clients
                        (RFC 3339).
                      type: string
                    duration:
                      description: "The time from the creation of that cluster until\
                        \ then, for example 91s."
                      type: string
                    leftOutFeatures:
                      description: The features of the snapshot that the test did
                        not restore.
                      items:
                        type: string
                      type: array
                    message:
                      description: "The result, with the indices and settings that\
                        \ were left out."
                      type: string
                    name:
                      description: Name of the Restore that made this test.
                      type: string
                    seconds:
                      description: The same time in seconds.
                      type: integer
                  type: object
                lastScheduled:
                  description: Scheduled time of the last run that has started or
                    was skipped (RFC 3339).
                  type: string
                lastSkippedDrill:
                  description: "The newest drill that was skipped, and why."
                  properties:
                    at:
                      description: "When it ended, or when it was due if it has not\
                        \ ended (RFC 3339)."
                      type: string
                    message:
                      description: "The result, or why it was skipped."
                      type: string
                    name:
                      description: Name of the Snapshot or Restore.
                      type: string
                  type: object
                lastSuccess:
                  description: The newest successful snapshot that exists.
                  properties:
                    at:
                      description: "When it ended, or when it was due if it has not\
                        \ ended (RFC 3339)."
                      type: string
                    message:
                      description: "The result, or why it was skipped."
                      type: string
                    name:
                      description: Name of the Snapshot or Restore.
                      type: string
                  type: object
                nextDrill:
                  description: When the next drill is due (RFC 3339).
                  type: string
                nextRun:
                  description: When the next run is due (RFC 3339). Absent while suspended.
                  type: string
                observedGeneration:
                  description: The metadata.generation to which this status belongs.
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
              type: object
              default:
                observedGeneration: -1
          type: object
          x-kubernetes-validations:
            - message: "metadata.name can have at most 40 characters: its snapshots\
                \ have the names <name>-<date>-<time>"
              rule: size(self.metadata.name) <= 40
            - message: "metadata.name must begin with a letter and contain only lower-case\
                \ letters, digits and -: the cluster of a drill is named after it"
              rule: "self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')"
          required:
            - spec
      served: true
      storage: true
      subresources:
        status: {}
