# Generated from src/main/java/dev/shardwright/api: do not edit, run make crds.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: migrations.shardwright.dev
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: "Delete=false,Prune=false"
    kustomize.toolkit.fluxcd.io/prune: disabled
    kapp.k14s.io/delete-strategy: orphan
    client.lifecycle.config.k8s.io/deletion: detach
spec:
  group: shardwright.dev
  names:
    kind: Migration
    categories:
      - shardwright
    plural: migrations
    shortNames:
      - esmig
    singular: migration
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - name: Source
          type: string
          jsonPath: .status.source
        - name: Target
          type: string
          jsonPath: .status.target
        - name: Phase
          type: string
          jsonPath: .status.phase
        - name: Succeeded
          type: string
          jsonPath: ".status.conditions[?(@.type=='Succeeded')].status"
        - name: Documents
          type: integer
          jsonPath: .status.documents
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
          description: "Copies documents from one cluster to another by snapshots\
            \ or one by one, compares them, and can switch the application to the\
            \ target."
          properties:
            spec:
              description: "The source, the target, and how the documents get from\
                \ one to the other."
              properties:
                cutover:
                  description: "How the application is switched to the target. Default:\
                    \ it is not switched, and the Migration ends after the first copy.\
                    \ To decide later, set cutover.move: Wait."
                  properties:
                    aliases:
                      description: "Aliases to create on the target when the application\
                        \ is switched, for indices that were renamed."
                      items:
                        properties:
                          alias:
                            description: "The alias, for example the name of the index\
                              \ on the source."
                            maxLength: 255
                            minLength: 1
                            type: string
                          index:
                            description: The index on the target.
                            maxLength: 255
                            minLength: 1
                            type: string
                        required:
                          - alias
                          - index
                        type: object
                        x-kubernetes-validations:
                          - message: "alias and index are the same: remove this entry,\
                              \ clients can already use the name of the index"
                            rule: self.alias != self.index
                      maxItems: 100
                      type: array
                    maxBlockSeconds:
                      description: "The longest time in seconds that writes to the\
                        \ source may be blocked before the switch. Default 600. Writes\
                        \ are blocked only when the last round of copying took less\
                        \ time than this. If the switch is not made in time, the source\
                        \ accepts writes again, and the Migration waits until you\
                        \ change this value or set move to RollBack."
                      maximum: 604800
                      minimum: 10
                      type: integer
                    move:
                      default: Wait
                      description: "Wait (default): the first copy is made and compared;\
                        \ the source still accepts writes. Proceed: changes since\
                        \ then are copied in further rounds while the source accepts\
                        \ writes; then writes are blocked, the last changes are copied\
                        \ and compared, and the application is switched to the target.\
                        \ RollBack: the application is switched back and the source\
                        \ accepts writes again; documents that were written to the\
                        \ target in the meantime stay there and are not copied back.\
                        \ If the last changes cannot be copied and compared, the operator\
                        \ rolls back automatically."
                      enum:
                        - Proceed
                        - RollBack
                        - Wait
                      type: string
                    service:
                      description: "The Service that the application uses, which is\
                        \ switched to the target. Default: none."
                      properties:
                        name:
                          description: "A Service of type ExternalName in this namespace.\
                            \ The operator creates it, or takes over that of an earlier\
                            \ Migration. It points to the source, and after the switch\
                            \ to the target. Both must have the same scheme and port."
                          maxLength: 63
                          minLength: 1
                          type: string
                          x-kubernetes-validations:
                            - message: "service.name must be the name of a Service:\
                                \ lower-case letters, digits and -, a letter first"
                              rule: "self.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')"
                      required:
                        - name
                      type: object
                  type: object
                  x-kubernetes-validations:
                    - fieldPath: .move
                      message: "move cannot be set back to Wait after the cutover\
                        \ has started: set it to RollBack to undo the cutover"
                      rule: oldSelf.move == 'Wait' || self.move != 'Wait'
                    - fieldPath: .move
                      message: "move cannot change after RollBack: create a new Migration"
                      rule: oldSelf.move != 'RollBack' || self.move == 'RollBack'
                definitions:
                  description: "Exceptions to the pipelines, templates and policies\
                    \ that are copied. Default: those that the indices need are copied\
                    \ if the target lacks them, and the Migration waits while one\
                    \ differs there or cannot be copied. Can be changed at any time."
                  properties:
                    include:
                      description: "Further definitions that the application needs\
                        \ although no index names them, as kind/name, for example\
                        \ Pipeline/uploads or StoredScript/search. The kinds are Pipeline,\
                        \ IndexTemplate, ComponentTemplate, LegacyTemplate, LifecyclePolicy,\
                        \ SynonymSet, InferenceEndpoint, TrainedModel, StoredScript,\
                        \ EnrichPolicy, SearchPipeline and IsmPolicy. Default: none."
                      items:
                        type: string
                        maxLength: 255
                      maxItems: 200
                      type: array
                    skip:
                      description: "Definitions that are not copied and not compared,\
                        \ as kind/name with * for any characters, for example Pipeline/geo\
                        \ or IsmPolicy/*. The application then gets what the target\
                        \ has under this name, or nothing. A skipped template of the\
                        \ target that makes data streams refuses ordinary writes to\
                        \ the next index. Default: none."
                      items:
                        type: string
                        maxLength: 255
                      maxItems: 200
                      type: array
                  type: object
                dryRun:
                  description: "true: only checks both clusters, and changes nothing.\
                    \ Remove it to start."
                  type: boolean
                ignoreIndexSettings:
                  description: "Index settings that are left out of the copied indices\
                    \ and templates, with * for any characters, for example index.routing.allocation.require.box.\
                    \ A change applies to the next round. Always left out: allocation\
                    \ filters with IDs of nodes, and for an Elasticsearch target index.opendistro.*\
                    \ and index.plugins.*."
                  items:
                    type: string
                    maxLength: 255
                  maxItems: 40
                  type: array
                indexSettings:
                  description: "Index settings during the restore. Afterwards the\
                    \ values from the snapshot are set again. Default: number_of_replicas:\
                    \ 0 and refresh_interval: -1. With method Documents, they apply\
                    \ to the first copy, and the values of the source follow. {} changes\
                    \ no setting."
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
                indices:
                  description: "Indices and data streams: names, and patterns with\
                    \ * and a leading - to leave some out. Default: all that are not\
                    \ hidden. With snapshots and a cutover, only indices: a data stream\
                    \ cannot be updated by a second restore."
                  items:
                    type: string
                    maxLength: 255
                  maxItems: 1000
                  type: array
                maxBytesPerSec:
                  description: "How fast each node copies shards during the restore,\
                    \ for example 200mb, or unlimited. It is the transient setting\
                    \ indices.recovery.max_bytes_per_sec, unless the cluster has that\
                    \ already. Default: unlimited for an ElasticCluster without other\
                    \ data and without a limit of yours, otherwise unchanged. With\
                    \ method Documents: how fast all pods together read from the source.\
                    \ Default: 20mb."
                  maxLength: 20
                  type: string
                  x-kubernetes-validations:
                    - message: "maxBytesPerSec must be a whole number with kb, mb\
                        \ or gb, for example 200mb, or unlimited"
                      rule: "self.matches('^(?i)([1-9][0-9]{0,5}[kmg]b|unlimited)$')"
                method:
                  description: "Snapshots (default): copies files through the repository.\
                    \ Documents: a Job reads each document and writes it to the target.\
                    \ This needs no repository, and also works for OpenSearch and\
                    \ for Elasticsearch since 5.5."
                  enum:
                    - Documents
                    - Snapshots
                  type: string
                newIndex:
                  description: "Set by the operator for copyFrom in a ClusterContent:\
                    \ the index that takes the place of the one in indices, in the\
                    \ same cluster."
                  properties:
                    content:
                      description: The ClusterContent that declares the index.
                      maxLength: 253
                      minLength: 1
                      type: string
                    definition:
                      description: "Its settings, mappings and aliases, and the list\
                        \ drop, as JSON."
                      maxLength: 2000000
                      minLength: 2
                      type: string
                    name:
                      description: The name of the index.
                      maxLength: 255
                      minLength: 1
                      type: string
                  required:
                    - content
                    - definition
                    - name
                  type: object
                podTemplate:
                  description: "With method Documents: changes to the pod template\
                    \ of the Job, such as tolerations, resources and imagePullSecrets,\
                    \ merged as in an ElasticCluster. The name of the container is\
                    \ copy. A change replaces the pods, and they continue the copy."
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
                pods:
                  description: "With method Documents: how many pods share the work.\
                    \ Default: 1."
                  maximum: 32
                  minimum: 1
                  type: integer
                rename:
                  description: "Other names on the target. Default: the same names."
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
                repository:
                  description: The storage that both clusters can use. Not used by
                    method Documents.
                  properties:
                    fs:
                      description: A file system that all nodes of both clusters share.
                      properties:
                        location:
                          description: "Directory on a volume that is mounted on every\
                            \ master and data node, below one of the paths in path.repo.\
                            \ For an ElasticCluster, mount the volume with podTemplate\
                            \ and set path.repo in config."
                          maxLength: 500
                          minLength: 1
                          type: string
                      required:
                        - location
                      type: object
                    name:
                      description: "Name of the repository in both clusters. Default:\
                        \ the name of this resource."
                      maxLength: 200
                      minLength: 1
                      type: string
                    s3:
                      description: A bucket of Amazon S3 or of an S3-compatible service.
                      properties:
                        basePath:
                          description: "Path in the bucket. Two clusters must not\
                            \ write to the same path. Default: the root of the bucket."
                          maxLength: 500
                          type: string
                          x-kubernetes-validations:
                            - message: s3.basePath must not begin or end with /
                              rule: '!self.startsWith(''/'') && !self.endsWith(''/'')'
                        bucket:
                          description: Name of the bucket. It must exist.
                          maxLength: 255
                          minLength: 3
                          type: string
                          x-kubernetes-validations:
                            - message: "s3.bucket must be only the name of the bucket,\
                                \ without s3:// and path: put the path into basePath"
                              rule: "self.matches('^[a-zA-Z0-9][-a-zA-Z0-9._]*[a-zA-Z0-9]$')"
                        caSecretName:
                          description: "Secret with ca.crt: the certificate authorities\
                            \ of the endpoint, in PEM format. The nodes of an ElasticCluster\
                            \ trust them in addition to the public ones, and restart\
                            \ when they change. For an external cluster, its administrator\
                            \ must add them."
                          maxLength: 253
                          minLength: 1
                          type: string
                          x-kubernetes-validations:
                            - message: "this is not a valid name of a Kubernetes object:\
                                \ use only lower-case letters, digits, - and ."
                              rule: "self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')"
                        client:
                          description: "Name of the S3 client in the keystore (s3.client.<name>.access_key).\
                            \ Default: on an ElasticCluster with Static credentials\
                            \ the name of this resource, otherwise \"default\"."
                          maxLength: 100
                          minLength: 1
                          type: string
                          x-kubernetes-validations:
                            - message: "s3.client must contain only lower-case letters,\
                                \ digits, - and _"
                              rule: "self.matches('^[a-z0-9]([-_a-z0-9]*[a-z0-9])?$')"
                        credentials:
                          description: "The credentials that the nodes use for S3.\
                            \ Default: type InstanceRole."
                          properties:
                            roleArn:
                              description: "IAM role. With WebIdentity: the role of\
                                \ the pods, which is the same for all repositories\
                                \ of an ElasticCluster; default: the role in the annotation\
                                \ eks.amazonaws.com/role-arn of their service account.\
                                \ For an Amazon service: the role that the service\
                                \ uses for S3 (setting role_arn)."
                              maxLength: 500
                              minLength: 1
                              type: string
                            secretName:
                              description: "Secret with access_key and secret_key,\
                                \ and session_token if there is one. For an ElasticCluster,\
                                \ the operator adds them to the keystore of every\
                                \ node. For an external cluster, its administrator\
                                \ must add them, with the client name in s3.client."
                              maxLength: 253
                              minLength: 1
                              type: string
                            type:
                              default: InstanceRole
                              description: "Static: access keys from a Secret. WebIdentity:\
                                \ the token of the service account, exchanged for\
                                \ the role in roleArn (IRSA); from Elasticsearch 8.0.\
                                \ PodIdentity: the role that EKS Pod Identity associates\
                                \ with the service account; from 9.6. InstanceRole\
                                \ (default): the role of the host or of the managed\
                                \ service."
                              enum:
                                - InstanceRole
                                - PodIdentity
                                - Static
                                - WebIdentity
                              type: string
                          type: object
                          x-kubernetes-validations:
                            - fieldPath: .secretName
                              message: "credentials.secretName must be set with type\
                                \ Static: a Secret with access_key and secret_key"
                              rule: self.type != 'Static' || has(self.secretName)
                            - fieldPath: .secretName
                              message: "credentials.secretName has no effect without\
                                \ type Static: remove it"
                              rule: self.type == 'Static' || !has(self.secretName)
                            - fieldPath: .roleArn
                              message: "credentials.roleArn has no effect with type\
                                \ Static: remove it"
                              rule: self.type != 'Static' || !has(self.roleArn)
                            - fieldPath: .roleArn
                              message: "credentials.roleArn has no effect with type\
                                \ PodIdentity, whose association names the role: remove\
                                \ it"
                              rule: self.type != 'PodIdentity' || !has(self.roleArn)
                        endpoint:
                          description: "Address of the service, for example https://minio.example.org:9000.\
                            \ Default: Amazon S3."
                          maxLength: 1000
                          minLength: 1
                          type: string
                        pathStyleAccess:
                          description: "true: uses http://host/bucket instead of http://bucket.host.\
                            \ Most services other than Amazon S3 need this. Default\
                            \ false."
                          type: boolean
                        region:
                          description: "Region of the bucket, for example eu-central-1.\
                            \ Always set it with WebIdentity and PodIdentity: it is\
                            \ also the region of the pods, so a change restarts them."
                          maxLength: 100
                          minLength: 1
                          type: string
                      required:
                        - bucket
                      type: object
                    settings:
                      additionalProperties:
                        type: string
                        maxLength: 255
                      description: "Additional settings of the repository on both\
                        \ clusters, with the names that Elasticsearch uses, for example\
                        \ max_snapshot_bytes_per_sec: 80mb, which limits the load\
                        \ on the source."
                      maxProperties: 30
                      type: object
                  type: object
                  x-kubernetes-validations:
                    - message: "exactly one of s3 and fs must be set: the storage\
                        \ that both clusters can use"
                      rule: has(self.s3) != has(self.fs)
                source:
                  description: The cluster from which the documents are copied.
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
                    fsLocation:
                      description: "Directory of an fs repository on this cluster,\
                        \ if it differs from repository.fs.location."
                      maxLength: 500
                      minLength: 1
                      type: string
                    s3Client:
                      description: "Name of the S3 client in the keystore of this\
                        \ cluster, if it differs from repository.s3.client."
                      maxLength: 100
                      minLength: 1
                      type: string
                    s3Credentials:
                      description: "The credentials that the nodes of this cluster\
                        \ use for S3, if they differ from repository.s3.credentials."
                      properties:
                        roleArn:
                          description: "IAM role. With WebIdentity: the role of the\
                            \ pods, which is the same for all repositories of an ElasticCluster;\
                            \ default: the role in the annotation eks.amazonaws.com/role-arn\
                            \ of their service account. For an Amazon service: the\
                            \ role that the service uses for S3 (setting role_arn)."
                          maxLength: 500
                          minLength: 1
                          type: string
                        secretName:
                          description: "Secret with access_key and secret_key, and\
                            \ session_token if there is one. For an ElasticCluster,\
                            \ the operator adds them to the keystore of every node.\
                            \ For an external cluster, its administrator must add\
                            \ them, with the client name in s3.client."
                          maxLength: 253
                          minLength: 1
                          type: string
                        type:
                          default: InstanceRole
                          description: "Static: access keys from a Secret. WebIdentity:\
                            \ the token of the service account, exchanged for the\
                            \ role in roleArn (IRSA); from Elasticsearch 8.0. PodIdentity:\
                            \ the role that EKS Pod Identity associates with the service\
                            \ account; from 9.6. InstanceRole (default): the role\
                            \ of the host or of the managed service."
                          enum:
                            - InstanceRole
                            - PodIdentity
                            - Static
                            - WebIdentity
                          type: string
                      type: object
                      x-kubernetes-validations:
                        - fieldPath: .secretName
                          message: "credentials.secretName must be set with type Static:\
                            \ a Secret with access_key and secret_key"
                          rule: self.type != 'Static' || has(self.secretName)
                        - fieldPath: .secretName
                          message: "credentials.secretName has no effect without type\
                            \ Static: remove it"
                          rule: self.type == 'Static' || !has(self.secretName)
                        - fieldPath: .roleArn
                          message: "credentials.roleArn has no effect with type Static:\
                            \ remove it"
                          rule: self.type != 'Static' || !has(self.roleArn)
                        - fieldPath: .roleArn
                          message: "credentials.roleArn has no effect with type PodIdentity,\
                            \ whose association names the role: remove it"
                          rule: self.type != 'PodIdentity' || !has(self.roleArn)
                  type: object
                  x-kubernetes-validations:
                    - message: exactly one of clusterRef and external must be set
                      rule: has(self.clusterRef) != has(self.external)
                target:
                  description: The cluster to which the documents are copied. The
                    repository is registered read-only there.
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
                    fsLocation:
                      description: "Directory of an fs repository on this cluster,\
                        \ if it differs from repository.fs.location."
                      maxLength: 500
                      minLength: 1
                      type: string
                    s3Client:
                      description: "Name of the S3 client in the keystore of this\
                        \ cluster, if it differs from repository.s3.client."
                      maxLength: 100
                      minLength: 1
                      type: string
                    s3Credentials:
                      description: "The credentials that the nodes of this cluster\
                        \ use for S3, if they differ from repository.s3.credentials."
                      properties:
                        roleArn:
                          description: "IAM role. With WebIdentity: the role of the\
                            \ pods, which is the same for all repositories of an ElasticCluster;\
                            \ default: the role in the annotation eks.amazonaws.com/role-arn\
                            \ of their service account. For an Amazon service: the\
                            \ role that the service uses for S3 (setting role_arn)."
                          maxLength: 500
                          minLength: 1
                          type: string
                        secretName:
                          description: "Secret with access_key and secret_key, and\
                            \ session_token if there is one. For an ElasticCluster,\
                            \ the operator adds them to the keystore of every node.\
                            \ For an external cluster, its administrator must add\
                            \ them, with the client name in s3.client."
                          maxLength: 253
                          minLength: 1
                          type: string
                        type:
                          default: InstanceRole
                          description: "Static: access keys from a Secret. WebIdentity:\
                            \ the token of the service account, exchanged for the\
                            \ role in roleArn (IRSA); from Elasticsearch 8.0. PodIdentity:\
                            \ the role that EKS Pod Identity associates with the service\
                            \ account; from 9.6. InstanceRole (default): the role\
                            \ of the host or of the managed service."
                          enum:
                            - InstanceRole
                            - PodIdentity
                            - Static
                            - WebIdentity
                          type: string
                      type: object
                      x-kubernetes-validations:
                        - fieldPath: .secretName
                          message: "credentials.secretName must be set with type Static:\
                            \ a Secret with access_key and secret_key"
                          rule: self.type != 'Static' || has(self.secretName)
                        - fieldPath: .secretName
                          message: "credentials.secretName has no effect without type\
                            \ Static: remove it"
                          rule: self.type == 'Static' || !has(self.secretName)
                        - fieldPath: .roleArn
                          message: "credentials.roleArn has no effect with type Static:\
                            \ remove it"
                          rule: self.type != 'Static' || !has(self.roleArn)
                        - fieldPath: .roleArn
                          message: "credentials.roleArn has no effect with type PodIdentity,\
                            \ whose association names the role: remove it"
                          rule: self.type != 'PodIdentity' || !has(self.roleArn)
                  type: object
                  x-kubernetes-validations:
                    - message: exactly one of clusterRef and external must be set
                      rule: has(self.clusterRef) != has(self.external)
                verification:
                  default: Counts
                  description: "How the copy is checked: Counts (default), CountsAndSamples\
                    \ or None. A cutover needs one of the first two. Method Documents\
                    \ always compares all documents."
                  enum:
                    - Counts
                    - CountsAndSamples
                    - None
                  type: string
              required:
                - source
                - target
              type: object
              x-kubernetes-validations:
                - message: "repository is required for a copy by snapshots: add it,\
                    \ or set method: Documents, which needs none"
                  rule: has(self.repository) || (has(self.method) && self.method ==
                    'Documents')
                - message: "with method Documents, the target must be an ElasticCluster:\
                    \ set target.clusterRef"
                  rule: '!has(self.method) || self.method != ''Documents'' || has(self.target.clusterRef)'
                - message: source and target are the same cluster
                  rule: has(self.newIndex) || !has(self.source.clusterRef) || !has(self.target.clusterRef)
                    || self.source.clusterRef.name != self.target.clusterRef.name
                - message: source and target are the same cluster
                  rule: '!has(self.source.external) || !has(self.target.external)
                    || self.source.external.url != self.target.external.url'
                - message: "a cutover needs a comparison: set verification to Counts\
                    \ or CountsAndSamples, or remove cutover"
                  rule: '!has(self.cutover) || self.verification != ''None'''
                - message: "the operator sets newIndex for copyFrom in a ClusterContent:\
                    \ make the change there"
                  rule: '!has(self.newIndex) || (has(self.method) && self.method ==
                    ''Documents'' && has(self.source.clusterRef) && has(self.target.clusterRef)
                    && self.source.clusterRef.name == self.target.clusterRef.name
                    && has(self.indices) && size(self.indices) == 1 && !has(self.rename)
                    && has(self.cutover) && self.cutover.move == ''Proceed'' && !has(self.cutover.service))'
            status:
              description: The progress and the result. Set by the operator; do not
                edit.
              properties:
                blockedAt:
                  description: When the operator began to block writes to the source
                    (RFC 3339). Absent while it blocks none.
                  type: string
                blockedIndices:
                  description: "The indices of the source to which the Migration has\
                    \ blocked writes, or is about to. A roll-back allows writes again."
                  items:
                    type: string
                  type: array
                catchUp:
                  description: The rounds before writes to the source are blocked.
                    Absent before the first one.
                  properties:
                    bytes:
                      description: How many new bytes the last round copied. Absent
                        if the source did not report it.
                      type: integer
                    exceededMaxBlockSeconds:
                      description: The value of spec.cutover.maxBlockSeconds that
                        is too low for this Migration. The Migration continues when
                        you change that field. Absent otherwise.
                      type: integer
                    expectedBlockSeconds:
                      description: "How long writes to the source are expected to\
                        \ be blocked, in seconds: as long as the last round took."
                      type: integer
                    round:
                      description: Number of the last round that was copied completely.
                      type: integer
                    startedAt:
                      description: When the latest round began (RFC 3339).
                      type: string
                  type: object
                checks:
                  description: What the checks before the start have found. A dry
                    run makes only these checks.
                  properties:
                    obstacles:
                      description: "What prevents the start, each with what to do.\
                        \ The checks are repeated."
                      items:
                        type: string
                      type: array
                    remarks:
                      description: "What you should know, although it does not prevent\
                        \ the start."
                      items:
                        type: string
                      type: array
                  type: object
                conditions:
                  description: "Copied: the first copy is complete. Succeeded: the\
                    \ Migration is complete. SourceWritable: False while the cutover\
                    \ blocks writes to the source, and Unknown until the source has\
                    \ confirmed that; absent before the first block."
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
                controlIndex:
                  description: "With method Documents: the hidden index of the target\
                    \ with the progress of the Job. Absent when the Migration has\
                    \ ended, and has removed it, the Job and its logins."
                  type: string
                definitions:
                  description: "The pipelines, templates and policies that the indices\
                    \ need on the target."
                  properties:
                    copied:
                      description: "What the Migration creates on the target, as kind/name.\
                        \ A roll-back keeps it."
                      items:
                        type: string
                      type: array
                    ready:
                      description: Whether the target had all of them at the last
                        check.
                      type: boolean
                    unresolved:
                      description: "What differs on the target or cannot be copied,\
                        \ as kind/name."
                      items:
                        type: string
                      type: array
                  type: object
                documents:
                  description: How many documents were compared and match.
                  type: integer
                failedAttempts:
                  description: "The attempts to switch that would have blocked writes\
                    \ for too long, or have. Absent if there are none."
                  properties:
                    count:
                      description: How many there were with this limit.
                      type: integer
                    lastAt:
                      description: When the last one ended (RFC 3339).
                      type: string
                    maxBlockSeconds:
                      description: The limit that they had.
                      type: integer
                  type: object
                finishedAt:
                  description: "When it ended, successfully or not (RFC 3339). Afterwards\
                    \ the operator does nothing more, except a roll-back if you request\
                    \ one."
                  type: string
                leftBehind:
                  description: "What the source has and the target lacks, and the\
                    \ Migration does not copy. It is read before the start, after\
                    \ a change of the spec, and before a cutover."
                  items:
                    properties:
                      count:
                        description: How many there are. Absent if they could not
                          be read.
                        type: integer
                      kind:
                        description: "DataStream, User, Role, Setting, Transform,\
                          \ SlmPolicy, or a kind of spec.definitions."
                        type: string
                      names:
                        description: The first 50 names.
                        items:
                          type: string
                        type: array
                      note:
                        description: "Why the list is missing, or may have names that\
                          \ the target has too."
                        type: string
                    type: object
                  type: array
                observedGeneration:
                  description: The metadata.generation to which this status belongs.
                  type: integer
                operationsAtSwitch:
                  additionalProperties:
                    type: integer
                  description: "For each copy, the number of operations on it at the\
                    \ switch. A roll-back uses this to name the indices that were\
                    \ written to since."
                  type: object
                pendingPolicies:
                  description: The lifecycle policies that indices of the target get
                    after the switch. Absent when they have them.
                  items:
                    properties:
                      indices:
                        description: "The indices, with their names on the target."
                        items:
                          type: string
                        type: array
                      name:
                        description: The name of the policy.
                        type: string
                    type: object
                  type: array
                phase:
                  description: The current phase.
                  enum:
                    - Blocking
                    - CatchUpCopying
                    - CatchUpRestoring
                    - CatchUpSnapshotting
                    - Copying
                    - DeltaCopying
                    - DeltaRestoring
                    - DeltaSnapshotting
                    - Ended
                    - Registering
                    - Reopening
                    - Restoring
                    - RollingBack
                    - Snapshotting
                    - StartingPolicies
                    - Switched
                    - Switching
                    - Waiting
                  type: string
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
                removedOnSource:
                  description: "Copies on the target whose index the source no longer\
                    \ has or selects. They stay, without their aliases."
                  items:
                    type: string
                  type: array
                round:
                  description: "Number of the current round, which copies changes\
                    \ since the first copy. Absent before the first round."
                  type: integer
                source:
                  description: The cluster from which the documents are copied.
                  type: string
                startedAt:
                  description: "When the first change was made to a cluster (RFC 3339).\
                    \ Afterwards only cutover, definitions, ignoreIndexSettings, maxBytesPerSec\
                    \ and podTemplate can change."
                  type: string
                switchedAt:
                  description: "When the application was switched to the target (RFC\
                    \ 3339). Absent before, and after a roll-back."
                  type: string
                target:
                  description: The cluster to which the documents are copied.
                  type: string
                waitingFor:
                  description: "What it waits for, in one line. Absent if it waits\
                    \ for nothing."
                  type: string
              type: object
              default:
                observedGeneration: -1
          type: object
          x-kubernetes-validations:
            - message: "metadata.name can have at most 40 characters: the operator\
                \ creates objects with the name <name>-<step>"
              rule: size(self.metadata.name) <= 40
            - fieldPath: .spec.cutover
              message: "cutover cannot be added or removed after the Migration has\
                \ started: create a new Migration; to decide later, start with cutover.move\
                \ Wait"
              rule: '!has(oldSelf.status) || !has(oldSelf.status.startedAt) || has(self.spec.cutover)
                == has(oldSelf.spec.cutover)'
            - fieldPath: .spec.cutover
              message: "service and aliases can change only while move is Wait or\
                \ the phase is Waiting, or before the Migration has started"
              rule: '!has(oldSelf.status) || !has(oldSelf.status.startedAt) || !has(self.spec.cutover)
                || !has(oldSelf.spec.cutover) || oldSelf.spec.cutover.move == ''Wait''
                || (has(oldSelf.status.phase) && oldSelf.status.phase == ''Waiting'')
                || (has(self.spec.cutover.service) == has(oldSelf.spec.cutover.service)
                && (!has(self.spec.cutover.service) || self.spec.cutover.service ==
                oldSelf.spec.cutover.service) && has(self.spec.cutover.aliases) ==
                has(oldSelf.spec.cutover.aliases) && (!has(self.spec.cutover.aliases)
                || self.spec.cutover.aliases == oldSelf.spec.cutover.aliases))'
            - fieldPath: .spec
              message: "the spec cannot change after the Migration has started, except\
                \ for cutover, definitions, ignoreIndexSettings, maxBytesPerSec and\
                \ podTemplate: create a new Migration"
              rule: '!has(oldSelf.status) || !has(oldSelf.status.startedAt) || (has(self.spec.source)
                == has(oldSelf.spec.source) && (!has(self.spec.source) || self.spec.source
                == oldSelf.spec.source) && has(self.spec.target) == has(oldSelf.spec.target)
                && (!has(self.spec.target) || self.spec.target == oldSelf.spec.target)
                && has(self.spec.method) == has(oldSelf.spec.method) && (!has(self.spec.method)
                || self.spec.method == oldSelf.spec.method) && has(self.spec.dryRun)
                == has(oldSelf.spec.dryRun) && (!has(self.spec.dryRun) || self.spec.dryRun
                == oldSelf.spec.dryRun) && has(self.spec.pods) == has(oldSelf.spec.pods)
                && (!has(self.spec.pods) || self.spec.pods == oldSelf.spec.pods) &&
                has(self.spec.newIndex) == has(oldSelf.spec.newIndex) && (!has(self.spec.newIndex)
                || self.spec.newIndex == oldSelf.spec.newIndex) && has(self.spec.repository)
                == has(oldSelf.spec.repository) && (!has(self.spec.repository) ||
                self.spec.repository == oldSelf.spec.repository) && has(self.spec.indices)
                == has(oldSelf.spec.indices) && (!has(self.spec.indices) || self.spec.indices
                == oldSelf.spec.indices) && has(self.spec.rename) == has(oldSelf.spec.rename)
                && (!has(self.spec.rename) || self.spec.rename == oldSelf.spec.rename)
                && has(self.spec.indexSettings) == has(oldSelf.spec.indexSettings)
                && (!has(self.spec.indexSettings) || self.spec.indexSettings == oldSelf.spec.indexSettings)
                && has(self.spec.verification) == has(oldSelf.spec.verification) &&
                (!has(self.spec.verification) || self.spec.verification == oldSelf.spec.verification))'
          required:
            - spec
      served: true
      storage: true
      subresources:
        status: {}
