# Generated from src/main/java/dev/shardwright/api: do not edit, run make crds.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: kibanas.shardwright.dev
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: "Delete=false,Prune=false"
    kustomize.toolkit.fluxcd.io/prune: disabled
    kapp.k14s.io/delete-strategy: orphan
    client.lifecycle.config.k8s.io/deletion: detach
spec:
  group: shardwright.dev
  names:
    kind: Kibana
    categories:
      - shardwright
    plural: kibanas
    shortNames:
      - eskb
    singular: kibana
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - name: Ready
          type: string
          jsonPath: ".status.conditions[?(@.type=='Ready')].status"
        - name: Reason
          type: string
          jsonPath: ".status.conditions[?(@.type=='Ready')].reason"
        - name: Pods
          type: integer
          jsonPath: .status.readyReplicas
        - name: Version
          type: string
          jsonPath: .status.version
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
      name: v1alpha1
      schema:
        openAPIV3Schema:
          description: "Kibana for one Elasticsearch cluster. It starts when the cluster\
            \ answers, and follows its version."
          properties:
            spec:
              description: The desired state of Kibana.
              properties:
                basePath:
                  description: "Path under which an Ingress or another proxy shows\
                    \ Kibana, for example /kibana. The proxy must leave the path in\
                    \ the requests. Default: none."
                  maxLength: 200
                  minLength: 2
                  type: string
                  x-kubernetes-validations:
                    - message: "basePath must begin with / and not end with it, for\
                        \ example /kibana"
                      rule: "self.matches('^(/[A-Za-z0-9._~-]+)+$')"
                clusterRef:
                  description: The ElasticCluster that Kibana shows. Either this or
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
                config:
                  description: "Settings in kibana.yml, flat or nested. Settings that\
                    \ the operator sets itself, and settings that this version of\
                    \ Kibana no longer has, are refused: the condition Stalled names\
                    \ them."
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
                  nullable: true
                encryptionKeysSecretName:
                  description: "Secret with the encryption keys of Kibana: xpack.encryptedSavedObjects.encryptionKey,\
                    \ xpack.security.encryptionKey and xpack.reporting.encryptionKey,\
                    \ each of at least 32 characters. Default: <name>-encryption-keys,\
                    \ which the operator creates once and never deletes. Keep a copy:\
                    \ without the key of the saved objects, alerting rules and connectors\
                    \ cannot be read."
                  maxLength: 253
                  minLength: 1
                  type: string
                  x-kubernetes-validations:
                    - message: "this is not a valid name of a Kubernetes object: use\
                        \ only lower-case letters, digits, - and ."
                      rule: "self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')"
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
                      description: "Secret with username and password: a user with\
                        \ the role kibana_system. Kibana refuses the user elastic.\
                        \ Its key url lists the addresses to which the password may\
                        \ be sent, one per line; scheme, host and port of external.url\
                        \ must be among them. Its key ca.crt contains the certificate\
                        \ authorities to trust (default: the public ones). Secrets\
                        \ that the operator created are refused."
                      maxLength: 253
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                        - message: "this is not a valid name of a Kubernetes object:\
                            \ use only lower-case letters, digits, - and ."
                          rule: "self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')"
                    flavor:
                      default: Elasticsearch
                      description: Elasticsearch.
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
                http:
                  description: "The HTTP port of Kibana (5601): certificate and Service."
                  properties:
                    service:
                      description: "The Service <name>-kibana-http, at which users\
                        \ open Kibana."
                      properties:
                        annotations:
                          additionalProperties:
                            type: string
                          description: "Annotations of the Service, for example those\
                            \ a load balancer controller reads."
                          type: object
                          nullable: true
                        externalTrafficPolicy:
                          description: "Only for the types NodePort and LoadBalancer.\
                            \ Local: a Kubernetes node sends requests only to its\
                            \ own pods, which then see the address of the client.\
                            \ Cluster: to all pods. Default: the value that another\
                            \ client has set, or Cluster."
                          enum:
                            - Cluster
                            - Local
                          type: string
                        labels:
                          additionalProperties:
                            type: string
                            maxLength: 63
                          description: Labels of this Service alone. They win over
                            those of spec.metadata.
                          type: object
                          maxProperties: 50
                          nullable: true
                        loadBalancerClass:
                          description: "Only for the type LoadBalancer: the controller\
                            \ that creates the load balancer, for example service.k8s.aws/nlb.\
                            \ Default: that of the Kubernetes cluster. It cannot change\
                            \ while the type is LoadBalancer."
                          maxLength: 317
                          minLength: 1
                          type: string
                          x-kubernetes-validations:
                            - message: loadBalancerClass must be a name such as internal
                                or example.com/internal
                              rule: "self.matches('^([a-z0-9]([-.a-z0-9]*[a-z0-9])?/)?[A-Za-z0-9]([-_.A-Za-z0-9]*[A-Za-z0-9])?$')"
                        loadBalancerSourceRanges:
                          description: "Only for the type LoadBalancer: the addresses\
                            \ that may connect, in CIDR notation, for example 10.0.0.0/8\
                            \ or 203.0.113.7/32. Default: all."
                          items:
                            type: string
                            format: cidr
                          maxItems: 100
                          type: array
                        nodePort:
                          description: "Only for the types NodePort and LoadBalancer:\
                            \ the port on each Kubernetes node. It must be free, and\
                            \ in the range of the Kubernetes cluster, usually 30000\
                            \ to 32767. Default: the port that the Service has, or\
                            \ one that Kubernetes selects."
                          maximum: 65535
                          minimum: 1
                          type: integer
                        type:
                          default: ClusterIP
                          description: "ClusterIP (default), NodePort or LoadBalancer."
                          enum:
                            - ClusterIP
                            - LoadBalancer
                            - NodePort
                          type: string
                      type: object
                      x-kubernetes-validations:
                        - fieldPath: .loadBalancerSourceRanges
                          message: "loadBalancerSourceRanges needs type: LoadBalancer.\
                            \ Other types do not restrict who may connect"
                          rule: (has(self.type) && self.type == 'LoadBalancer') ||
                            !has(self.loadBalancerSourceRanges) || size(self.loadBalancerSourceRanges)
                            == 0
                        - fieldPath: .loadBalancerClass
                          message: "loadBalancerClass needs type: LoadBalancer"
                          rule: (has(self.type) && self.type == 'LoadBalancer') ||
                            !has(self.loadBalancerClass)
                        - fieldPath: .loadBalancerClass
                          message: "Kubernetes cannot change, add or remove the loadBalancerClass\
                            \ of a load balancer. First set type: ClusterIP without\
                            \ the other loadBalancer fields, which deletes the load\
                            \ balancer and its address. Then set type: LoadBalancer\
                            \ with the new class"
                          rule: '!(has(self.type) && self.type == ''LoadBalancer'')
                            || !has(oldSelf.type) || oldSelf.type != ''LoadBalancer''
                            || (has(self.loadBalancerClass) == has(oldSelf.loadBalancerClass)
                            && (!has(self.loadBalancerClass) || self.loadBalancerClass
                            == oldSelf.loadBalancerClass))'
                        - fieldPath: .nodePort
                          message: "nodePort needs type: NodePort or LoadBalancer"
                          rule: (has(self.type) && self.type != 'ClusterIP') || !has(self.nodePort)
                        - fieldPath: .externalTrafficPolicy
                          message: "externalTrafficPolicy needs type: NodePort or\
                            \ LoadBalancer"
                          rule: (has(self.type) && self.type != 'ClusterIP') || !has(self.externalTrafficPolicy)
                        - fieldPath: .labels
                          message: "service.labels: the operator sets app.kubernetes.io/name,\
                            \ instance and managed-by, and all labels of shardwright.dev:\
                            \ use another key"
                          rule: "!has(self.labels) || self.labels.all(k, !k.startsWith('shardwright.dev/')\
                            \ && !(k in ['app.kubernetes.io/name', 'app.kubernetes.io/instance',\
                            \ 'app.kubernetes.io/managed-by']))"
                    tls:
                      description: "TLS of the HTTP port. Default: enabled, with a\
                        \ certificate that the operator issues."
                      properties:
                        disabled:
                          description: "true: plain HTTP, for example behind a service\
                            \ mesh. Default false."
                          type: boolean
                        secretName:
                          description: "Secret with your own certificate: tls.crt\
                            \ (with intermediates), tls.key and, if the authority\
                            \ is private, ca.crt. Default: the operator issues one."
                          maxLength: 253
                          minLength: 1
                          type: string
                        subjectAltNames:
                          description: "More host names and IP addresses for the certificate\
                            \ that the operator issues. It always has the names of\
                            \ the Service, localhost, and the host of publicBaseUrl."
                          items:
                            type: string
                            maxLength: 253
                          maxItems: 50
                          type: array
                      type: object
                      x-kubernetes-validations:
                        - message: "http.tls: secretName cannot be used with disabled:\
                            \ true: remove one of the two"
                          rule: '!(has(self.secretName) && has(self.disabled) && self.disabled)'
                        - fieldPath: .subjectAltNames
                          message: "http.tls: subjectAltNames are for the certificate\
                            \ that the operator issues: your own certificate (secretName)\
                            \ already has its names; remove one of the two"
                          rule: '!has(self.subjectAltNames) || size(self.subjectAltNames)
                            == 0 || !(has(self.secretName) || (has(self.disabled)
                            && self.disabled))'
                  type: object
                image:
                  description: "Image of Kibana. Default: docker.elastic.co/kibana/kibana:<version>,\
                    \ or the same in the registry that the operator is configured\
                    \ with (CONTAINER_REGISTRY)."
                  maxLength: 500
                  minLength: 1
                  type: string
                metadata:
                  description: Labels and annotations for every object that the operator
                    creates for Kibana. A change restarts Kibana.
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
                      message: "metadata.annotations: the operator sets all annotations\
                        \ of shardwright.dev: use another key"
                      rule: "!has(self.annotations) || self.annotations.all(k, !k.startsWith('shardwright.dev/'))"
                    - fieldPath: .labels
                      message: "metadata.labels: a value must contain only letters,\
                        \ digits, -, _ and ., and begin and end with a letter or digit"
                      rule: "!has(self.labels) || self.labels.all(k, self.labels[k].matches('^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$'))"
                paused:
                  description: "true: the operator changes nothing for this Kibana,\
                    \ but still updates the status. Default false."
                  type: boolean
                podTemplate:
                  description: "Changes to the pod template: labels, annotations,\
                    \ env, tolerations, sidecars and so on, merged as in an ElasticCluster.\
                    \ The name of the Kibana container is kibana."
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
                  nullable: true
                podUser:
                  description: "Image: user 1000, as in the official image. Platform:\
                    \ the pods do not ask for a user, and the platform sets it. Use\
                    \ this on OpenShift. Default: the podUser of the ElasticCluster,\
                    \ or Image for an external cluster."
                  enum:
                    - Image
                    - Platform
                  type: string
                publicBaseUrl:
                  description: "The address at which users open Kibana, for example\
                    \ https://kibana.example.org. Kibana uses it in links, such as\
                    \ those in alerts."
                  maxLength: 1000
                  minLength: 1
                  type: string
                  x-kubernetes-validations:
                    - message: "publicBaseUrl must be http://host or https://host,\
                        \ with port and path if needed"
                      rule: "isURL(self) && url(self).getScheme() in ['http', 'https']\
                        \ && url(self).getQuery().size() == 0 && !self.matches('[@<>\"\
                        ]')"
                replicas:
                  default: 1
                  description: Number of pods. Default 1. 0 stops Kibana and keeps
                    everything.
                  maximum: 100
                  minimum: 0
                  type: integer
                resources:
                  description: "CPU and memory of the Kibana container. Default: 2Gi\
                    \ of memory, requested and limited, and no CPU request."
                  properties:
                    limits:
                      type: object
                      description: "What the container may use at most, for example\
                        \ memory: 2Gi."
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
                      description: "What the scheduler reserves, for example cpu:\
                        \ 500m, memory: 2Gi."
                      x-kubernetes-preserve-unknown-fields: true
                      properties:
                        memory:
                          anyOf:
                            - type: integer
                            - type: string
                          x-kubernetes-int-or-string: true
                          maxLength: 32
                  type: object
                secureSettings:
                  description: "Secrets whose keys are settings of Kibana that must\
                    \ stay secret, for example xpack.actions.preconfigured.mail.secrets.password.\
                    \ A change restarts Kibana."
                  items:
                    properties:
                      entries:
                        description: "The keys to use, and the names of their settings.\
                          \ Other keys of the Secret are ignored. Default: all keys,\
                          \ each as the setting of the same name."
                        items:
                          properties:
                            key:
                              description: A key of the Secret.
                              maxLength: 253
                              minLength: 1
                              type: string
                            path:
                              description: "The name of the setting that gets the\
                                \ value of this key. Default: the key."
                              maxLength: 253
                              minLength: 1
                              type: string
                          required:
                            - key
                          type: object
                        maxItems: 100
                        type: array
                      secretName:
                        description: Name of a Secret in this namespace.
                        maxLength: 253
                        minLength: 1
                        type: string
                    required:
                      - secretName
                    type: object
                  maxItems: 100
                  type: array
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys:
                    - secretName
                snapshotBeforeUpgrade:
                  description: "true (default): if the cluster has a SnapshotRepository\
                    \ that is not read-only, Kibana is upgraded only after a Snapshot\
                    \ has stored the saved objects, because nothing else can undo\
                    \ the upgrade. It goes to the repository of the cluster's restoreFrom,\
                    \ or of an active SnapshotSchedule that saves the feature state\
                    \ kibana. false: Kibana is upgraded without a Snapshot."
                  type: boolean
                userSecretSuffix:
                  description: "With clusterRef, the operator stores the user of Kibana\
                    \ in the Secret <name>-kibana-user-<suffix>. Set it if a Kibana\
                    \ of ECK has the same name, because ECK uses <name>-kibana-user.\
                    \ A change gives Kibana a new password. Default: no suffix."
                  maxLength: 20
                  minLength: 1
                  type: string
                  x-kubernetes-validations:
                    - message: "userSecretSuffix must contain only lower-case letters\
                        \ and digits, for example own"
                      rule: "self.matches('^[a-z0-9]+$')"
                version:
                  description: "Version of Kibana, for example 9.5.3. It cannot be\
                    \ newer than the cluster, and needs the same major version; an\
                    \ existing Kibana can also have 7.17 with 8.x, and 8.18 or 8.19\
                    \ with 9.x. Default: the version of the cluster; after an upgrade\
                    \ of the cluster, the new one as soon as all nodes have it."
                  maxLength: 20
                  type: string
                  x-kubernetes-validations:
                    - message: "version is not supported: use 7.17.x, 8.x.y or 9.x.y,\
                        \ for example 9.5.3"
                      rule: "self.matches('^(7[.]17|[89][.](0|[1-9][0-9]?))[.](0|[1-9][0-9]?)$')"
              type: object
              x-kubernetes-validations:
                - message: "exactly one of clusterRef and external must be set: the\
                    \ cluster that Kibana shows"
                  rule: has(self.clusterRef) != has(self.external)
                - fieldPath: .external.flavor
                  message: "external.flavor must be Elasticsearch: Kibana does not\
                    \ work with OpenSearch"
                  rule: '!has(self.external) || !has(self.external.flavor) || self.external.flavor
                    == ''Elasticsearch'''
                - fieldPath: .publicBaseUrl
                  message: "publicBaseUrl must end with basePath, for example publicBaseUrl:\
                    \ https://example.org/kibana with basePath: /kibana"
                  rule: "!has(self.publicBaseUrl) || !isURL(self.publicBaseUrl) ||\
                    \ (has(self.basePath) ? url(self.publicBaseUrl).getEscapedPath()\
                    \ == self.basePath : url(self.publicBaseUrl).getEscapedPath()\
                    \ in ['', '/'])"
                - fieldPath: .resources
                  message: "resources: every request and limit must be a quantity,\
                    \ for example cpu: 500m, memory: 2Gi"
                  rule: (!has(self.resources) || !has(self.resources.limits) || !has(self.resources.limits.memory)
                    || type(self.resources.limits.memory) == int || isQuantity(self.resources.limits.memory))
                    && (!has(self.resources) || !has(self.resources.requests) || !has(self.resources.requests.memory)
                    || type(self.resources.requests.memory) == int || isQuantity(self.resources.requests.memory))
                - fieldPath: .resources
                  message: "resources: a request must not be above its limit; for\
                    \ memory set both to the same value"
                  rule: '!has(self.resources) || !has(self.resources.limits) || !has(self.resources.requests)
                    || !has(self.resources.requests.memory) || !has(self.resources.limits.memory)
                    || !isQuantity(string(self.resources.requests.memory)) || !isQuantity(string(self.resources.limits.memory))
                    || quantity(string(self.resources.requests.memory)).compareTo(quantity(string(self.resources.limits.memory)))
                    <= 0'
            status:
              description: The observed state. Set by the operator; do not edit.
              properties:
                conditions:
                  description: "Ready: all pods answer requests. Reconciling: a change\
                    \ is in progress. Stalled: a user must do something."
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
                observedGeneration:
                  description: The metadata.generation to which this status belongs.
                  type: integer
                progress:
                  description: "While Kibana waits for the upgrade of its cluster\
                    \ or for a Snapshot: a value that changes with their progress."
                  type: string
                readyReplicas:
                  description: Number of pods that answer requests.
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
                replicas:
                  description: Number of pods.
                  type: integer
                selector:
                  description: "Labels of the pods, for kubectl scale and autoscalers."
                  type: string
                trustedAuthorities:
                  description: Digest of the cluster's certificate authorities with
                    which all pods have started. A cluster that replaces its authorities
                    waits for it.
                  type: string
                version:
                  description: "The version that the pods run. During an upgrade,\
                    \ the earlier one."
                  type: string
                waitingSince:
                  description: "While a change is in progress: when it last made progress\
                    \ (RFC 3339)."
                  type: string
              type: object
              default:
                observedGeneration: -1
          type: object
          x-kubernetes-validations:
            - message: "metadata.name must begin with a letter, contain only lower-case\
                \ letters, digits and -, and have at most 40 characters: a Service\
                \ is named after it"
              rule: "self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$') &&\
                \ size(self.metadata.name) <= 40"
          required:
            - spec
      served: true
      storage: true
      subresources:
        scale:
          labelSelectorPath: .status.selector
          specReplicasPath: .spec.replicas
          statusReplicasPath: .status.replicas
        status: {}
