# Generated from src/main/java/dev/shardwright/api: do not edit, run make crds.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: indexlifecycles.shardwright.dev
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: "Delete=false,Prune=false"
    kustomize.toolkit.fluxcd.io/prune: disabled
    kapp.k14s.io/delete-strategy: orphan
    client.lifecycle.config.k8s.io/deletion: detach
spec:
  group: shardwright.dev
  names:
    kind: IndexLifecycle
    categories:
      - shardwright
    plural: indexlifecycles
    shortNames:
      - eslife
    singular: indexlifecycle
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - name: Cluster
          type: string
          jsonPath: .status.cluster
        - name: Dry run
          type: boolean
          jsonPath: .spec.dryRun
        - name: Ready
          type: string
          jsonPath: ".status.conditions[?(@.type=='Ready')].status"
        - name: Reason
          type: string
          jsonPath: ".status.conditions[?(@.type=='Ready')].reason"
        - name: Next
          type: string
          jsonPath: ".status.next[0].action"
        - name: At
          type: string
          jsonPath: ".status.next[0].at"
        - name: Deleted
          type: integer
          jsonPath: .status.deletions
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
      name: v1alpha1
      schema:
        openAPIV3Schema:
          description: "Optimizes, closes and deletes the old indices of a cluster,\
            \ one at a time. An index is deleted only if a snapshot has all of its\
            \ documents, unless allowDeletionWithoutSnapshot is true."
          properties:
            spec:
              description: "Which indices, and what happens to them at which age."
              properties:
                age:
                  description: "From when the age of an index counts. Default: from\
                    \ the date in its name."
                  properties:
                    field:
                      description: "With from: LastWrite: the field with the date\
                        \ of a document. Default @timestamp."
                      maxLength: 255
                      minLength: 1
                      type: string
                    from:
                      default: Name
                      description: "Name (default): from the end of the day, month\
                        \ or other period in the name of the index. Creation: from\
                        \ its creation. LastWrite: from the newest date in age.field,\
                        \ or from its creation if that is later. In all cases, the\
                        \ age of an index that was rolled over never counts from before\
                        \ the rollover."
                      enum:
                        - Creation
                        - LastWrite
                        - Name
                      type: string
                    pattern:
                      description: "With from: Name: the date in the names, from yyyy,\
                        \ MM, dd, HH, or xxxx and ww for weeks. Other letters must\
                        \ be in single quotes. Times are in UTC. An index without\
                        \ such a date is never changed. Default yyyy.MM.dd."
                      maxLength: 40
                      minLength: 2
                      type: string
                  type: object
                  x-kubernetes-validations:
                    - message: age.pattern has an effect only with age.from Name
                      rule: '!has(self.pattern) || !has(self.from) || self.from ==
                        ''Name'''
                    - message: age.field has an effect only with age.from LastWrite
                      rule: '!has(self.field) || (has(self.from) && self.from == ''LastWrite'')'
                allowDeletionWithoutSnapshot:
                  description: "true: indices are deleted although no snapshot has\
                    \ their documents. They are then lost. Default false."
                  type: boolean
                clusterRef:
                  description: The ElasticCluster with the indices. Either this or
                    external.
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
                dryRun:
                  description: "true: nothing is changed. status.next lists what would\
                    \ happen, and when. Default false."
                  type: boolean
                external:
                  description: A cluster that the operator does not run. Either this
                    or clusterRef.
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
                      description: "Secret with username and password, or with apiKey\
                        \ (the encoded form). For an Amazon domain: with accessKeyId,\
                        \ secretAccessKey and region, and if needed sessionToken,\
                        \ roleArn (a role to assume) and service (es or aoss); all\
                        \ requests are signed with them. Its key url lists the addresses\
                        \ to which the credentials may be sent, one per line; scheme,\
                        \ host and port of external.url must be among them. Its key\
                        \ ca.crt contains the certificate authorities to trust (default:\
                        \ the public ones). Secrets that the operator created are\
                        \ refused. Default: no credentials."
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
                            \ without user name and query; put the user name and password\
                            \ into the Secret that credentialsSecretName names"
                          rule: "isURL(self) && url(self).getScheme() in ['http',\
                            \ 'https'] && url(self).getQuery().size() == 0 && !self.contains('@')"
                  required:
                    - url
                  type: object
                indices:
                  description: "Names of indices and data streams, patterns with *,\
                    \ and exclusions with a leading -, for example [\"app-*\", \"\
                    -app-audit-*\"]. Hidden and system indices are never changed."
                  items:
                    type: string
                    maxLength: 255
                  maxItems: 100
                  minItems: 1
                  type: array
                  x-kubernetes-validations:
                    - message: indices must be names or patterns such as app-*. Names
                        that begin with a dot belong to Elasticsearch and are never
                        changed; name the data stream instead of its indices
                      rule: "self.all(name, size(name) > 0 && !name.startsWith('.')\
                        \ && !name.startsWith('_'))"
                paused:
                  description: "true: the operator does nothing for this resource.\
                    \ Default false."
                  type: boolean
                quietHours:
                  description: "The hours in which the operator changes indices. Default:\
                    \ always."
                  properties:
                    end:
                      description: "End of the quiet hours, for example \"05:00\"\
                        . A running merge continues until it has finished."
                      maxLength: 5
                      type: string
                      x-kubernetes-validations:
                        - message: end must be a time such as "22:00"
                          rule: "self.matches('^([01][0-9]|2[0-3]):[0-5][0-9]$')"
                    start:
                      description: "Start of the quiet hours, for example \"22:00\"\
                        ."
                      maxLength: 5
                      type: string
                      x-kubernetes-validations:
                        - message: start must be a time such as "22:00"
                          rule: "self.matches('^([01][0-9]|2[0-3]):[0-5][0-9]$')"
                    timeZone:
                      default: Etc/UTC
                      description: "Time zone of start and end, for example Europe/Berlin.\
                        \ Default Etc/UTC."
                      maxLength: 64
                      minLength: 1
                      type: string
                  required:
                    - end
                    - start
                  type: object
                  x-kubernetes-validations:
                    - message: quietHours.start and end must be different
                      rule: self.start != self.end
                requireSnapshot:
                  description: "An index is deleted only if the newest successful\
                    \ snapshot of this schedule has exactly its documents. A closed\
                    \ index is opened for this, so that the next snapshot can count\
                    \ its documents."
                  properties:
                    proof:
                      description: "Whether each index is first restored from the\
                        \ snapshot under another name, and its documents are counted.\
                        \ This needs disk space for one copy of its primary shards.\
                        \ Not set: yes, if each node that can get the copy has room\
                        \ for it. true: without room, the index is kept. false: never."
                      type: boolean
                    scheduleName:
                      description: Name of a SnapshotSchedule in this namespace that
                        takes snapshots of the same cluster. Its retention decides
                        how long the documents of deleted indices can be restored.
                      maxLength: 253
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                        - message: "this is not a valid name of a Kubernetes object:\
                            \ use only lower-case letters, digits, - and ."
                          rule: "self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')"
                  required:
                    - scheduleName
                  type: object
                rules:
                  description: What happens at which age.
                  properties:
                    closeAfter:
                      description: "At this age, an index is closed. It then needs\
                        \ only disk space, and cannot be searched until you open it.\
                        \ An index of a data stream or an alias stays open, because\
                        \ all searches by that name would fail."
                      maxLength: 10
                      type: string
                      x-kubernetes-validations:
                        - message: "closeAfter must be a number with h, d, w, mo or\
                            \ y, for example 365d"
                          rule: "self.matches('^[1-9][0-9]{0,5}(h|d|w|mo|y)$')"
                    deleteAfter:
                      description: "At this age, an index is deleted."
                      maxLength: 10
                      type: string
                      x-kubernetes-validations:
                        - message: "deleteAfter must be a number with h, d, w, mo\
                            \ or y, for example 365d"
                          rule: "self.matches('^[1-9][0-9]{0,5}(h|d|w|mo|y)$')"
                    optimizeAfter:
                      description: "At this age, an index is blocked for writes, and\
                        \ each of its shards is merged to one segment. It then needs\
                        \ less memory, and searches are faster. For example 1d (h:\
                        \ hours, d: days, w: weeks, mo: months, y: years)."
                      maxLength: 10
                      type: string
                      x-kubernetes-validations:
                        - message: "optimizeAfter must be a number with h, d, w, mo\
                            \ or y, for example 365d"
                          rule: "self.matches('^[1-9][0-9]{0,5}(h|d|w|mo|y)$')"
                  type: object
                  x-kubernetes-validations:
                    - message: "rules needs at least one of optimizeAfter, closeAfter\
                        \ and deleteAfter"
                      rule: has(self.optimizeAfter) || has(self.closeAfter) || has(self.deleteAfter)
              required:
                - indices
                - rules
              type: object
              x-kubernetes-validations:
                - message: "exactly one of clusterRef and external must be set: the\
                    \ cluster with the indices"
                  rule: has(self.clusterRef) != has(self.external)
                - message: "the cluster cannot change: create a new IndexLifecycle"
                  rule: has(self.clusterRef) == has(oldSelf.clusterRef) && (!has(self.clusterRef)
                    || self.clusterRef == oldSelf.clusterRef) && (!has(self.external)
                    || !has(oldSelf.external) || self.external.url == oldSelf.external.url)
                - message: "rules.deleteAfter needs requireSnapshot, so that only\
                    \ indices in a snapshot are deleted. To delete indices that are\
                    \ in no snapshot, set allowDeletionWithoutSnapshot: true instead"
                  rule: '!has(self.rules.deleteAfter) || has(self.requireSnapshot)
                    != (has(self.allowDeletionWithoutSnapshot) && self.allowDeletionWithoutSnapshot)'
                - message: "rules.closeAfter and rules.deleteAfter cannot be used\
                    \ together with age.from LastWrite, because the documents of a\
                    \ closed index cannot be read"
                  rule: '!has(self.age) || !has(self.age.from) || self.age.from !=
                    ''LastWrite'' || !has(self.rules.closeAfter) || !has(self.rules.deleteAfter)'
            status:
              description: "What was done, and what comes next. Set by the operator;\
                \ do not edit."
              properties:
                cluster:
                  description: "The cluster: the name of an ElasticCluster, or the\
                    \ address of an external one."
                  type: string
                conditions:
                  description: "Ready: the rules can be applied to all indices that\
                    \ match."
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
                current:
                  description: The change that is in progress.
                  properties:
                    action:
                      description: "Optimize, Close, Open, Compare (with the snapshot)\
                        \ or Delete."
                      type: string
                    documents:
                      description: "For Delete: the number of documents. Absent if\
                        \ they were not counted."
                      type: integer
                    index:
                      description: Name of the index.
                      type: string
                    readBack:
                      description: "For Delete: whether a test restore has read it.\
                        \ Absent if none was tried."
                      type: boolean
                    snapshot:
                      description: "For Delete: the Snapshot that has these documents."
                      type: string
                    startedAt:
                      description: When it started (RFC 3339).
                      type: string
                    unansweredAt:
                      description: "For Optimize: when the request for the merge was\
                        \ sent, or ended without an answer (RFC 3339). Absent after\
                        \ an answer."
                      type: string
                    uuid:
                      description: UUID of the index.
                      type: string
                  type: object
                deleted:
                  description: "The last 100 indices that this resource has deleted,\
                    \ the newest first."
                  items:
                    properties:
                      at:
                        description: When it was deleted (RFC 3339).
                        type: string
                      documents:
                        description: The number of its documents. Absent if they were
                          not counted.
                        type: integer
                      index:
                        description: Name of the index.
                        type: string
                      readBack:
                        description: "true: a test restore has read it from that Snapshot.\
                          \ false: it was not read, because at least one node lacked\
                          \ room for the copy, or the shard limit was reached. Absent\
                          \ if no test restore was tried."
                        type: boolean
                      snapshot:
                        description: The Snapshot that has these documents. Absent
                          if none was required.
                        type: string
                    type: object
                  type: array
                deletions:
                  description: How many indices this resource has deleted.
                  type: integer
                estimatesRollovers:
                  description: "true if an index of a data stream without a recorded\
                    \ rollover ages from the creation of the next one. Absent while\
                    \ such indices stay kept, because an earlier release of the operator\
                    \ kept them."
                  type: boolean
                kept:
                  description: "The first 50 indices that are not changed although\
                    \ they match, and why."
                  items:
                    properties:
                      index:
                        description: Name of the index.
                        type: string
                      message:
                        description: "Why it is not changed, and what to do."
                        type: string
                      reason:
                        description: "The cause in one word, for machines."
                        type: string
                    type: object
                  type: array
                next:
                  description: "The next 50 changes, the earliest first. With dryRun,\
                    \ they would happen at these times."
                  items:
                    properties:
                      action:
                        description: "Optimize, Close, Open or Delete."
                        type: string
                      at:
                        description: "When the index reaches the age (RFC 3339). If\
                          \ this is in the past, the change comes as soon as possible."
                        type: string
                      index:
                        description: Name of the index.
                        type: string
                    type: object
                  type: array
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
          required:
            - spec
      served: true
      storage: true
      subresources:
        status: {}
