# Generated from src/main/java/dev/shardwright/api: do not edit, run make crds.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: elasticclusters.shardwright.dev
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: "Delete=false,Prune=false"
    kustomize.toolkit.fluxcd.io/prune: disabled
    kapp.k14s.io/delete-strategy: orphan
    client.lifecycle.config.k8s.io/deletion: detach
spec:
  group: shardwright.dev
  names:
    kind: ElasticCluster
    categories:
      - shardwright
    plural: elasticclusters
    shortNames:
      - esc
    singular: elasticcluster
  scope: Namespaced
  versions:
    - additionalPrinterColumns:
        - name: Ready
          type: string
          jsonPath: ".status.conditions[?(@.type=='Ready')].status"
        - name: Health
          type: string
          jsonPath: .status.health
        - name: Nodes
          type: string
          jsonPath: .status.nodes
        - name: Version
          type: string
          jsonPath: .status.version
        - name: State
          type: string
          jsonPath: .status.verdict.state
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
        - name: UUID
          type: string
          jsonPath: .status.clusterUUID
          priority: 1
        - name: Recovery
          type: string
          jsonPath: .status.recoveryPoint.outcome
          priority: 1
        - name: Snapshot
          type: string
          jsonPath: .status.recoveryPoint.snapshot
          priority: 1
        - name: Snapshot age
          type: date
          jsonPath: .status.recoveryPoint.startedAt
          priority: 1
        - name: Missing
          type: integer
          jsonPath: .status.recoveryPoint.missing.count
          priority: 1
        - name: Overdue at
          type: string
          jsonPath: .status.recoveryPoint.overdueAt
          priority: 1
        - name: Waiting for
          type: string
          jsonPath: .status.waitingFor
          priority: 1
        - name: Cause
          type: string
          jsonPath: .status.verdict.cause
          priority: 1
      name: v1alpha1
      schema:
        openAPIV3Schema:
          description: An Elasticsearch cluster.
          properties:
            spec:
              description: The desired state of the cluster.
              properties:
                auth:
                  description: "Additional users and roles. The password of the built-in\
                    \ user elastic is in the Secret <cluster>-elastic-user, unless\
                    \ elasticUser names another one."
                  properties:
                    elasticUser:
                      description: "Your own Secret with the password of the user\
                        \ elastic, in the key password. The operator only reads it.\
                        \ Default: the operator generates a password in the Secret\
                        \ <cluster>-elastic-user."
                      properties:
                        secretName:
                          description: Name of a Secret in the namespace of the cluster.
                          maxLength: 253
                          minLength: 1
                          type: string
                      required:
                        - secretName
                      type: object
                    grants:
                      description: "Other namespaces whose ElasticUsers may use this\
                        \ cluster, and the roles that they may have."
                      items:
                        properties:
                          namespace:
                            description: The name of the namespace. There are no wildcards.
                            maxLength: 63
                            minLength: 1
                            pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                            type: string
                          roles:
                            description: The names of the roles that its ElasticUsers
                              may have. There are no wildcards. A user with any other
                              role has no access.
                            items:
                              type: string
                              maxLength: 255
                            maxItems: 100
                            minItems: 1
                            type: array
                        required:
                          - namespace
                          - roles
                        type: object
                      maxItems: 500
                      type: array
                      x-kubernetes-list-type: map
                      x-kubernetes-list-map-keys:
                        - namespace
                    roles:
                      description: "Secrets with role definitions: the key roles.yml,\
                        \ in the format of Elasticsearch's roles.yml."
                      items:
                        properties:
                          secretName:
                            description: Name of a Secret in the namespace of the
                              cluster.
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
                    userFiles:
                      description: "Secrets with files of Elasticsearch's file realm:\
                        \ the key users (lines name:hash), users_roles (lines role:user,user),\
                        \ or both."
                      items:
                        properties:
                          secretName:
                            description: Name of a Secret in the namespace of the
                              cluster.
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
                    users:
                      description: "Users of the file realm, one Secret each: username,\
                        \ password and roles (comma-separated)."
                      items:
                        properties:
                          secretName:
                            description: Name of a Secret in the namespace of the
                              cluster.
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
                  type: object
                certificates:
                  description: The certificate authorities that the operator creates
                    for the cluster.
                  properties:
                    authoritySecretName:
                      description: "Secret with your own certificate authority, which\
                        \ issues the certificates of the nodes: tls.crt (with intermediates),\
                        \ tls.key and optionally ca.crt, or ca.crt and ca.key. Whoever\
                        \ has a certificate from it can join the cluster. Setting,\
                        \ renewing or removing it restarts no node. Default: the operator\
                        \ creates authorities."
                      maxLength: 253
                      minLength: 1
                      type: string
                    rotationTrigger:
                      description: "Change this to any new text to replace both certificate\
                        \ authorities (transport and HTTP). All nodes trust the new\
                        \ ones before a certificate from them is used, and trust the\
                        \ old ones until no certificate from them is used. No node\
                        \ restarts."
                      maxLength: 100
                      type: string
                  type: object
                clusterName:
                  description: "The setting cluster.name, which Elasticsearch shows\
                    \ to clients and in logs. Default: the name of this resource.\
                    \ It cannot be changed, added or removed later. The names of Kubernetes\
                    \ objects do not depend on it."
                  maxLength: 253
                  minLength: 1
                  type: string
                  x-kubernetes-validations:
                    - message: "clusterName cannot contain a colon, ${ or control\
                        \ characters, and cannot begin or end with a space"
                      rule: "self.matches(r'^[^:\\pC\\pZ]+( +[^:\\pC\\pZ]+)*$') &&\
                        \ !self.contains('${')"
                config:
                  description: "Settings in elasticsearch.yml for all pools, flat\
                    \ or nested. Settings that the operator sets itself (cluster.name,\
                    \ node.roles, discovery, TLS, ...) are refused: the condition\
                    \ Stalled names them."
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
                  nullable: true
                hibernate:
                  description: "true: all nodes are stopped at the same time, without\
                    \ draining, and their volumes are kept. When it is false again,\
                    \ the nodes start with the same data. Default false."
                  type: boolean
                http:
                  description: "The HTTP port: certificate and Service."
                  properties:
                    service:
                      description: "The Service <cluster>-http, which clients use."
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
                        pools:
                          description: "The names of the pools whose nodes get requests,\
                            \ for example all without the role master. Default: all\
                            \ pools. A change restarts no node."
                          items:
                            type: string
                            maxLength: 63
                          maxItems: 30
                          type: array
                          x-kubernetes-list-type: set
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
                        clientAuthentication:
                          description: "None (default): nodes ask clients for no certificate.\
                            \ Optional: they refuse a certificate that they do not\
                            \ trust. Required: they also refuse clients without one.\
                            \ Clients still need a password or an API key. The operator\
                            \ and Kibana use the certificate in the Secret <cluster>-client-certificate,\
                            \ and applications can use it too. A change restarts the\
                            \ nodes one by one."
                          enum:
                            - None
                            - Optional
                            - Required
                          type: string
                        clientCAs:
                          description: "More certificate authorities whose clients\
                            \ the nodes accept, with clientAuthentication Optional\
                            \ or Required. At most 128 KiB of certificates. A change\
                            \ restarts no node."
                          items:
                            properties:
                              configMapName:
                                description: Name of a ConfigMap in this namespace.
                                maxLength: 253
                                minLength: 1
                                type: string
                              key:
                                description: "The key with one or more certificates\
                                  \ in PEM format. Default: ca.crt."
                                maxLength: 253
                                minLength: 1
                                type: string
                              secretName:
                                description: Name of a Secret in this namespace.
                                maxLength: 253
                                minLength: 1
                                type: string
                            type: object
                            x-kubernetes-validations:
                              - message: set either configMapName or secretName
                                rule: has(self.configMapName) != has(self.secretName)
                          maxItems: 20
                          type: array
                        disabled:
                          description: "true: plain HTTP, so passwords are sent unencrypted.\
                            \ Default false. It can change only while no node runs,\
                            \ for example with hibernate: true."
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
                            \ that the operator issues, for example search.example.org.\
                            \ It always has the names of the Services, localhost,\
                            \ and the address of a Service of type LoadBalancer. Nodes\
                            \ load a changed certificate without a restart."
                          items:
                            type: string
                            maxLength: 253
                          maxItems: 200
                          type: array
                        trustSecrets:
                          description: "Names of your Secrets from which clients read\
                            \ the authorities. The operator keeps ca.crt in them up\
                            \ to date, and also tls.crt if there is no tls.key. Each\
                            \ needs the annotation shardwright.dev/authorities-of\
                            \ with the name of the cluster. With secretName, they\
                            \ and <cluster>-http-certs also get the operator's authority,\
                            \ so that you can remove secretName later."
                          items:
                            type: string
                            maxLength: 253
                          maxItems: 20
                          type: array
                          x-kubernetes-list-type: set
                      type: object
                      x-kubernetes-validations:
                        - message: "http.tls: secretName cannot be used with disabled:\
                            \ true: remove one of the two"
                          rule: '!(has(self.secretName) && has(self.disabled) && self.disabled)'
                        - fieldPath: .subjectAltNames
                          message: "http.tls: subjectAltNames are for the certificate\
                            \ that the operator issues: your own certificate (secretName)\
                            \ already has its names; remove one of the two, or prepare\
                            \ a change with trustSecrets"
                          rule: '!has(self.subjectAltNames) || size(self.subjectAltNames)
                            == 0 || !((has(self.secretName) && !has(self.trustSecrets))
                            || (has(self.disabled) && self.disabled))'
                  type: object
                  x-kubernetes-validations:
                    - message: "http.tls: clientAuthentication and clientCAs need\
                        \ TLS: remove them, or remove disabled: true"
                      rule: '!has(self.tls) || !has(self.tls.disabled) || !self.tls.disabled
                        || ((!has(self.tls.clientAuthentication) || self.tls.clientAuthentication
                        == ''None'') && (!has(self.tls.clientCAs) || size(self.tls.clientCAs)
                        == 0))'
                image:
                  description: "Image of Elasticsearch. Default: docker.elastic.co/elasticsearch/elasticsearch:<version>,\
                    \ or the same in the registry that the operator is configured\
                    \ with (CONTAINER_REGISTRY)."
                  maxLength: 500
                  minLength: 1
                  type: string
                kernel:
                  description: Kernel settings of the hosts.
                  properties:
                    maxMapCount:
                      description: "The kernel setting vm.max_map_count: how many\
                        \ memory-mapped areas a process can have."
                      properties:
                        mode:
                          description: "InitContainer: a privileged init container\
                            \ raises the value on the host. AssumeConfigured: the\
                            \ value is already set on the hosts; on a host with a\
                            \ lower value the node does not start, and the status\
                            \ names the host. DisableMmap: Elasticsearch does not\
                            \ use memory mapping, which is slower. Default: as InitContainer\
                            \ if the namespace allows that. Otherwise the pods have\
                            \ no privilege, and each uses memory mapping if its host\
                            \ has 262144."
                          enum:
                            - AssumeConfigured
                            - DisableMmap
                            - InitContainer
                          type: string
                        value:
                          description: "The lowest value that a host must have. A\
                            \ higher value is not changed. Default: 1048576 for the\
                            \ init container, and 262144 with AssumeConfigured."
                          maximum: 2147483647
                          minimum: 65530
                          type: integer
                      type: object
                  type: object
                license:
                  description: "The Secret with a paid license: the JSON file from\
                    \ Elastic, also one for ECK, as its only key or under the key\
                    \ license. It is installed without a restart, and again when it\
                    \ changes. Without this field, the cluster keeps the license that\
                    \ it has. A new cluster has the basic license."
                  properties:
                    secretName:
                      description: Name of a Secret in the namespace of the cluster.
                      maxLength: 253
                      minLength: 1
                      type: string
                  required:
                    - secretName
                  type: object
                metadata:
                  description: "Labels and annotations for every object that the operator\
                    \ creates for the cluster: pods, Services, Secrets, volume claims\
                    \ and others. A change restarts no node."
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
                networkPolicy:
                  description: The NetworkPolicy of the cluster.
                  properties:
                    disabled:
                      description: "true: no NetworkPolicy. Default false: only the\
                        \ nodes of the cluster can connect to the transport port,\
                        \ and httpFrom says who can connect to the HTTP port."
                      type: boolean
                    httpFrom:
                      description: "Who may connect to the HTTP port, as in the field\
                        \ from of a NetworkPolicy. The operator adds itself, the nodes,\
                        \ and the Kibanas and the Jobs of copies in this namespace.\
                        \ An empty list admits only these. Default: all clients. If\
                        \ a NetworkPolicy limits the ingress of the whole namespace,\
                        \ a new cluster waits for this field. A change restarts no\
                        \ node."
                      items:
                        properties:
                          ipBlock:
                            properties:
                              cidr:
                                type: string
                                description: "A range, for example 10.0.0.0/8."
                              except:
                                items:
                                  type: string
                                type: array
                                description: Ranges in it that are left out.
                            type: object
                            description: Addresses outside of Kubernetes.
                            required:
                              - cidr
                          namespaceSelector:
                            properties:
                              matchExpressions:
                                items:
                                  properties:
                                    key:
                                      type: string
                                      description: The key of a label.
                                    operator:
                                      type: string
                                      description: "In, NotIn, Exists or DoesNotExist."
                                    values:
                                      items:
                                        type: string
                                      type: array
                                      description: The values for In and NotIn.
                                  type: object
                                  required:
                                    - key
                                    - operator
                                type: array
                                description: Requirements that must all be met.
                              matchLabels:
                                additionalProperties:
                                  type: string
                                type: object
                                description: Labels that must have these values.
                                nullable: true
                            type: object
                            description: "Namespaces by their labels. {} selects all."
                          podSelector:
                            properties:
                              matchExpressions:
                                items:
                                  properties:
                                    key:
                                      type: string
                                      description: The key of a label.
                                    operator:
                                      type: string
                                      description: "In, NotIn, Exists or DoesNotExist."
                                    values:
                                      items:
                                        type: string
                                      type: array
                                      description: The values for In and NotIn.
                                  type: object
                                  required:
                                    - key
                                    - operator
                                type: array
                                description: Requirements that must all be met.
                              matchLabels:
                                additionalProperties:
                                  type: string
                                type: object
                                description: Labels that must have these values.
                                nullable: true
                            type: object
                            description: "Pods by their labels. Without namespaceSelector:\
                              \ in this namespace."
                        type: object
                      maxItems: 100
                      type: array
                  type: object
                  x-kubernetes-validations:
                    - fieldPath: .httpFrom
                      message: "networkPolicy.httpFrom has no effect with disabled:\
                        \ true: remove one of them"
                      rule: '!has(self.httpFrom) || !has(self.disabled) || !self.disabled'
                    - fieldPath: .httpFrom
                      message: "networkPolicy.httpFrom: an entry needs podSelector,\
                        \ namespaceSelector or both, or else only ipBlock"
                      rule: "!has(self.httpFrom) || self.httpFrom.all(p, has(p.ipBlock)\
                        \ != (has(p.podSelector) || has(p.namespaceSelector)))"
                nodePools:
                  description: Pools of nodes. All nodes of a pool have the same configuration.
                  items:
                    properties:
                      autoscaling:
                        description: "The operator changes the number of nodes and\
                          \ the size of the volumes, depending on disk usage and number\
                          \ of shards. Only for pools with a data role. The current\
                          \ sizes are in status.autoscaling; the operator does not\
                          \ change the spec. Before you remove this entry, copy these\
                          \ sizes to replicas and storage.size: without autoscaling,\
                          \ the pool gets the number of nodes in replicas."
                        properties:
                          diskPercent:
                            description: "Target for the total disk usage of the pool,\
                              \ in percent. Above it, volumes grow or a node is added.\
                              \ A node is removed only if the disk usage of the other\
                              \ nodes stays below this value minus 15. Default 75,\
                              \ which is below Elasticsearch's low disk watermark\
                              \ (85, or more for large disks)."
                            maximum: 95
                            minimum: 30
                            type: integer
                          maxReplicas:
                            description: "Highest number of nodes. If you lower it\
                              \ below the current number, nodes are drained and removed.\
                              \ If it equals minReplicas, only volumes grow."
                            maximum: 500
                            minimum: 1
                            type: integer
                          maxStorage:
                            description: "Largest size of each volume of the pool,\
                              \ for example 500Gi. Volumes grow before nodes are added,\
                              \ and never shrink. The StorageClass must allow volume\
                              \ expansion. Default: the operator does not resize volumes."
                            maxLength: 30
                            type: string
                            x-kubernetes-validations:
                              - message: "autoscaling.maxStorage must be a positive\
                                  \ quantity, for example 500Gi"
                                rule: isQuantity(self) && quantity(self).isGreaterThan(quantity('0'))
                          minReplicas:
                            description: "Lowest number of nodes. If you raise it\
                              \ above the current number, nodes are added at once."
                            maximum: 500
                            minimum: 1
                            type: integer
                          scaleDownCooldown:
                            description: "A node is removed when one node fewer has\
                              \ been enough for this long, for example 1h30m. Default\
                              \ 1h."
                            maxLength: 16
                            type: string
                            x-kubernetes-validations:
                              - message: "autoscaling.scaleDownCooldown: use hours,\
                                  \ minutes and seconds, at least 10s, for example\
                                  \ 90s, 5m or 1h30m"
                                rule: "self.matches('^([0-9]{1,4}h)?([0-9]{1,5}m)?([0-9]{1,6}s)?$')\
                                  \ && duration(self) >= duration('10s')"
                          scaleUpCooldown:
                            description: "Shortest time between a change of size and\
                              \ the next increase, for example 90s or 5m. Default\
                              \ 5m."
                            maxLength: 16
                            type: string
                            x-kubernetes-validations:
                              - message: "autoscaling.scaleUpCooldown: use hours,\
                                  \ minutes and seconds, at least 10s, for example\
                                  \ 90s, 5m or 1h30m"
                                rule: "self.matches('^([0-9]{1,4}h)?([0-9]{1,5}m)?([0-9]{1,6}s)?$')\
                                  \ && duration(self) >= duration('10s')"
                          shardsPerNode:
                            description: "Target for the number of shards per node,\
                              \ primaries and replicas. Above it, a node is added.\
                              \ A node is removed only if the other nodes stay within\
                              \ 80 percent of it. Default 900: at 1000 (cluster.max_shards_per_node),\
                              \ Elasticsearch refuses to create indices."
                            maximum: 10000
                            minimum: 1
                            type: integer
                        required:
                          - maxReplicas
                          - minReplicas
                        type: object
                        x-kubernetes-validations:
                          - fieldPath: .minReplicas
                            message: autoscaling.minReplicas must not be above autoscaling.maxReplicas
                            rule: self.minReplicas <= self.maxReplicas
                      config:
                        description: "Settings in elasticsearch.yml for this pool,\
                          \ flat (cluster.routing.x: y) or nested. They override spec.config.\
                          \ Settings that the operator sets itself are refused: the\
                          \ condition Stalled names them."
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      heap:
                        description: "Java heap, for example 4Gi. As in -Xmx, 4g means\
                          \ 4Gi and 512m means 512Mi. As in Kubernetes, G and M are\
                          \ powers of 1000. Default: half of the memory limit of the\
                          \ Elasticsearch container, at most 31Gi (above that the\
                          \ JVM loses compressed object pointers)."
                        maxLength: 30
                        type: string
                        x-kubernetes-validations:
                          - message: "heap must be a positive quantity, for example\
                              \ 1Gi or 400Mi, or a size as in -Xmx, for example 1g\
                              \ or 400m"
                            rule: "(isQuantity(self) && quantity(self).isGreaterThan(quantity('0')))\
                              \ || self.matches('^[1-9][0-9]{0,6}g$')"
                      name:
                        description: "Name of the pool, unique in the cluster. The\
                          \ StatefulSet is called <cluster>-<pool>, its nodes <cluster>-<pool>-0\
                          \ and so on."
                        maxLength: 30
                        type: string
                        x-kubernetes-validations:
                          - message: "name of a pool must contain only lower-case\
                              \ letters, digits and -, and begin and end with a letter\
                              \ or digit"
                            rule: "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')"
                      podTemplate:
                        description: "Changes to the pod template: labels, annotations,\
                          \ env, tolerations, node selector, sidecars, service account\
                          \ and so on. The name of the Elasticsearch container is\
                          \ elasticsearch. Lists whose entries have names (containers,\
                          \ env, volumes) are merged by name, and affinity rules and\
                          \ tolerations are added. Init containers without an image\
                          \ use the image of Elasticsearch. Labels, volumes, environment\
                          \ variables and Elasticsearch settings that the operator\
                          \ sets cannot be changed: the condition Stalled names them."
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      replicas:
                        description: "Number of nodes. With 0, the nodes are drained\
                          \ and removed, and the pool stays. With autoscaling: the\
                          \ initial number; the current one is in status.autoscaling."
                        maximum: 500
                        type: integer
                        x-kubernetes-validations:
                          - message: replicas must not be negative
                            rule: self >= 0
                      resources:
                        description: "CPU and memory of the Elasticsearch container.\
                          \ Default: 2Gi of memory, requested and limited, and no\
                          \ CPU request. Set requests.memory equal to limits.memory:\
                          \ the condition Stalled reports a request above its limit.\
                          \ You can also set them in podTemplate, but not both to\
                          \ different values."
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
                      roles:
                        description: "Roles of the nodes, as in node.roles. An empty\
                          \ list means coordinating-only nodes. Of the pools with\
                          \ nodes, at least one must have master, and one data or\
                          \ data_content. Without data, a new cluster also needs data_hot:\
                          \ the condition Stalled reports it."
                        items:
                          enum:
                            - data
                            - data_cold
                            - data_content
                            - data_frozen
                            - data_hot
                            - data_warm
                            - ingest
                            - master
                            - ml
                            - remote_cluster_client
                            - transform
                            - voting_only
                          type: string
                        maxItems: 12
                        type: array
                        x-kubernetes-list-type: set
                      service:
                        description: "The Service <cluster>-<pool>-pool, for the HTTP\
                          \ port of the nodes of this pool. {} is sufficient. Default:\
                          \ none. It is deleted when you remove this entry. A change\
                          \ restarts no node."
                        properties:
                          annotations:
                            additionalProperties:
                              type: string
                            description: "Annotations of the Service, for example\
                              \ those a load balancer controller reads."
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
                              \ Default: that of the Kubernetes cluster. It cannot\
                              \ change while the type is LoadBalancer."
                            maxLength: 317
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                              - message: loadBalancerClass must be a name such as
                                  internal or example.com/internal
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
                              \ the port on each Kubernetes node. It must be free,\
                              \ and in the range of the Kubernetes cluster, usually\
                              \ 30000 to 32767. Default: the port that the Service\
                              \ has, or one that Kubernetes selects."
                            maximum: 65535
                            minimum: 1
                            type: integer
                          type:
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
                            rule: (has(self.type) && self.type == 'LoadBalancer')
                              || !has(self.loadBalancerSourceRanges) || size(self.loadBalancerSourceRanges)
                              == 0
                          - fieldPath: .loadBalancerClass
                            message: "loadBalancerClass needs type: LoadBalancer"
                            rule: (has(self.type) && self.type == 'LoadBalancer')
                              || !has(self.loadBalancerClass)
                          - fieldPath: .loadBalancerClass
                            message: "Kubernetes cannot change, add or remove the\
                              \ loadBalancerClass of a load balancer. First set type:\
                              \ ClusterIP without the other loadBalancer fields, which\
                              \ deletes the load balancer and its address. Then set\
                              \ type: LoadBalancer with the new class"
                            rule: '!(has(self.type) && self.type == ''LoadBalancer'')
                              || !has(oldSelf.type) || oldSelf.type != ''LoadBalancer''
                              || (has(self.loadBalancerClass) == has(oldSelf.loadBalancerClass)
                              && (!has(self.loadBalancerClass) || self.loadBalancerClass
                              == oldSelf.loadBalancerClass))'
                          - fieldPath: .nodePort
                            message: "nodePort needs type: NodePort or LoadBalancer"
                            rule: (has(self.type) && self.type != 'ClusterIP') ||
                              !has(self.nodePort)
                          - fieldPath: .externalTrafficPolicy
                            message: "externalTrafficPolicy needs type: NodePort or\
                              \ LoadBalancer"
                            rule: (has(self.type) && self.type != 'ClusterIP') ||
                              !has(self.externalTrafficPolicy)
                          - fieldPath: .labels
                            message: "service.labels: the operator sets app.kubernetes.io/name,\
                              \ instance and managed-by, and all labels of shardwright.dev:\
                              \ use another key"
                            rule: "!has(self.labels) || self.labels.all(k, !k.startsWith('shardwright.dev/')\
                              \ && !(k in ['app.kubernetes.io/name', 'app.kubernetes.io/instance',\
                              \ 'app.kubernetes.io/managed-by']))"
                      storage:
                        description: The volume of each node.
                        properties:
                          metadata:
                            description: "Labels and annotations for the volume claims\
                              \ alone. They win over those of the cluster's spec.metadata.\
                              \ A change reaches the existing claims, and restarts\
                              \ no node."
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
                                message: "metadata.labels: a value must contain only\
                                  \ letters, digits, -, _ and ., and begin and end\
                                  \ with a letter or digit"
                                rule: "!has(self.labels) || self.labels.all(k, self.labels[k].matches('^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$'))"
                          replaceLostVolumeAfter:
                            description: "For volumes on the disk of one host. If\
                              \ the Kubernetes node has not existed for this time,\
                              \ for example 10m, and other nodes have all data, the\
                              \ operator deletes the volume claim, and the node starts\
                              \ with a new volume. Default: never. The operator needs\
                              \ an additional permission: deploy/lost-volumes."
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
                              \ to revert an increase that the volumes have not reached."
                            maxLength: 30
                            type: string
                            x-kubernetes-validations:
                              - message: "storage.size must be a positive quantity,\
                                  \ for example 100Gi"
                                rule: isQuantity(self) && quantity(self).isGreaterThan(quantity('0'))
                          storageClassName:
                            description: "StorageClass of the volumes. Default: the\
                              \ default class of the Kubernetes cluster. An empty\
                              \ string means no class, for volumes that were created\
                              \ by hand. It cannot change afterwards; to move to another\
                              \ class, add a pool and remove this one."
                            maxLength: 253
                            type: string
                          volumeAttributesClassName:
                            description: "VolumeAttributesClass of the volumes, which\
                              \ sets for example IOPS and throughput. Default: none.\
                              \ A change modifies the existing volumes without a restart.\
                              \ If you remove the field, they keep their class. It\
                              \ needs Kubernetes 1.34, or the feature gate VolumeAttributesClass."
                            maxLength: 253
                            minLength: 1
                            type: string
                            x-kubernetes-validations:
                              - message: "storage.volumeAttributesClassName must be\
                                  \ the name of a VolumeAttributesClass: lower-case\
                                  \ letters, digits, - and ."
                                rule: "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*$')"
                        required:
                          - size
                        type: object
                        x-kubernetes-validations:
                          - fieldPath: .storageClassName
                            message: "storage.storageClassName cannot change: add\
                              \ a pool with the other class and remove this one. If\
                              \ the cluster has not formed yet, delete this resource\
                              \ and its volume claims, and apply it again"
                            rule: has(self.storageClassName) == has(oldSelf.storageClassName)
                              && (!has(self.storageClassName) || self.storageClassName
                              == oldSelf.storageClassName)
                    required:
                      - name
                      - replicas
                      - roles
                      - storage
                    type: object
                    x-kubernetes-validations:
                      - fieldPath: .roles
                        message: "roles: voting_only needs the role master too"
                        rule: '!(''voting_only'' in self.roles) || ''master'' in self.roles'
                      - fieldPath: .resources.limits
                        message: "resources: every request and limit must be a quantity,\
                          \ for example cpu: 500m, memory: 2Gi"
                        rule: '!has(self.resources) || !has(self.resources.limits)
                          || !has(self.resources.limits.memory) || type(self.resources.limits.memory)
                          == int || isQuantity(self.resources.limits.memory)'
                      - fieldPath: .resources.requests
                        message: "resources: every request and limit must be a quantity,\
                          \ for example cpu: 500m, memory: 2Gi"
                        rule: '!has(self.resources) || !has(self.resources.requests)
                          || !has(self.resources.requests.memory) || type(self.resources.requests.memory)
                          == int || isQuantity(self.resources.requests.memory)'
                      - fieldPath: .heap
                        message: "heap must be below resources.limits.memory: Elasticsearch\
                          \ needs about the same amount of memory outside the heap;\
                          \ raise the limit, lower heap, or remove heap (default:\
                          \ half of the limit)"
                        messageExpression: "'heap (' + self.heap + ') must be below\
                          \ resources.limits.memory (' + string(self.resources.limits.memory)\
                          \ + '): Elasticsearch needs about the same amount of memory\
                          \ outside the heap; raise the limit, lower heap, or remove\
                          \ heap (default: half of the limit)'"
                        rule: "!has(self.heap) || !isQuantity(self.heap) || !has(self.resources)\
                          \ || !has(self.resources.limits) || !has(self.resources.limits.memory)\
                          \ || (type(self.resources.limits.memory) == int ? quantity(self.heap).asApproximateFloat()\
                          \ < double(self.resources.limits.memory) : quantity(self.heap).isLessThan(quantity(self.resources.limits.memory)))"
                      - fieldPath: .heap
                        message: "heap must be below the memory limit, which is 2Gi\
                          \ by default: set resources.limits.memory to about twice\
                          \ the heap"
                        rule: '!has(self.heap) || !isQuantity(self.heap) || has(self.podTemplate)
                          || (has(self.resources) && ((has(self.resources.limits)
                          && has(self.resources.limits.memory)) || (has(self.resources.requests)
                          && has(self.resources.requests.memory)))) || quantity(self.heap).isLessThan(quantity(''2Gi''))'
                      - fieldPath: .autoscaling
                        message: "autoscaling needs a pool with a data role and without\
                          \ data_frozen: frozen nodes always fill their disks with\
                          \ a cache"
                        rule: "!has(self.autoscaling) || (['data', 'data_content',\
                          \ 'data_hot', 'data_warm', 'data_cold'].exists(r, r in self.roles)\
                          \ && !('data_frozen' in self.roles))"
                      - fieldPath: .autoscaling
                        message: "autoscaling cannot change the number of master nodes:\
                          \ use a separate pool for data, or set minReplicas and maxReplicas\
                          \ to the same number, so that only volumes grow"
                        rule: '!has(self.autoscaling) || !(''master'' in self.roles)
                          || self.autoscaling.minReplicas == self.autoscaling.maxReplicas'
                      - fieldPath: .autoscaling.maxStorage
                        message: autoscaling.maxStorage must not be below storage.size
                        rule: '!has(self.autoscaling) || !has(self.autoscaling.maxStorage)
                          || !isQuantity(self.storage.size) || !isQuantity(self.autoscaling.maxStorage)
                          || quantity(self.autoscaling.maxStorage).compareTo(quantity(self.storage.size))
                          >= 0'
                  maxItems: 30
                  minItems: 1
                  type: array
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys:
                    - name
                paused:
                  description: "true: the operator changes nothing in this cluster,\
                    \ but still updates the status, removes its own shutdown registrations\
                    \ and temporary settings, ends the access of ElasticUsers, and\
                    \ applies ClusterContents. Default false."
                  type: boolean
                placement:
                  description: How nodes are spread over hosts and zones.
                  properties:
                    spread:
                      default: Preferred
                      description: "Required: a host runs at most one node of this\
                        \ cluster; a pod without a free host stays Pending. Preferred\
                        \ (default): two nodes on one host are avoided if possible.\
                        \ None: no rule."
                      enum:
                        - None
                        - Preferred
                        - Required
                      type: string
                    zoneKey:
                      description: "Label of Kubernetes nodes that names the zone:\
                        \ topology.kubernetes.io/zone, topology.kubernetes.io/region,\
                        \ or another one that the operator's administrator has allowed.\
                        \ When set, each pool is spread evenly over the zones and\
                        \ Elasticsearch keeps the copies of a shard in different zones.\
                        \ An operator for one namespace needs an additional permission:\
                        \ deploy/zones."
                      maxLength: 317
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                        - message: "placement.zoneKey must be the key of a node label,\
                            \ for example topology.kubernetes.io/zone"
                          rule: "self.matches('^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$')"
                  type: object
                plugins:
                  description: "Elasticsearch plugins that an init container installs\
                    \ before each start of a node: names of official plugins (analysis-icu),\
                    \ which are downloaded from artifacts.elastic.co, or URLs of ZIP\
                    \ files (https://, http://, file://). Plugins in the image are\
                    \ kept."
                  items:
                    type: string
                    maxLength: 255
                  maxItems: 30
                  type: array
                  x-kubernetes-validations:
                    - message: "plugins: use names such as analysis-icu, or URLs of\
                        \ ZIP files"
                      rule: "self.all(p, p.matches('^[A-Za-z0-9][!-~]*$'))"
                  x-kubernetes-list-type: set
                podTemplate:
                  description: "Changes to the pod template of all pools, as in nodePools[].podTemplate.\
                    \ A pool's own podTemplate and resources are merged into it, and\
                    \ win. A change restarts the nodes."
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
                  nullable: true
                podUser:
                  description: "Image (default): user 1000 and volume group 1000,\
                    \ as in the official image. Platform: the pods do not ask for\
                    \ a user or a volume group, and the platform sets them. Use this\
                    \ on OpenShift."
                  enum:
                    - Image
                    - Platform
                  type: string
                restoreFrom:
                  description: "If the cluster forms on empty volumes, it gets its\
                    \ newest complete backup from this repository before it serves\
                    \ clients. If another snapshot may be better, it stops and asks\
                    \ you to choose. It has no effect on a cluster that has served,\
                    \ so keep it in Git from the first day. Default: a new cluster\
                    \ whose writable repository has backups of another one serves\
                    \ no client, and asks."
                  properties:
                    before:
                      description: "Only snapshots that had ended at this time, for\
                        \ example 2026-11-22T09:30:00Z. It counts for one recovery:\
                        \ if the backups show a later one, the next recovery stops,\
                        \ unless the repository is read-only. Remove it afterwards."
                      maxLength: 40
                      type: string
                      x-kubernetes-validations:
                        - message: "restoreFrom.before needs date, time and zone,\
                            \ for example 2026-11-22T09:30:00Z or 2026-11-22T10:30:00+01:00"
                          rule: "self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}([.][0-9]+)?(Z|[-+][0-9]{2}:[0-9]{2})$')"
                    follow:
                      description: "true: a new cluster is a standby. It restores\
                        \ each new backup over the last one, and serves no client.\
                        \ Removing the field promotes it, which cannot be taken back.\
                        \ It has no effect on a cluster that has served clients. Default:\
                        \ false."
                      type: boolean
                    ifNone:
                      description: "What happens if the repository has no snapshot\
                        \ at all. StartEmpty: the cluster starts without data. Wait:\
                        \ it waits for one. Default: Wait for a read-only repository\
                        \ or with snapshot, and beside retained volumes of this cluster;\
                        \ otherwise StartEmpty."
                      enum:
                        - StartEmpty
                        - Wait
                      type: string
                    includeSecurity:
                      description: "true: all features in the snapshot are restored,\
                        \ with users, API keys and watches. false: not security and\
                        \ fleet; from a read-only repository, only those that are\
                        \ known to have no readable credentials. Default: false for\
                        \ a read-only repository, otherwise true."
                      type: boolean
                    repositoryRef:
                      description: A SnapshotRepository of this cluster. No node starts
                        before it exists.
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
                    schedule:
                      description: "The SnapshotSchedule or SLM policy whose last\
                        \ complete run is restored, also if it selects some indices.\
                        \ Snapshots of other schedules then stop no recovery. Default:\
                        \ the newest snapshot that the operator took of all indices,\
                        \ with or without exclusions."
                      maxLength: 253
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                        - message: "this is not a valid name of a Kubernetes object:\
                            \ use only lower-case letters, digits, - and ."
                          rule: "self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')"
                    since:
                      description: "Snapshots that began before this time are neither\
                        \ restored nor compared. Set it after you have deleted all\
                        \ documents, or started an empty cluster, on purpose. It can\
                        \ stay in the manifest."
                      maxLength: 40
                      type: string
                      x-kubernetes-validations:
                        - message: "restoreFrom.since needs date, time and zone, for\
                            \ example 2026-11-22T09:30:00Z or 2026-11-22T10:30:00+01:00"
                          rule: "self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}([.][0-9]+)?(Z|[-+][0-9]{2}:[0-9]{2})$')"
                    snapshot:
                      description: "Name of the snapshot to restore: in the repository,\
                        \ or of the Snapshot that took it, if only one had this name.\
                        \ It overrides schedule, before and since. It counts for one\
                        \ recovery: if the backups show one after this snapshot and\
                        \ after the time in before, the next recovery stops, unless\
                        \ the repository is read-only. Remove it afterwards."
                      maxLength: 255
                      minLength: 1
                      type: string
                  required:
                    - repositoryRef
                  type: object
                secureSettings:
                  description: "Secrets whose keys become entries of the Elasticsearch\
                    \ keystore, for example s3.client.default.access_key. With entries,\
                    \ you select keys and rename them."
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
                        description: Name of a Secret in the namespace of the cluster.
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
                takeover:
                  description: Set by the command takeover while the nodes of a running
                    cluster move into this one.
                  properties:
                    clusterUUID:
                      description: "The UUID of that cluster. No other cluster is\
                        \ formed or used. While it is set, a node with a master or\
                        \ data role starts only on an existing volume, lowering replicas\
                        \ stops nodes without a drain, and no node is restarted or\
                        \ evicted."
                      maxLength: 64
                      minLength: 1
                      type: string
                      x-kubernetes-validations:
                        - message: takeover.clusterUUID must be the cluster_uuid that
                            GET / returns in the running cluster
                          rule: "self.matches('^[A-Za-z0-9_-]+$') && self != '_na_'"
                    podLabels:
                      additionalProperties:
                        type: string
                      description: "Labels of its pods in this namespace. The NetworkPolicy\
                        \ lets pods with all of these labels connect to the transport\
                        \ port. Default: no other pods."
                      type: object
                      nullable: true
                    seedHosts:
                      description: "Host names at which its master nodes are found,\
                        \ with a port if it is not 9300. Empty after a full stop.\
                        \ A change restarts no node."
                      items:
                        type: string
                        maxLength: 253
                      maxItems: 20
                      type: array
                      x-kubernetes-validations:
                        - message: "takeover.seedHosts: use host names or IP addresses,\
                            \ with a port if it is not 9300"
                          rule: "self.all(h, h.matches('^([A-Za-z0-9][-A-Za-z0-9.]*|[[][0-9A-Fa-f:.]+[]])(:[0-9]{1,5})?$'))"
                  required:
                    - clusterUUID
                  type: object
                transport:
                  description: The port on which nodes talk to each other.
                  properties:
                    tls:
                      description: "TLS of the transport port. Default: a certificate\
                        \ that the operator issues."
                      properties:
                        secretName:
                          description: "Secret with your own certificate, which all\
                            \ nodes share: tls.crt, tls.key, and its issuer in tls.crt\
                            \ or ca.crt. It needs the usages digital signature, server\
                            \ auth and client auth. Whoever has any certificate from\
                            \ the same issuer, or from an authority below it, can\
                            \ join the cluster. Setting, renewing or removing it restarts\
                            \ no node. Default: the operator issues one."
                          maxLength: 253
                          minLength: 1
                          type: string
                      type: object
                    trustedCAs:
                      description: "More certificate authorities that the nodes trust\
                        \ on the transport port, for cross-cluster search or a takeover.\
                        \ Whoever has a certificate from one of them can join the\
                        \ cluster, and read and change all data. At most 128 KiB of\
                        \ certificates. A change restarts no node."
                      items:
                        properties:
                          configMapName:
                            description: Name of a ConfigMap in this namespace.
                            maxLength: 253
                            minLength: 1
                            type: string
                          key:
                            description: "The key with one or more certificates in\
                              \ PEM format. Default: ca.crt."
                            maxLength: 253
                            minLength: 1
                            type: string
                          secretName:
                            description: Name of a Secret in this namespace.
                            maxLength: 253
                            minLength: 1
                            type: string
                        type: object
                        x-kubernetes-validations:
                          - message: set either configMapName or secretName
                            rule: has(self.configMapName) != has(self.secretName)
                      maxItems: 20
                      type: array
                  type: object
                update:
                  description: How nodes are restarted and replaced.
                  properties:
                    check:
                      description: "A version of Elasticsearch, for example 9.5.3:\
                        \ the operator checks whether the cluster could be upgraded\
                        \ to it, and changes nothing. The condition Upgradeable has\
                        \ the result: no obstacles found, or what they are and what\
                        \ to do. It is checked again every minute until you remove\
                        \ this field."
                      maxLength: 20
                      type: string
                      x-kubernetes-validations:
                        - message: "update.check: use a version such as 9.5.3"
                          rule: "self.matches('^(7[.]17|[89][.](0|[1-9][0-9]?))[.](0|[1-9][0-9]?)$')"
                    ignoreRules:
                      description: "Rules of the plan to ignore (the names in status.plan[].blockedBy),\
                        \ and UpgradeBlocked for the check before an upgrade to another\
                        \ major version. This can make data unavailable, and can lose\
                        \ data of shards with a single copy. Remove the entries when\
                        \ the change is done. The condition Overridden lists them."
                      items:
                        enum:
                          - ClusterNotHealthy
                          - NoRoomForShards
                          - OnlyCopyOfShard
                          - ReplacementsNotJoined
                          - ShutdownInProgress
                          - SnapshotRunning
                          - UpgradeBlocked
                          - WordListsNotVerified
                        type: string
                      maxItems: 10
                      type: array
                    maxSurge:
                      default: 1
                      description: How many additional nodes may exist while pools
                        are replaced. Default 1.
                      maximum: 2147483647
                      minimum: 0
                      type: integer
                    maxUnavailable:
                      default: 1
                      description: How many nodes may be unavailable at the same time
                        for planned changes. Default 1.
                      maximum: 2147483647
                      minimum: 1
                      type: integer
                    minReadySeconds:
                      description: "How many seconds the nodes that have a change\
                        \ must have been ready before the next node restarts for it.\
                        \ A crash starts the time again, so a change that fails under\
                        \ load stops at its first node. Repairs and reverts do not\
                        \ wait. Default 0."
                      maximum: 3600
                      minimum: 0
                      type: integer
                    restartTrigger:
                      description: Change this to any new text to start a rolling
                        restart of all nodes.
                      maxLength: 100
                      type: string
                    snapshotBeforeUpgrade:
                      description: "Whether the first node gets a new version, which\
                        \ cannot be undone, only after a Snapshot has succeeded. Not\
                        \ set: yes, if the cluster has a writable SnapshotRepository.\
                        \ true: also without one, so the upgrade then waits. false:\
                        \ none is taken. The Snapshot has the whole cluster if restoreFrom\
                        \ or a SnapshotSchedule that excludes nothing names a repository,\
                        \ and otherwise what your schedule saves. It stays until you\
                        \ delete it."
                      type: boolean
                    stopDelaySeconds:
                      description: "How many seconds a node goes on serving requests\
                        \ after its pod was deleted or evicted, so that Services and\
                        \ load balancers can remove it first. Default 15. With 0,\
                        \ it stops at once. The termination grace period of the pods\
                        \ is 120 s plus this time. A change restarts the nodes."
                      maximum: 600
                      minimum: 0
                      type: integer
                    trial:
                      description: "Auto (the default): before the first running node\
                        \ stops for a changed pod template, the operator starts Elasticsearch\
                        \ from it in a trial pod. If that fails, no node stops. An\
                        \ image of unknown version also waits if it could not be tried.\
                        \ Required: each such change waits. Never: nodes restart without\
                        \ a trial."
                      enum:
                        - Auto
                        - Never
                        - Required
                      type: string
                  type: object
                version:
                  description: "Version of Elasticsearch: 7.17.x, 8.x.y or 9.x.y,\
                    \ for example 9.5.3. It cannot be lowered. To go from 7.17 to\
                    \ 9, upgrade to 8.19 first. An upgrade needs a version that was\
                    \ released after the running one."
                  maxLength: 20
                  type: string
                  x-kubernetes-validations:
                    - message: "version is not supported: use 7.17.x, 8.x.y or 9.x.y,\
                        \ for example 9.5.3"
                      messageExpression: "'version ' + self + ' is not supported:\
                        \ use 7.17.x, 8.x.y or 9.x.y, for example 9.5.3'"
                      rule: "self.matches('^(7[.]17|[89][.](0|[1-9][0-9]?))[.](0|[1-9][0-9]?)$')"
                volumeRetention:
                  default: Retain
                  description: "Retain (default): deleting this resource keeps the\
                    \ volumes, and a resource of the same name adopts them. Delete:\
                    \ the volumes, and all data, are deleted with the resource."
                  enum:
                    - Delete
                    - Retain
                  type: string
              required:
                - nodePools
                - version
              type: object
              x-kubernetes-validations:
                - fieldPath: .nodePools
                  message: "nodePools: at least one pool needs the role master (without\
                    \ voting_only) and replicas above 0: a cluster cannot work without\
                    \ a node that can be elected master"
                  rule: "self.nodePools.exists(p, 'master' in p.roles && !('voting_only'\
                    \ in p.roles) && (p.replicas > 0 || has(p.autoscaling) || has(self.takeover)))"
                - fieldPath: .nodePools
                  message: "nodePools: at least one pool needs the role data (or data_content)\
                    \ and replicas above 0"
                  rule: "self.nodePools.exists(p, ('data' in p.roles || 'data_content'\
                    \ in p.roles) && (p.replicas > 0 || has(p.autoscaling) || has(self.takeover)))"
                - fieldPath: .http.service.pools
                  message: "http.service.pools has a name that is not in nodePools:\
                    \ correct or remove it"
                  rule: "!has(self.http) || !has(self.http.service) || !has(self.http.service.pools)\
                    \ || self.http.service.pools.all(n, self.nodePools.exists(p, p.name\
                    \ == n))"
                - fieldPath: .clusterName
                  message: "clusterName cannot be changed, added or removed: nodes\
                    \ with different names do not join each other. To rename the cluster,\
                    \ delete this resource with volumeRetention: Retain, and apply\
                    \ it again with the new name"
                  rule: has(self.clusterName) == has(oldSelf.clusterName) && (!has(self.clusterName)
                    || self.clusterName == oldSelf.clusterName)
            status:
              description: The observed state. Set by the operator; do not edit.
              properties:
                autoscaling:
                  description: "One entry for each pool with autoscaling: its size,\
                    \ and why."
                  items:
                    properties:
                      addedNode:
                        description: "The node that autoscaling has added, until it\
                          \ has joined the cluster."
                        type: string
                      diskPercent:
                        description: "Disk usage of the nodes of the pool that are\
                          \ in the cluster, in percent. It is updated with the message,\
                          \ and when it has changed by 5 points."
                        type: integer
                      lastScaleTime:
                        description: "When the size last changed, or was first recorded.\
                          \ scaleUpCooldown starts at this time."
                        type: string
                      lowSince:
                        description: Since when one node fewer is enough. Absent if
                          all nodes are needed. The cooldown before its removal starts
                          at this time.
                        type: string
                      message:
                        description: Explanation of the reason.
                        type: string
                      pool:
                        description: Name of the pool.
                        type: string
                      reason:
                        description: "ScaledUp, ScaledDown, StorageGrown, Steady,\
                          \ ShrinkPending, CoolingDown, AtMaximum, CannotShrink, ClusterNotGreen,\
                          \ Changing, Recovering, Suspended or Unknown."
                        type: string
                      replicas:
                        description: Number of nodes that the operator has chosen
                          for the pool.
                        type: integer
                      shardsPerNode:
                        description: "Shards on each of these nodes. It is updated\
                          \ with the message, and when it has changed by a tenth."
                        type: integer
                      storage:
                        description: Size that the operator has chosen for each volume
                          of the pool.
                        type: string
                    required:
                      - pool
                    type: object
                  type: array
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys:
                    - pool
                bootstrap:
                  description: The first formation of the cluster.
                  properties:
                    completedAt:
                      description: "When the operator first saw that the cluster had\
                        \ formed, or adopted it from kept volumes."
                      type: string
                    initialMasterNodes:
                      description: The master nodes that form the cluster (cluster.initial_master_nodes).
                        They do not change after the formation has started.
                      items:
                        type: string
                      type: array
                    state:
                      description: "Pending: not started. Forming: the first master\
                        \ nodes elect a master. Complete: the cluster has a cluster\
                        \ UUID."
                      enum:
                        - Complete
                        - Forming
                        - Pending
                      type: string
                  type: object
                certificates:
                  description: "The certificates of the cluster, and when they expire."
                  items:
                    properties:
                      name:
                        description: "transport and http: the certificate of that\
                          \ port. client: that of clients. transport-ca, http-ca and\
                          \ client-ca: the certificate authority that signed it."
                        type: string
                      notAfter:
                        description: When it expires (RFC 3339).
                        type: string
                      notBefore:
                        description: When it began to be valid (RFC 3339).
                        type: string
                      rotation:
                        description: "Progress of the replacement of this certificate\
                          \ authority, and what it waits for. Absent if it is not\
                          \ being replaced."
                        type: string
                    required:
                      - name
                      - notAfter
                    type: object
                  type: array
                clusterUUID:
                  description: UUID of the Elasticsearch cluster. Elasticsearch creates
                    it when the cluster first forms.
                  type: string
                conditions:
                  description: "Ready: all nodes are in the cluster, and its health\
                    \ is green or yellow. Bootstrapped: the cluster has formed. Reconciling:\
                    \ changes are in progress. Stalled: you need to do something;\
                    \ the message says what."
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
                findings:
                  description: "All problems, waits and advice, the most urgent first;\
                    \ at most 20. The condition Stalled has the first."
                  items:
                    properties:
                      check:
                        description: The check that has found it.
                        type: string
                      message:
                        description: "The cause, and what to do."
                        type: string
                      reason:
                        description: A reason of the condition Stalled.
                        type: string
                      subject:
                        description: "What it is about, such as nodes or a shard,\
                          \ separated by commas. Absent for the whole cluster."
                        type: string
                    type: object
                  type: array
                handover:
                  description: The last handover to a standby. Absent if none was
                    requested.
                  properties:
                    backup:
                      description: The Snapshot that takes the last backup.
                      type: string
                    message:
                      description: "What happens now, or why the request was refused."
                      type: string
                    number:
                      description: The number of the request. Each request is carried
                        out once.
                      type: integer
                    repository:
                      description: The SnapshotRepository that gets the last backup.
                      type: string
                    snapshot:
                      description: The name of the last backup in the repository.
                        Absent unless it is known to have each confirmed write.
                      type: string
                    stage:
                      description: "Checking or Refused: nothing was changed. Saving:\
                        \ the cluster refuses writes, and takes its last backup. Done:\
                        \ that backup has each confirmed write, and the cluster no\
                        \ longer writes to its repositories. GivingUp, GivenUp: it\
                        \ accepts writes again."
                      enum:
                        - Checking
                        - Done
                        - GivenUp
                        - GivingUp
                        - Refused
                        - Saving
                      type: string
                    startedAt:
                      description: When it began (RFC 3339).
                      type: string
                    stopped:
                      description: Which of ILM and SLM it has stopped. They are started
                        again if it is given up.
                      items:
                        enum:
                          - ILM
                          - SLM
                        type: string
                      type: array
                  type: object
                health:
                  description: "Health that Elasticsearch reports: green, yellow or\
                    \ red. unknown if it does not answer."
                  type: string
                keptCopies:
                  description: "The copies that Restores with conflict Replace have\
                    \ kept of the replaced indices: the 20 largest. They stay until\
                    \ you delete them. A change shows within a few minutes."
                  items:
                    properties:
                      deleteCommand:
                        description: "The command that deletes it. Its documents are\
                          \ then lost, unless a snapshot has it."
                        type: string
                      name:
                        description: Name of the hidden index.
                        type: string
                      size:
                        description: "The disk space that it takes with its replicas,\
                          \ for example 2.5 GB."
                        type: string
                    type: object
                  type: array
                lastRestart:
                  description: "The last change of the spec that has restarted nodes,\
                    \ and its fields."
                  properties:
                    fields:
                      description: "The changed fields, for example spec.nodePools[data].heap:\
                        \ 4Gi -> 8Gi. At most 20. Values that can be secrets are left\
                        \ out. Empty if the earlier values were not stored."
                      items:
                        type: string
                      type: array
                    revisions:
                      description: The names of the ControllerRevisions that the restarted
                        nodes get.
                      items:
                        type: string
                      type: array
                    startedAt:
                      description: When the first node was about to stop.
                      type: string
                  type: object
                license:
                  description: The license that Elasticsearch has reported last.
                  properties:
                    expired:
                      description: true if Elasticsearch says that it has expired.
                      type: boolean
                    notAfter:
                      description: When it expires (RFC 3339). Absent for the basic
                        license.
                      type: string
                    type:
                      description: "basic, trial, standard, gold, platinum or enterprise."
                      type: string
                  type: object
                nodes:
                  description: "Ready nodes in the cluster / desired nodes, for example\
                    \ 5/5."
                  type: string
                observedGeneration:
                  description: The metadata.generation to which this status belongs.
                  type: integer
                plan:
                  description: "One entry for each node: what the operator does with\
                    \ it, and what that waits for."
                  items:
                    properties:
                      blockedBy:
                        description: Name of the rule that blocks the next step. Absent
                          if no rule does.
                        type: string
                      changed:
                        description: "During a rolling restart: whether the node has\
                          \ the change. Absent otherwise."
                        type: boolean
                      diskPercent:
                        description: "How full the disk is, in steps of 5. Absent\
                          \ if that is not known."
                        type: integer
                      diskWatermark:
                        description: "The highest disk watermark that the node has\
                          \ passed: low, high or flood_stage. Absent if it has passed\
                          \ none, or if that is not known."
                        type: string
                      drained:
                        description: "Present if a new volume was requested for the\
                          \ node, and its drain has begun. True when other nodes have\
                          \ all of its data."
                        type: boolean
                      intent:
                        description: "What the operator does with the node: Keep,\
                          \ Create, Restart or Remove."
                        enum:
                          - Create
                          - Keep
                          - Remove
                          - Restart
                        type: string
                      master:
                        description: "True on the elected master. Absent on other\
                          \ nodes, and if no master is known."
                        type: boolean
                      message:
                        description: "What the node waits for, or why it fails."
                        type: string
                      node:
                        description: "Name of the node, which is the name of its pod."
                        type: string
                      readyTime:
                        description: How far the node is with spec.update.minReadySeconds.
                          Absent unless it has a change that other nodes do not have
                          yet.
                        properties:
                          interruptions:
                            description: How often in a row it has crashed or become
                              unready before the time was over. Absent if it has not.
                            type: integer
                          readyAt:
                            description: When the node last became ready. Absent while
                              it is not ready.
                            type: string
                          recoveredAt:
                            description: When its shards had recovered after that.
                              The time counts from here. Absent until then.
                            type: string
                        type: object
                      restarts:
                        description: How often Elasticsearch has ended and was started
                          again in the current pod.
                        type: integer
                      roles:
                        description: The roles of the node.
                        items:
                          type: string
                        type: array
                      silence:
                        description: "Present while Elasticsearch runs in the pod,\
                          \ but has stopped answering or has left the cluster. A change\
                          \ that was pending then waits for the node."
                        properties:
                          generation:
                            description: The generation of the spec at that time.
                            type: integer
                          nodeRestart:
                            description: The same for a request to restart only this
                              node.
                            type: string
                          required:
                            description: A digest of what that generation required
                              of the node. Only a later generation that requires something
                              else lets the operator replace the node.
                            type: string
                          rolloutRestart:
                            description: A digest of the last `kubectl rollout restart`
                              of its pool before that time. Only a later one lets
                              the operator replace the node. Absent if there was none.
                            type: string
                          since:
                            description: When the operator first noticed it.
                            type: string
                        type: object
                      state:
                        description: "State of the node: Absent, Scheduling, Starting,\
                          \ Joining, Unready (Elasticsearch is ready, but another\
                          \ container of the pod is not), Member, Failing or Leaving."
                        type: string
                    required:
                      - node
                    type: object
                  type: array
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys:
                    - node
                plannedChange:
                  description: true while the cluster is not ready only because nodes
                    restart or start as planned.
                  type: boolean
                recovery:
                  description: What spec.restoreFrom has done. Absent if the cluster
                    has formed without it.
                  properties:
                    failedAttempts:
                      description: "How many of its Restores have failed. After each,\
                        \ the snapshot is chosen anew."
                      type: integer
                    message:
                      description: "The progress and the time left, or the result."
                      type: string
                    paused:
                      description: "What the recovery has paused: Lifecycles (ILM),\
                        \ Watches, and the rest by transient Settings. After the recovery,\
                        \ the operator repeats its requests until this list is empty."
                      items:
                        enum:
                          - Lifecycles
                          - Settings
                          - Watches
                        type: string
                      type: array
                    restore:
                      description: Name of the Restore.
                      type: string
                    standby:
                      description: Only for a cluster that has begun with spec.restoreFrom.follow.
                      properties:
                        refresh:
                          description: The number of the last refresh that has succeeded.
                          type: integer
                        snapshot:
                          description: The last snapshot that was restored and counted.
                            Absent before the first.
                          type: string
                        stage:
                          description: "Following, Promoting or Promoted. It never\
                            \ goes back."
                          enum:
                            - Following
                            - Promoted
                            - Promoting
                          type: string
                        startedAt:
                          description: When that snapshot began (RFC 3339). The cluster
                            lacks later writes.
                          type: string
                        unfinished:
                          description: The snapshot of a later restore that runs or
                            has failed. Each index can be of either snapshot.
                          type: string
                        unusable:
                          description: The first indices that lack a primary shard.
                          items:
                            type: string
                          type: array
                      type: object
                    state:
                      description: "Waiting or Restoring: the Services have no endpoints.\
                        \ Restored, StartedEmpty or Cancelled: spec.restoreFrom has\
                        \ no further effect on these volumes."
                      enum:
                        - Cancelled
                        - Restored
                        - Restoring
                        - StartedEmpty
                        - Waiting
                      type: string
                  type: object
                recoveryPoint:
                  description: "What a recovery would bring back if the cluster were\
                    \ lost now. Absent during a recovery, and if the cluster has neither\
                    \ spec.restoreFrom nor a writable SnapshotRepository."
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
                  description: From which snapshots the red indices can be restored.
                    Absent unless the cluster is red.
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
                snapshotProgress:
                  description: "The progress of each running restore, and of the oldest\
                    \ running snapshot of each repository, for which later ones wait.\
                    \ While they advance, no node that they need is stopped."
                  items:
                    properties:
                      advancedAt:
                        description: "When these numbers were last seen to rise (RFC\
                          \ 3339). It is updated at most every 15 minutes. 12 hours\
                          \ after this time, it no longer holds restarts, evictions\
                          \ or an upgrade."
                        type: string
                      bytes:
                        description: "The copied bytes. A snapshot counts only complete\
                          \ files, and a restore only the shards that it still copies."
                        type: integer
                      repository:
                        description: The name of the repository in Elasticsearch.
                        type: string
                      restore:
                        description: true for a restore of this snapshot.
                        type: boolean
                      shards:
                        description: The number of shards that have ended.
                        type: integer
                      snapshot:
                        description: The name of the snapshot in the repository.
                        type: string
                      throttledMillis:
                        description: How long writes to the repository have waited
                          for its rate limit.
                        type: integer
                    type: object
                  type: array
                snapshotsRunningSince:
                  description: Since when snapshots or restores run without a pause
                    (RFC 3339). Absent if none runs.
                  type: string
                trials:
                  description: "One entry for each pool whose changed pod template\
                    \ is tried, until its nodes have it."
                  items:
                    properties:
                      message:
                        description: "What the trial waits for, why it has failed,\
                          \ or why it was skipped."
                        type: string
                      pool:
                        description: The name of the pool.
                        type: string
                      state:
                        description: "Running: no node stops yet. Passed: Elasticsearch\
                          \ has started in the trial pod. Failed: no node stops. Skipped:\
                          \ a trial is not possible, and the nodes restart without\
                          \ one."
                        enum:
                          - Failed
                          - Passed
                          - Running
                          - Skipped
                        type: string
                    type: object
                  type: array
                upgradeSnapshot:
                  description: The snapshot before the current or the last upgrade
                    of Elasticsearch.
                  properties:
                    finishedAt:
                      description: When it ended (RFC 3339).
                      type: string
                    from:
                      description: The version before the upgrade. It can restore
                        the snapshot.
                      maxLength: 20
                      type: string
                    message:
                      description: "What it waits for, why there is none, or why it\
                        \ may no longer be usable."
                      type: string
                    name:
                      description: The name of the Snapshot.
                      type: string
                    repository:
                      description: The name of its SnapshotRepository.
                      maxLength: 253
                      type: string
                    schedule:
                      description: "The SnapshotSchedule that saves the same part\
                        \ of the cluster, or several that do so together. Absent if\
                        \ the snapshot has the whole cluster."
                      type: string
                    since:
                      description: When the snapshot became the next step of the upgrade
                        (RFC 3339).
                      type: string
                    snapshot:
                      description: The name of the snapshot in the repository.
                      maxLength: 300
                      type: string
                    startedAt:
                      description: When it started (RFC 3339). Later writes may be
                        missing in it.
                      maxLength: 40
                      type: string
                    state:
                      description: "Pending: no node gets the new version yet. Taken:\
                        \ the snapshot has succeeded. Skipped: the upgrade has no\
                        \ snapshot."
                      enum:
                        - Pending
                        - Skipped
                        - Taken
                      type: string
                    to:
                      description: The version after the upgrade.
                      type: string
                  type: object
                verdict:
                  description: "Whether the cluster and all resources that refer to\
                    \ it are healthy, and if not, why."
                  properties:
                    cause:
                      description: "Why, in one line."
                      type: string
                    command:
                      description: A command for the next step. Absent if there is
                        nothing to do.
                      type: string
                    message:
                      description: "The whole message, with what to do, and without\
                        \ the name of its resource. Absent if it equals cause."
                      type: string
                    namespace:
                      description: The namespace of that resource. Absent if it is
                        that of the cluster.
                      type: string
                    problems:
                      description: "The other resources that refer to the cluster\
                        \ and need attention, the most urgent first; at most 20."
                      items:
                        properties:
                          message:
                            description: The message of its condition.
                            type: string
                          namespace:
                            description: Its namespace. Absent if it is that of the
                              cluster.
                            type: string
                          reason:
                            description: The reason of its condition.
                            type: string
                          resource:
                            description: "The resource as kubectl names it, for example\
                              \ essched/nightly."
                            type: string
                        type: object
                      type: array
                    resource:
                      description: "The other resource that is the cause, for example\
                        \ essched/nightly."
                      type: string
                    state:
                      description: "The first that applies. Unavailable: the cluster\
                        \ is red or does not answer, and not as planned. NeedsAction:\
                        \ only a person can end a problem. Degraded: a problem can\
                        \ end by itself. Paused. Working: a planned change, a creation,\
                        \ a restore or a recovery runs. Stopped. Healthy."
                      enum:
                        - Degraded
                        - Healthy
                        - NeedsAction
                        - Paused
                        - Stopped
                        - Unavailable
                        - Working
                      type: string
                  type: object
                version:
                  description: The lowest Elasticsearch version of the nodes in the
                    cluster.
                  maxLength: 20
                  type: string
                waitingFor:
                  description: "What the cluster waits for, in one line. Absent if\
                    \ it waits for nothing."
                  type: string
                work:
                  description: "What runs now, on the cluster or for a resource that\
                    \ refers to it; at most 20."
                  items:
                    properties:
                      message:
                        description: "What runs and how far it is, for example: 1\
                          \ of 3 nodes restarted, about 10 min left."
                        type: string
                      percent:
                        description: "How much is done, from 0 to 100. Absent if that\
                          \ is not known."
                        type: integer
                      resource:
                        description: "The resource as kubectl names it, for example\
                          \ esrestore/orders. Absent for the cluster's own work."
                        type: string
                    type: object
                  type: array
              type: object
              default:
                observedGeneration: -1
          type: object
          x-kubernetes-validations:
            - message: "metadata.name must begin with a letter and contain only lower-case\
                \ letters, digits and -: Services are named after the cluster"
              rule: "self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')"
            - fieldPath: .spec.nodePools
              message: "metadata.name and nodePools[].name are too long together:\
                \ <cluster>-<pool> can have at most 52 characters; shorten one of\
                \ the two names"
              rule: "self.spec.nodePools.all(p, size(self.metadata.name) + 1 + size(p.name)\
                \ <= 52)"
            - fieldPath: .spec.version
              message: "spec.version cannot be lowered: earlier versions cannot read\
                \ the data; keep the version that runs, or restore a snapshot into\
                \ a new cluster"
              messageExpression: "'spec.version cannot be lowered to ' + self.spec.version\
                \ + ': nodes run ' + oldSelf.status.version + ', and earlier versions\
                \ cannot read its data; use ' + oldSelf.status.version + ' or later,\
                \ or restore a snapshot into a new cluster' + (has(oldSelf.status.upgradeSnapshot)\
                \ && oldSelf.status.upgradeSnapshot.state == 'Taken' ? '. Snapshot\
                \ ' + oldSelf.status.upgradeSnapshot.snapshot + ' in SnapshotRepository\
                \ ' + oldSelf.status.upgradeSnapshot.repository + ' has the data of\
                \ ' + oldSelf.status.upgradeSnapshot.from + ' from ' + oldSelf.status.upgradeSnapshot.startedAt\
                \ + (has(oldSelf.status.upgradeSnapshot.schedule) ? ', as far as your\
                \ schedule saves it' : '') + (has(oldSelf.status.upgradeSnapshot.message)\
                \ ? '. It may not be usable: see status.upgradeSnapshot.message' :\
                \ '') : '') + '. See docs/upgrade-elasticsearch.md#go-back-to-the-earlier-version\
                \ and, for the Snapshots of all upgrades, kubectl get essnap -l shardwright.dev/before-upgrade-of'"
              rule: "self.spec.version == oldSelf.spec.version || !has(oldSelf.status)\
                \ || !has(oldSelf.status.version) || !oldSelf.status.version.matches('^(7[.]17|[89][.](0|[1-9][0-9]?))[.](0|[1-9][0-9]?)$')\
                \ || !self.spec.version.matches('^(7[.]17|[89][.](0|[1-9][0-9]?))[.](0|[1-9][0-9]?)$')\
                \ || int(oldSelf.status.version.split('.')[0]) * 10000 + int(oldSelf.status.version.split('.')[1])\
                \ * 100 + int(oldSelf.status.version.split('.')[2]) <= int(self.spec.version.split('.')[0])\
                \ * 10000 + int(self.spec.version.split('.')[1]) * 100 + int(self.spec.version.split('.')[2])"
            - fieldPath: .spec.version
              message: "spec.version cannot be upgraded to 9 directly: upgrade to\
                \ 8.19 first"
              messageExpression: "'spec.version cannot be upgraded from ' + oldSelf.status.version\
                \ + ' to ' + self.spec.version + ' directly: upgrade to 8.19 first,\
                \ then to the newest 9.x'"
              rule: "self.spec.version == oldSelf.spec.version || !has(oldSelf.status)\
                \ || !has(oldSelf.status.version) || !oldSelf.status.version.matches('^(7[.]17|[89][.](0|[1-9][0-9]?))[.](0|[1-9][0-9]?)$')\
                \ || !self.spec.version.matches('^(7[.]17|[89][.](0|[1-9][0-9]?))[.](0|[1-9][0-9]?)$')\
                \ || !self.spec.version.startsWith('9.') || oldSelf.status.version.startsWith('9.')\
                \ || oldSelf.status.version.startsWith('8.19.') || (oldSelf.status.version.startsWith('8.18.')\
                \ && self.spec.version.startsWith('9.0.'))"
            - fieldPath: .spec.nodePools
              message: "nodePools[].roles: a pool cannot lose the role master or its\
                \ last data role, and cannot become voting_only: add a pool with the\
                \ new roles under another name, then remove this one; its shards are\
                \ moved first"
              rule: "!has(oldSelf.status) || !has(oldSelf.status.clusterUUID) || (has(oldSelf.spec.paused)\
                \ && oldSelf.spec.paused) || !has(oldSelf.status.conditions) || !oldSelf.status.conditions.exists(c,\
                \ c.type == 'Stalled' && c.status == 'False') || self.spec.nodePools.all(p,\
                \ oldSelf.spec.nodePools.all(o, o.name != p.name || ((!('master' in\
                \ o.roles) || ('master' in p.roles && (!('voting_only' in p.roles)\
                \ || 'voting_only' in o.roles))) && (!o.roles.exists(r, r.startsWith('data'))\
                \ || p.roles.exists(r, r.startsWith('data'))))))"
            - fieldPath: .spec.http.tls.disabled
              message: "http.tls.disabled can change only while no node runs: set\
                \ hibernate: true, change it when all nodes have stopped, then set\
                \ hibernate: false. If the cluster has not formed yet, delete this\
                \ resource and apply it again"
              rule: "(has(self.spec.http) && has(self.spec.http.tls) && has(self.spec.http.tls.disabled)\
                \ && self.spec.http.tls.disabled) == (has(oldSelf.spec.http) && has(oldSelf.spec.http.tls)\
                \ && has(oldSelf.spec.http.tls.disabled) && oldSelf.spec.http.tls.disabled)\
                \ || !has(oldSelf.status) || !has(oldSelf.status.plan) || oldSelf.status.plan.all(n,\
                \ has(n.state) && n.state == 'Absent')"
          required:
            - spec
      served: true
      storage: true
      subresources:
        status: {}
