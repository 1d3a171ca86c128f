# Generated from src/main/java/dev/shardwright/api: do not edit, run make crds.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: elasticusers.shardwright.dev
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: "Delete=false,Prune=false"
    kustomize.toolkit.fluxcd.io/prune: disabled
    kapp.k14s.io/delete-strategy: orphan
    client.lifecycle.config.k8s.io/deletion: detach
spec:
  group: shardwright.dev
  names:
    kind: ElasticUser
    categories:
      - shardwright
    plural: elasticusers
    shortNames:
      - esuser
    singular: elasticuser
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - name: Cluster
          type: string
          jsonPath: .spec.clusterRef.name
        - name: Ready
          type: string
          jsonPath: ".status.conditions[?(@.type=='Ready')].status"
        - name: Reason
          type: string
          jsonPath: ".status.conditions[?(@.type=='Ready')].reason"
        - name: Secret
          type: string
          jsonPath: .status.secretName
        - name: Issued
          type: date
          jsonPath: .status.issued
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
      name: v1alpha1
      schema:
        openAPIV3Schema:
          description: "The login of an application in an ElasticCluster. The operator\
            \ writes the address, the password or API key, and the certificate authority\
            \ to one Secret, and keeps them valid."
          properties:
            spec:
              description: "The cluster, the roles and the Secret of an application."
              properties:
                clusterRef:
                  description: The cluster.
                  properties:
                    name:
                      description: Name of the ElasticCluster.
                      maxLength: 253
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                        - message: "this is not a valid name of a Kubernetes object:\
                            \ use only lower-case letters, digits, - and ."
                          rule: "self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')"
                    namespace:
                      description: "Its namespace. For another namespace, spec.auth.grants\
                        \ of the cluster must have this namespace and all roles. Default:\
                        \ this namespace."
                      maxLength: 63
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                        - message: "this is not a valid name of a Kubernetes object:\
                            \ use only lower-case letters, digits, - and ."
                          rule: "self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')"
                  required:
                    - name
                  type: object
                credential:
                  description: "Password: the Secret has username and password. ApiKey:\
                    \ it has api-key. Default: Password."
                  enum:
                    - ApiKey
                    - Password
                  type: string
                roles:
                  description: "The names of its roles in Elasticsearch: built-in\
                    \ roles, or roles that you define."
                  items:
                    type: string
                    maxLength: 255
                  maxItems: 32
                  minItems: 1
                  type: array
                  x-kubernetes-validations:
                    - message: "a role name must have only printable ASCII characters,\
                        \ no colon, no comma and no space at its ends, and must not\
                        \ begin with # or _"
                      rule: "self.all(role, role.matches('^[!-\"$-+.-9;-^`-~-]([ -+.-9;-~-]*[!-+.-9;-~-])?$'))"
                  x-kubernetes-list-type: set
                rotateEvery:
                  description: "The age at which the password or API key is replaced,\
                    \ for example 2160h; at least 15m. The earlier one stays valid\
                    \ for 10 minutes. Default: never."
                  maxLength: 20
                  type: string
                  x-kubernetes-validations:
                    - message: "rotateEvery must be at least 15m, in hours, minutes\
                        \ and seconds: for 90 days, write 2160h"
                      rule: "self.matches('^([0-9]{1,5}h)?([0-9]{1,5}m)?([0-9]{1,5}s)?$')\
                        \ && self != '' && duration(self) >= duration('15m')"
                rotationTrigger:
                  description: "To replace the password or API key now, set this to\
                    \ a new value, for example the date."
                  maxLength: 253
                  type: string
                secretName:
                  description: "The Secret that the operator creates for the application,\
                    \ with the keys url, ca.crt, and username and password or api-key.\
                    \ Default: the name of this resource."
                  maxLength: 253
                  minLength: 1
                  type: string
                  x-kubernetes-validations:
                    - message: "this is not a valid name of a Kubernetes object: use\
                        \ only lower-case letters, digits, - and ."
                      rule: "self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')"
                url:
                  description: "The address that the application gets in the key url,\
                    \ for example https://search.example.org:9200. The certificate\
                    \ of the cluster must cover its host. The operator never connects\
                    \ to it. Default: the address of a Service of the cluster that\
                    \ the certificate covers."
                  maxLength: 1000
                  minLength: 1
                  type: string
                  x-kubernetes-validations:
                    - message: "url must be https://host:port or http://host:port,\
                        \ without user name, query and fragment"
                      rule: "isURL(self) && self.matches('^https?://[^@?# ]+$') &&\
                        \ url(self).getHostname() != ''"
              required:
                - clusterRef
                - roles
              type: object
            status:
              description: The observed state. Set by the operator; do not edit.
              properties:
                conditions:
                  description: "Ready: every node accepts the login in the Secret,\
                    \ and all roles exist. Reconciling: a change is in progress. Stalled:\
                    \ a user must do something."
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
                earlierValidUntil:
                  description: "After a replacement: when the earlier password or\
                    \ API key expires (RFC 3339)."
                  type: string
                issued:
                  description: When the password or API key was written to the Secret
                    (RFC 3339).
                  type: string
                missingRoles:
                  description: The roles in the spec that Elasticsearch does not have.
                  items:
                    type: string
                  type: array
                nextRotation:
                  description: "With spec.rotateEvery: when it is replaced (RFC 3339)."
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
                secretName:
                  description: "The Secret for the application, when it has a password\
                    \ or an API key."
                  type: string
              type: object
              default:
                observedGeneration: -1
          type: object
          x-kubernetes-validations:
            - message: "metadata.name must have at most 63 characters: it is the value\
                \ of a label"
              rule: size(self.metadata.name) <= 63
          required:
            - spec
      served: true
      storage: true
      subresources:
        status: {}
