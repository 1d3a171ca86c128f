# Generated from src/main/java/dev/shardwright/api: do not edit, run make crds.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: clustercontents.shardwright.dev
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: "Delete=false,Prune=false"
    kustomize.toolkit.fluxcd.io/prune: disabled
    kapp.k14s.io/delete-strategy: orphan
    client.lifecycle.config.k8s.io/deletion: detach
spec:
  group: shardwright.dev
  names:
    kind: ClusterContent
    categories:
      - shardwright
    plural: clustercontents
    shortNames:
      - escontent
    singular: clustercontent
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - name: Cluster
          type: string
          jsonPath: .status.cluster
        - name: Ready
          type: string
          jsonPath: ".status.conditions[?(@.type=='Ready')].status"
        - name: Reason
          type: string
          jsonPath: ".status.conditions[?(@.type=='Ready')].reason"
        - name: Declared
          type: integer
          jsonPath: .status.declared
        - name: Applied
          type: integer
          jsonPath: .status.applied
        - name: Problem
          type: string
          jsonPath: ".status.problems[0].object"
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
      name: v1alpha1
      schema:
        openAPIV3Schema:
          description: "Settings, templates, pipelines, policies, roles and indices\
            \ inside a cluster. The operator applies them, and repairs changes by\
            \ others within five minutes. It never deletes, replaces or closes an\
            \ index."
          properties:
            spec:
              description: "What the cluster must contain: at most 500 objects, 500\
                \ settings and 1 MB. Bodies are those of the REST API of Elasticsearch,\
                \ and are passed on unchanged, except for the name of this resource\
                \ in _meta or metadata."
              properties:
                clusterRef:
                  description: The ElasticCluster that gets the content. Either this
                    or external.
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
                clusterSettings:
                  description: "Persistent cluster settings, flat or nested. A setting\
                    \ that you remove here is reset. Settings that the operator needs\
                    \ for drains, restarts and awareness are refused."
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
                  nullable: true
                componentTemplates:
                  description: "Component templates by name, each with the body of\
                    \ PUT _component_template/<name>."
                  type: object
                  additionalProperties:
                    type: object
                    x-kubernetes-map-type: atomic
                    x-kubernetes-preserve-unknown-fields: true
                  nullable: true
                copyJob:
                  description: The rate and the pods of the copies for copyFrom. A
                    change begins a running copy again.
                  properties:
                    maxBlockSeconds:
                      description: "The longest time in seconds for which a copy blocks\
                        \ writes to its old index. Default: 20. The application must\
                        \ repeat its writes for longer than this. A change does not\
                        \ begin a copy again."
                      maximum: 604800
                      minimum: 15
                      type: integer
                    maxBytesPerSec:
                      description: "How fast each copy reads its old index, for example\
                        \ 50mb or unlimited. Default: 20mb."
                      maxLength: 20
                      type: string
                      x-kubernetes-validations:
                        - message: "maxBytesPerSec must be a whole number with kb,\
                            \ mb or gb, for example 200mb, or unlimited"
                          rule: "self.matches('^(?i)([1-9][0-9]{0,5}[kmg]b|unlimited)$')"
                    podTemplate:
                      description: "Changes to the pod template of the Job, such as\
                        \ tolerations, resources and imagePullSecrets, merged as in\
                        \ an ElasticCluster. The name of the container is copy."
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                  type: object
                deletionPolicy:
                  description: "What happens with an object when it leaves the spec,\
                    \ and with objects and settings when this resource is deleted.\
                    \ Retain: they stay in the cluster. Delete: they are removed.\
                    \ Indices and their aliases always stay. Default Retain."
                  enum:
                    - Delete
                    - Retain
                  type: string
                dryRun:
                  description: "true: nothing is changed. status.changes lists what\
                    \ would change. Default false."
                  type: boolean
                existing:
                  description: "What happens with an object or setting that exists\
                    \ and was not created by this resource. Refuse: it is not changed,\
                    \ and the status names it. Adopt: this resource manages it from\
                    \ now on, unless another ClusterContent does. Default Refuse."
                  enum:
                    - Adopt
                    - Refuse
                  type: string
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
                indexTemplates:
                  description: "Index templates by name, each with the body of PUT\
                    \ _index_template/<name>."
                  type: object
                  additionalProperties:
                    type: object
                    x-kubernetes-map-type: atomic
                    x-kubernetes-preserve-unknown-fields: true
                  nullable: true
                indices:
                  description: "Indices by name, each with the body of PUT <name>:\
                    \ settings, mappings and aliases. An index is created once. Later\
                    \ the operator only adds fields and aliases, and sets dynamic\
                    \ settings. With copyFrom: <old index>, it gets the documents\
                    \ of that index, and then its aliases. The copy waits while the\
                    \ old index has an entry that this one lacks, unless the list\
                    \ drop has its path."
                  type: object
                  additionalProperties:
                    type: object
                    x-kubernetes-map-type: atomic
                    x-kubernetes-preserve-unknown-fields: true
                  nullable: true
                ingestPipelines:
                  description: "Ingest pipelines by name, each with the body of PUT\
                    \ _ingest/pipeline/<name>."
                  type: object
                  additionalProperties:
                    type: object
                    x-kubernetes-map-type: atomic
                    x-kubernetes-preserve-unknown-fields: true
                  nullable: true
                lifecyclePolicies:
                  description: "ILM policies by name, each with the body of PUT _ilm/policy/<name>,\
                    \ or with the content of its field policy. A delete phase does\
                    \ not check that a snapshot has the index."
                  type: object
                  additionalProperties:
                    type: object
                    x-kubernetes-map-type: atomic
                    x-kubernetes-preserve-unknown-fields: true
                  nullable: true
                roleMappings:
                  description: "Role mappings by name, each with the body of PUT _security/role_mapping/<name>."
                  type: object
                  additionalProperties:
                    type: object
                    x-kubernetes-map-type: atomic
                    x-kubernetes-preserve-unknown-fields: true
                  nullable: true
                roles:
                  description: "Roles by name, each with the body of PUT _security/role/<name>.\
                    \ Built-in roles, and those in spec.auth.roles of the ElasticCluster,\
                    \ are refused."
                  type: object
                  additionalProperties:
                    type: object
                    x-kubernetes-map-type: atomic
                    x-kubernetes-preserve-unknown-fields: true
                  nullable: true
                synonymSets:
                  description: "Synonym sets by name, each with the body of PUT _synonyms/<name>\
                    \ and at most 10,000 rules. They need Elasticsearch 8.10. If an\
                    \ index cannot load new rules, the earlier ones are put back."
                  type: object
                  additionalProperties:
                    type: object
                    x-kubernetes-map-type: atomic
                    x-kubernetes-preserve-unknown-fields: true
                  nullable: true
              type: object
              x-kubernetes-validations:
                - message: "exactly one of clusterRef and external must be set: the\
                    \ cluster that gets the content"
                  rule: has(self.clusterRef) != has(self.external)
                - message: "the cluster cannot change: create a new ClusterContent"
                  rule: has(self.clusterRef) == has(oldSelf.clusterRef) && (!has(self.clusterRef)
                    || self.clusterRef == oldSelf.clusterRef) && (!has(self.external)
                    || !has(oldSelf.external) || self.external.url == oldSelf.external.url)
                - message: "a ClusterContent can have at most 500 objects in componentTemplates,\
                    \ indexTemplates, ingestPipelines, lifecyclePolicies, synonymSets,\
                    \ roles, roleMappings and indices together: move some to another\
                    \ ClusterContent"
                  rule: "(has(self.componentTemplates) ? size(self.componentTemplates)\
                    \ : 0) + (has(self.indexTemplates) ? size(self.indexTemplates)\
                    \ : 0) + (has(self.ingestPipelines) ? size(self.ingestPipelines)\
                    \ : 0) + (has(self.lifecyclePolicies) ? size(self.lifecyclePolicies)\
                    \ : 0) + (has(self.synonymSets) ? size(self.synonymSets) : 0)\
                    \ + (has(self.roles) ? size(self.roles) : 0) + (has(self.roleMappings)\
                    \ ? size(self.roleMappings) : 0) + (has(self.indices) ? size(self.indices)\
                    \ : 0) <= 500"
            status:
              description: "What is applied, and what is not. Set by the operator;\
                \ do not edit."
              properties:
                applied:
                  description: "How many of them need no change, and have no problem."
                  type: integer
                changes:
                  description: "The first 50 changes that are not made yet, in their\
                    \ order. With dryRun, they would be made."
                  items:
                    properties:
                      action:
                        description: "Create, Update, Adopt or Delete. For a setting,\
                          \ Delete resets it."
                        type: string
                      object:
                        description: "The field of the spec and the name, for example\
                          \ indexTemplates/logs."
                        type: string
                    type: object
                  type: array
                cluster:
                  description: "The cluster: the name of an ElasticCluster, or the\
                    \ address of an external one."
                  type: string
                clusterUUID:
                  description: The UUID of the cluster to which settings and indices
                    refer.
                  type: string
                conditions:
                  description: "Ready: the cluster has everything in the spec. Reconciling:\
                    \ the operator works or waits. Stalled: you must do something."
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
                declared:
                  description: How many objects and settings the spec has.
                  type: integer
                indices:
                  description: The indices of the spec that this resource has created
                    or adopted. It does not create them again.
                  items:
                    type: string
                  type: array
                observedGeneration:
                  description: The metadata.generation to which this status belongs.
                  type: integer
                problems:
                  description: "The first 50 objects and settings that cannot be applied\
                    \ or removed, and why."
                  items:
                    properties:
                      edit:
                        description: "The entry of spec.indices that solves the problem\
                          \ with a new index, as YAML."
                        type: string
                      message:
                        description: "What is wrong, and what to do. If Elasticsearch\
                          \ has refused it, its reason."
                        type: string
                      object:
                        description: "The field of the spec and the name, for example\
                          \ indexTemplates/logs."
                        type: string
                      reason:
                        description: "The cause in one word, for machines."
                        type: string
                    type: object
                  type: array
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
                settings:
                  description: The cluster settings that this resource manages. It
                    resets those that leave the spec.
                  items:
                    type: string
                  type: array
                warnings:
                  description: "The first 50 things that you should know, and that\
                    \ do not prevent Ready."
                  items:
                    properties:
                      edit:
                        description: "The entry of spec.indices that solves the problem\
                          \ with a new index, as YAML."
                        type: string
                      message:
                        description: "What is wrong, and what to do. If Elasticsearch\
                          \ has refused it, its reason."
                        type: string
                      object:
                        description: "The field of the spec and the name, for example\
                          \ indexTemplates/logs."
                        type: string
                      reason:
                        description: "The cause in one word, for machines."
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
