# Generated from src/main/java/dev/shardwright/api: do not edit, run make crds.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: snapshotrepositories.shardwright.dev
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: "Delete=false,Prune=false"
    kustomize.toolkit.fluxcd.io/prune: disabled
    kapp.k14s.io/delete-strategy: orphan
    client.lifecycle.config.k8s.io/deletion: detach
spec:
  group: shardwright.dev
  names:
    kind: SnapshotRepository
    categories:
      - shardwright
    plural: snapshotrepositories
    shortNames:
      - esrepo
    singular: snapshotrepository
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - name: Cluster
          type: string
          jsonPath: .status.cluster
        - name: Type
          type: string
          jsonPath: .status.type
        - name: Read-only
          type: boolean
          jsonPath: .spec.readOnly
        - name: Ready
          type: string
          jsonPath: ".status.conditions[?(@.type=='Ready')].status"
        - name: Reason
          type: string
          jsonPath: ".status.conditions[?(@.type=='Ready')].reason"
        - name: Verified
          type: date
          jsonPath: .status.verifiedAt
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
        - name: Problem
          type: string
          jsonPath: ".status.conditions[?(@.type=='Trusted')].reason"
      name: v1alpha1
      schema:
        openAPIV3Schema:
          description: "A snapshot repository of one cluster. Ready: it is registered,\
            \ and every node of the cluster has written to it and read from it (with\
            \ readOnly: read from it)."
          properties:
            spec:
              description: "On which cluster the repository is registered, and where\
                \ it stores snapshots."
              properties:
                azure:
                  description: A container of Azure Blob Storage.
                  properties:
                    basePath:
                      description: "Path in the container. Two clusters must not write\
                        \ to the same path. Default: the root of the container."
                      maxLength: 500
                      type: string
                      x-kubernetes-validations:
                        - message: azure.basePath must not begin or end with /
                          rule: '!self.startsWith(''/'') && !self.endsWith(''/'')'
                    client:
                      description: "Name of the client in the keystore (azure.client.<name>.account).\
                        \ Default: on an ElasticCluster with credentialsSecretName\
                        \ the name of this resource, otherwise \"default\"."
                      maxLength: 100
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                        - message: "azure.client must contain only lower-case letters,\
                            \ digits, - and _"
                          rule: "self.matches('^[a-z0-9]([-_a-z0-9]*[a-z0-9])?$')"
                    container:
                      description: Name of the container. It must exist.
                      maxLength: 63
                      minLength: 3
                      type: string
                      x-kubernetes-validations:
                        - message: "azure.container must be only the name of the container,\
                            \ without address and path: put the path into basePath"
                          rule: "self.matches('^[a-z0-9](-?[a-z0-9])*$')"
                    credentialsSecretName:
                      description: "Secret with the key account (the name of the storage\
                        \ account), and either key (its access key) or sas_token.\
                        \ For an ElasticCluster, the operator adds them to the keystore\
                        \ of every node. For an external cluster, its administrator\
                        \ must add them. With identity, only account is needed and\
                        \ used."
                      maxLength: 253
                      minLength: 1
                      type: string
                    identity:
                      description: "The nodes use an identity of Microsoft Entra,\
                        \ and no key. From Elasticsearch 8.16. Default: they use key\
                        \ or sas_token."
                      properties:
                        clientId:
                          description: "Client ID of the identity, which is the same\
                            \ for all repositories of an ElasticCluster. It needs\
                            \ a federated credential for the service account of the\
                            \ pods."
                          maxLength: 100
                          minLength: 1
                          type: string
                        tenantId:
                          description: ID of the tenant of the identity.
                          maxLength: 100
                          minLength: 1
                          type: string
                        type:
                          description: "WorkloadIdentity: the token of the service\
                            \ account, exchanged for the identity in clientId. ManagedIdentity:\
                            \ the identity of the host, or one that a podTemplate\
                            \ gives to the pods."
                          enum:
                            - ManagedIdentity
                            - WorkloadIdentity
                          type: string
                      required:
                        - type
                      type: object
                      x-kubernetes-validations:
                        - message: "identity.clientId and identity.tenantId must be\
                            \ set with type WorkloadIdentity, and only with it"
                          rule: "self.type == 'WorkloadIdentity' ? has(self.clientId)\
                            \ && has(self.tenantId) : !has(self.clientId) && !has(self.tenantId)"
                  required:
                    - container
                  type: object
                  x-kubernetes-validations:
                    - fieldPath: .credentialsSecretName
                      message: "azure.credentialsSecretName must be set with identity:\
                        \ a Secret with the key account"
                      rule: '!has(self.identity) || has(self.credentialsSecretName)'
                clusterRef:
                  description: The ElasticCluster on which it is registered. Either
                    this or external.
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
                deletionPolicy:
                  default: Retain
                  description: "Retain (default): deleting this resource leaves the\
                    \ repository registered. Deregister: it is removed from the cluster.\
                    \ The snapshots are kept in both cases."
                  enum:
                    - Deregister
                    - Retain
                  type: string
                external:
                  description: "A cluster that the operator does not run. Either this\
                    \ or clusterRef. Without s3, fs, gcs and azure, the operator uses\
                    \ the repository as it is registered there, for example cs-automated-enc\
                    \ of an Amazon domain, and never registers or changes it."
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
                fs:
                  description: A file system that every node shares.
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
                gcs:
                  description: A bucket of Google Cloud Storage.
                  properties:
                    basePath:
                      description: "Path in the bucket. Two clusters must not write\
                        \ to the same path. Default: the root of the bucket."
                      maxLength: 500
                      type: string
                      x-kubernetes-validations:
                        - message: gcs.basePath must not begin or end with /
                          rule: '!self.startsWith(''/'') && !self.endsWith(''/'')'
                    bucket:
                      description: Name of the bucket. It must exist.
                      maxLength: 222
                      minLength: 3
                      type: string
                      x-kubernetes-validations:
                        - message: "gcs.bucket must be only the name of the bucket,\
                            \ without gs:// and path: put the path into basePath"
                          rule: "self.matches('^[a-z0-9][-a-z0-9._]*[a-z0-9]$')"
                    client:
                      description: "Name of the client in the keystore (gcs.client.<name>.credentials_file).\
                        \ Default: on an ElasticCluster with credentialsSecretName\
                        \ the name of this resource, otherwise \"default\"."
                      maxLength: 100
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                        - message: "gcs.client must contain only lower-case letters,\
                            \ digits, - and _"
                          rule: "self.matches('^[a-z0-9]([-_a-z0-9]*[a-z0-9])?$')"
                    credentialsSecretName:
                      description: "Secret with the key credentials_file: the JSON\
                        \ key of a service account. For an ElasticCluster, the operator\
                        \ adds it to the keystore of every node. For an external cluster,\
                        \ its administrator must add it. Default: the nodes use the\
                        \ service account of the host."
                      maxLength: 253
                      minLength: 1
                      type: string
                  required:
                    - bucket
                  type: object
                name:
                  description: "Name of the repository in Elasticsearch. Default:\
                    \ the name of this resource."
                  maxLength: 200
                  minLength: 1
                  type: string
                  x-kubernetes-validations:
                    - message: "name must be in lower case, without spaces and without\
                        \ the characters \" * \\\\ < > | , / ? #, and must not begin\
                        \ with _"
                      rule: "!self.matches('[A-Z\\\\s\"*\\\\\\\\<>|,/?#]') && !self.startsWith('_')"
                readOnly:
                  description: "true: the cluster only reads snapshots, which another\
                    \ cluster writes. If several clusters use the same storage location,\
                    \ only one of them may write. Default false."
                  type: boolean
                s3:
                  description: A bucket of Amazon S3 or of an S3-compatible service.
                  properties:
                    basePath:
                      description: "Path in the bucket. Two clusters must not write\
                        \ to the same path. Default: the root of the bucket."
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
                        \ trust them in addition to the public ones, and restart when\
                        \ they change. For an external cluster, its administrator\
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
                        \ Default: on an ElasticCluster with Static credentials the\
                        \ name of this resource, otherwise \"default\"."
                      maxLength: 100
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                        - message: "s3.client must contain only lower-case letters,\
                            \ digits, - and _"
                          rule: "self.matches('^[a-z0-9]([-_a-z0-9]*[a-z0-9])?$')"
                    credentials:
                      description: "The credentials that the nodes use for S3. Default:\
                        \ type InstanceRole."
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
                    endpoint:
                      description: "Address of the service, for example https://minio.example.org:9000.\
                        \ Default: Amazon S3."
                      maxLength: 1000
                      minLength: 1
                      type: string
                    pathStyleAccess:
                      description: "true: uses http://host/bucket instead of http://bucket.host.\
                        \ Most services other than Amazon S3 need this. Default false."
                      type: boolean
                    region:
                      description: "Region of the bucket, for example eu-central-1.\
                        \ Always set it with WebIdentity and PodIdentity: it is also\
                        \ the region of the pods, so a change restarts them."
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
                  description: "Additional settings of the repository, with the names\
                    \ that Elasticsearch uses, for example max_snapshot_bytes_per_sec:\
                    \ 80mb. Settings that have a field of their own are refused."
                  maxProperties: 30
                  type: object
                  nullable: true
                succeeds:
                  description: "Names the cluster that has written here last, and\
                    \ will never run again. This cluster then writes in its place.\
                    \ A new cluster without restoreFrom starts empty, so restore the\
                    \ data first. The reasons SecondWriter and RecoveryBlocked have\
                    \ the command with the value."
                  maxLength: 64
                  minLength: 1
                  type: string
              type: object
              x-kubernetes-validations:
                - message: "exactly one of clusterRef and external must be set: on\
                    \ which cluster the repository is registered"
                  rule: has(self.clusterRef) != has(self.external)
                - message: "exactly one of s3, fs, gcs and azure must be set: where\
                    \ the snapshots are. Only for an external cluster, all of them\
                    \ can be left out"
                  rule: "[has(self.s3), has(self.fs), has(self.gcs), has(self.azure)].exists_one(isSet,\
                    \ isSet) || (has(self.external) && !has(self.s3) && !has(self.fs)\
                    \ && !has(self.gcs) && !has(self.azure))"
                - fieldPath: .settings
                  message: "settings has no effect without s3, fs, gcs or azure: the\
                    \ operator then uses the repository as it is registered"
                  rule: has(self.s3) || has(self.fs) || has(self.gcs) || has(self.azure)
                    || !has(self.settings) || self.settings.size() == 0
                - message: "the cluster of a repository cannot change: create a new\
                    \ SnapshotRepository"
                  rule: has(self.clusterRef) == has(oldSelf.clusterRef) && (!has(self.clusterRef)
                    || self.clusterRef == oldSelf.clusterRef) && (!has(self.external)
                    || !has(oldSelf.external) || self.external.url == oldSelf.external.url)
                - fieldPath: .name
                  message: "name cannot change: create a new SnapshotRepository"
                  rule: has(self.name) == has(oldSelf.name) && (!has(self.name) ||
                    self.name == oldSelf.name)
            status:
              description: The observed state. Set by the operator; do not edit.
              properties:
                checkRequestedBy:
                  description: The resource after whose failure the repository is
                    checked again.
                  type: string
                cluster:
                  description: "The cluster: the name of an ElasticCluster, or the\
                    \ host of an external one."
                  type: string
                conditions:
                  description: "Ready: registered, verified by every node of the cluster,\
                    \ and its snapshots can be read. Trusted: False while all its\
                    \ snapshots are in doubt, otherwise absent. Stalled: a user must\
                    \ do something."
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
                doubt:
                  description: The evidence that the storage has lost data. Absent
                    if there is none.
                  properties:
                    allIndices:
                      description: "true until all indices of a snapshot were restored:\
                        \ what has damaged one can have damaged others."
                      type: boolean
                    cause:
                      description: The error.
                      type: string
                    foundAt:
                      description: When data last could not be read (RFC 3339).
                      type: string
                    foundBy:
                      description: Kind and name of the resource that found this.
                      type: string
                    indices:
                      description: "The first 500 indices that could not be read,\
                        \ and were not read since."
                      items:
                        type: string
                      type: array
                    location:
                      description: Digest of the storage location.
                      type: string
                    readSnapshot:
                      description: The newest snapshot from which such indices were
                        restored. Older ones stay in doubt.
                      type: string
                    readSnapshotAt:
                      description: When that snapshot began (RFC 3339).
                      type: string
                    selection:
                      description: "Identifies spec.indices of the snapshots with\
                        \ an error. Absent if it is not known, or differs."
                      type: string
                    snapshot:
                      description: The snapshot that could not be read then.
                      type: string
                    takenAt:
                      description: When the newest snapshot with an error began (RFC
                        3339). Reading an older one proves nothing.
                      type: string
                    unreadableMark:
                      description: "Which record of damage in the cluster cannot be\
                        \ read, and what to do. All snapshots are in doubt while it\
                        \ exists."
                      type: string
                    uuid:
                      description: "UUID in the storage location, if it is known."
                      type: string
                  type: object
                earlier:
                  description: The snapshots of other clusters that this one found
                    before it wrote here.
                  properties:
                    count:
                      description: How many there were.
                      type: integer
                    foundBy:
                      description: UUID of the cluster that has found them.
                      type: string
                    newest:
                      description: When the newest one began (RFC 3339).
                      type: string
                    notRestored:
                      description: "The runs that may have data which did not come\
                        \ back. Retention does not delete them. If this field is absent,\
                        \ that is not known, and schedules take no snapshots into\
                        \ their retention."
                      items:
                        properties:
                          first:
                            description: Name of the oldest run.
                            type: string
                          last:
                            description: Name of the newest run.
                            type: string
                          schedule:
                            description: Name of the SnapshotSchedule.
                            type: string
                        type: object
                      type: array
                    restored:
                      description: "true: this cluster has restored one of them."
                      type: boolean
                    succeeded:
                      description: "true: this cluster is the successor of that writer.\
                        \ If it has also restored one of the snapshots, its schedules\
                        \ take theirs into their retention, except those in notRestored."
                      type: boolean
                    writer:
                      description: UUID of the cluster that has taken the newest one.
                      type: string
                  type: object
                failedRead:
                  description: "A read whose error does not show whether files are\
                    \ damaged. Deletions wait until its indices were restored, and\
                    \ then it is removed."
                  properties:
                    allIndices:
                      description: "true until all indices of a snapshot were restored:\
                        \ what has damaged one can have damaged others."
                      type: boolean
                    cause:
                      description: The error.
                      type: string
                    foundAt:
                      description: When data last could not be read (RFC 3339).
                      type: string
                    foundBy:
                      description: Kind and name of the resource that found this.
                      type: string
                    indices:
                      description: "The first 500 indices that could not be read,\
                        \ and were not read since."
                      items:
                        type: string
                      type: array
                    location:
                      description: Digest of the storage location.
                      type: string
                    readSnapshot:
                      description: The newest snapshot from which such indices were
                        restored. Older ones stay in doubt.
                      type: string
                    readSnapshotAt:
                      description: When that snapshot began (RFC 3339).
                      type: string
                    selection:
                      description: "Identifies spec.indices of the snapshots with\
                        \ an error. Absent if it is not known, or differs."
                      type: string
                    snapshot:
                      description: The snapshot that could not be read then.
                      type: string
                    takenAt:
                      description: When the newest snapshot with an error began (RFC
                        3339). Reading an older one proves nothing.
                      type: string
                    unreadableMark:
                      description: "Which record of damage in the cluster cannot be\
                        \ read, and what to do. All snapshots are in doubt while it\
                        \ exists."
                      type: string
                    uuid:
                      description: "UUID in the storage location, if it is known."
                      type: string
                  type: object
                observedGeneration:
                  description: The metadata.generation to which this status belongs.
                  type: integer
                ownRegistrations:
                  description: Digests of the registrations that this resource has
                    made. The operator changes and removes only these registrations.
                  items:
                    type: string
                  type: array
                readSnapshot:
                  description: The snapshot that was read then. The next check reads
                    it again.
                  type: string
                recovery:
                  description: "What it has for a new cluster, while that serves no\
                    \ client yet."
                  properties:
                    alternatives:
                      description: "The snapshots before it, each with its end."
                      items:
                        type: string
                      type: array
                    counted:
                      description: Whether it has document counts.
                      type: boolean
                    failedAttempts:
                      description: How many Restores of the recovery had failed when
                        the repository was read.
                      type: integer
                    featureStates:
                      description: Its features.
                      items:
                        type: string
                      type: array
                    globalState:
                      description: Whether it has the global state.
                      type: boolean
                    message:
                      description: "Why none fits, or what to know about the choice."
                      type: string
                    observedGeneration:
                      description: The generation of the repository that was read.
                        Absent if a later read has failed.
                      type: integer
                    overdueSince:
                      description: "Only for a standby: since when a newer backup\
                        \ is overdue (RFC 3339). Absent while none is."
                      type: string
                    partial:
                      description: Whether it lacks shards. Such a snapshot is restored
                        only by its name.
                      type: boolean
                    poolSizes:
                      description: The sizes that autoscaled pools had at that snapshot.
                        They get them before the restore.
                      items:
                        properties:
                          pool:
                            description: Name of the pool.
                            type: string
                          replicas:
                            description: Number of nodes.
                            type: integer
                          storage:
                            description: Size of each volume.
                            type: string
                        type: object
                      type: array
                    request:
                      description: Digest of the cluster UUID and of spec.restoreFrom.
                      type: string
                    snapshot:
                      description: The snapshot to restore. Absent if none fits.
                      type: string
                    snapshots:
                      description: "How many snapshots the repository has, in any\
                        \ state."
                      type: integer
                    startedAt:
                      description: When it began (RFC 3339).
                      type: string
                    writer:
                      description: "Only without spec.restoreFrom: the value for spec.succeeds,\
                        \ if the repository has backups of another cluster."
                      type: string
                  type: object
                recoveryPoint:
                  description: What a recovery of its cluster from this repository
                    would bring back now.
                  properties:
                    action:
                      description: What you should do before a loss. Absent if nothing
                        is needed.
                      type: string
                    excluded:
                      description: "What would not come back, because a manifest excludes\
                        \ it."
                      properties:
                        count:
                          description: How many there are.
                          type: integer
                        names:
                          description: The first 20 of them.
                          items:
                            type: string
                          type: array
                      type: object
                    fuller:
                      description: "An earlier run with many more documents, which\
                        \ retention keeps for now."
                      type: string
                    kept:
                      description: "The snapshots that spec.restoreFrom would take\
                        \ or offer. No retention deletes them. * stands for all, until\
                        \ the repository has been read."
                      items:
                        type: string
                      type: array
                    message:
                      description: The result in words.
                      type: string
                    missing:
                      description: "What would not come back, although nobody has\
                        \ excluded it."
                      properties:
                        count:
                          description: How many there are.
                          type: integer
                        names:
                          description: The first 20 of them.
                          items:
                            type: string
                          type: array
                      type: object
                    newer:
                      description: "What would not come back, because it is newer\
                        \ than the snapshot."
                      properties:
                        count:
                          description: How many there are.
                          type: integer
                        names:
                          description: The first 20 of them.
                          items:
                            type: string
                          type: array
                      type: object
                    newest:
                      description: The newest complete snapshot that the repository
                        had at this decision.
                      type: string
                    outcome:
                      description: "Restores: it would take the snapshot. Stops: it\
                        \ would wait for a user. StartsEmpty: the repository has no\
                        \ snapshot, or the cluster has no spec.restoreFrom. Unknown:\
                        \ the repository or the cluster could not be read."
                      enum:
                        - Restores
                        - StartsEmpty
                        - Stops
                        - Unknown
                      type: string
                    overdueAt:
                      description: "When the point counts as too old, unless a newer\
                        \ snapshot renews it (RFC 3339)."
                      type: string
                    poolSizes:
                      description: The sizes that autoscaled pools had at that snapshot.
                      items:
                        properties:
                          pool:
                            description: Name of the pool.
                            type: string
                          replicas:
                            description: Number of nodes.
                            type: integer
                          storage:
                            description: Size of each volume.
                            type: string
                        type: object
                      type: array
                    remedies:
                      description: The commands in message and action.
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
                    repository:
                      description: The SnapshotRepository from which the recovery
                        would restore.
                      type: string
                    request:
                      description: Digest of the cluster UUID and of spec.restoreFrom.
                      type: string
                    snapshot:
                      description: "The snapshot that it would take, by its name in\
                        \ the repository. With Stops, the one that it would offer\
                        \ first."
                      type: string
                    startedAt:
                      description: When that snapshot began (RFC 3339). Later changes
                        would be lost.
                      type: string
                    unreadable:
                      description: "The snapshots that were skipped, because they\
                        \ cannot be read."
                      properties:
                        count:
                          description: How many there are.
                          type: integer
                        names:
                          description: The first 20 of them.
                          items:
                            type: string
                          type: array
                      type: object
                    untilNextRun:
                      description: true if the next run of a schedule ends the outcome
                        Stops or StartsEmpty. No alert fires then.
                      type: boolean
                  type: object
                redIndices:
                  description: What it has for the red indices of its cluster. Absent
                    unless the cluster is red.
                  properties:
                    count:
                      description: How many indices have a primary shard that Elasticsearch
                        refuses to start. The lists can have fewer; the others follow
                        when these are no longer red.
                      type: integer
                    digest:
                      description: Digest of the names of these indices.
                      type: string
                    lacking:
                      description: "The indices that no usable snapshot has, apart\
                        \ from what unsearched names."
                      items:
                        properties:
                          feature:
                            description: "For a system index: the feature with whose\
                              \ state it is restored."
                            type: string
                          name:
                            description: Its name.
                            type: string
                          note:
                            description: Why another snapshot that has it is not used.
                            type: string
                        type: object
                      type: array
                    lastListed:
                      description: "If restores has no room for all indices: the last\
                        \ name that it covers."
                      type: string
                    message:
                      description: Why there is no choice now. Absent if there is
                        one.
                      type: string
                    observation:
                      description: Digest of the nodes and the numbers of shards for
                        which the choice holds.
                      type: string
                    observedAt:
                      description: When the indices were found red (RFC 3339).
                      type: string
                    restores:
                      description: "The snapshots to restore from, each with its indices."
                      items:
                        properties:
                          counted:
                            description: true if a Snapshot resource has its document
                              counts.
                            type: boolean
                          indices:
                            description: The indices for which it is the newest usable
                              snapshot.
                            items:
                              properties:
                                feature:
                                  description: "For a system index: the feature with\
                                    \ whose state it is restored."
                                  type: string
                                name:
                                  description: Its name.
                                  type: string
                                note:
                                  description: Why another snapshot that has it is
                                    not used.
                                  type: string
                              type: object
                            type: array
                          repository:
                            description: Name of the SnapshotRepository.
                            type: string
                          snapshot:
                            description: Name of the snapshot in the repository.
                            type: string
                          startedAt:
                            description: When it began (RFC 3339). Later writes to
                              the indices would be lost.
                            type: string
                        type: object
                      type: array
                    unsearched:
                      description: "The repositories and snapshots that were not searched,\
                        \ and may have newer data."
                      items:
                        type: string
                      type: array
                    warnings:
                      description: What else to know before an index is overwritten.
                      items:
                        type: string
                      type: array
                  type: object
                registered:
                  description: "Digest of the last registration. When it changes,\
                    \ the repository is registered again."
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
                renewal:
                  description: From when missed runs count for recoveryPoint.overdueAt.
                  properties:
                    digest:
                      description: "Digest of the cluster UUID, of spec.restoreFrom\
                        \ and of the schedules that renew the point."
                      type: string
                    since:
                      description: "When one of these last changed, or the cluster\
                        \ woke from a hibernation (RFC 3339)."
                      type: string
                  type: object
                repository:
                  description: Name of the repository in Elasticsearch.
                  type: string
                type:
                  description: "s3, fs, gcs or azure; existing if the spec has none\
                    \ of them."
                  type: string
                uuid:
                  description: "UUID that is stored in the repository, if the server\
                    \ reports it. Two repositories with the same UUID use the same\
                    \ storage location."
                  type: string
                verifiedAt:
                  description: When all nodes last verified the repository (RFC 3339).
                  type: string
                verifiedMessage:
                  description: What that check has found.
                  type: string
                verifiedNodes:
                  description: How many nodes verified it.
                  type: integer
                writesTo:
                  description: "For the type existing: the storage location to which\
                    \ the cluster writes."
                  type: string
              type: object
              default:
                observedGeneration: -1
          type: object
          x-kubernetes-validations:
            - message: "metadata.name cannot be the name of the repository in Elasticsearch:\
                \ set spec.name"
              rule: "has(self.spec.name) || self.metadata.name.matches('^[a-z0-9][-a-z0-9.]*$')"
          required:
            - spec
      served: true
      storage: true
      subresources:
        status: {}
