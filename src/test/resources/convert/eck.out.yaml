apiVersion: shardwright.dev/v1alpha1
kind: ElasticCluster
metadata:
  name: shop
  labels:
    team: search
    stage: "on"
spec:
  version: 8.19.4
  plugins: [analysis-icu]
  kernel:
    maxMapCount:
      mode: InitContainer
      value: 1048576
  placement:
    zoneKey: topology.kubernetes.io/zone
  http:
    service:
      type: LoadBalancer
      annotations:
        example.org/internal: "true"
      loadBalancerSourceRanges: [10.0.0.0/8]
      loadBalancerClass: example.org/internal
      pools: [hot, spare]
    tls:
      secretName: shop-tls
      clientAuthentication: Required
      clientCAs:
        - secretName: shop-tls
  transport:
    trustedCAs:
      - configMapName: other-clusters
  certificates:
    authoritySecretName: company-ca
  networkPolicy:
    disabled: true
  auth:
    roles:
      - secretName: shop-roles
    users:
      - secretName: reporter
    userFiles:
      - secretName: hashes
  secureSettings:
    - secretName: s3
    - secretName: gcs
      entries:
        - key: account.json
          path: gcs.client.default.credentials_file
  update:
    stopDelaySeconds: 40
    maxUnavailable: 7
    maxSurge: 2
  volumeRetention: Retain
  metadata:
    labels:
      team: search
  config:
    xpack.security.authc.realms.native.native1.order: -99
  nodePools:
    - name: master
      replicas: 3
      roles: [master]
      resources:
        requests:
          memory: 2Gi
        limits:
          memory: 2Gi
      storage:
        size: 1Gi
    - name: hot
      replicas: 4
      roles: [data, ingest]
      heap: 3Gi
      resources:
        limits:
          memory: 8Gi
          cpu: "1.5"
      storage:
        size: 500Gi
        storageClassName: fast
        volumeAttributesClassName: gold
      config:
        node.attr.rack: "010"
        node.attr.host: ${NODE_NAME}
      podTemplate:
        metadata:
          labels:
            tier: hot
        spec:
          affinity:
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - topologyKey: kubernetes.io/hostname
                  labelSelector:
                    matchLabels:
                      shardwright.dev/cluster: shop
                      shardwright.dev/pool: hot
            nodeAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                nodeSelectorTerms:
                  - matchExpressions:
                      - key: topology.kubernetes.io/zone
                        operator: In
                        values: [a, b]
          containers:
            - name: elasticsearch
              env:
                - name: NODE_NAME
                  valueFrom:
                    fieldRef:
                      fieldPath: spec.nodeName
                - name: ES_JAVA_OPTS
                  value: -Duser.timezone=UTC
              volumeMounts:
                - name: own-config
                  mountPath: /usr/share/elasticsearch/config/words
            - name: usage
              image: example.org/usage:1
              volumeMounts:
                - name: data
                  mountPath: /data
                  readOnly: true
          volumes:
            - name: own-config
              configMap:
                name: words
          topologySpreadConstraints:
            - maxSkew: 1
              topologyKey: topology.kubernetes.io/zone
              whenUnsatisfiable: DoNotSchedule
              labelSelector:
                matchLabels:
                  shardwright.dev/cluster: shop
                  shardwright.dev/pool: hot
    - name: spare
      replicas: 0
      roles: []
      resources:
        requests:
          memory: 2Gi
        limits:
          memory: 2Gi
      storage:
        size: 1Gi
---
apiVersion: shardwright.dev/v1alpha1
kind: Kibana
metadata:
  name: shop
spec:
  version: 8.19.4
  replicas: 2
  clusterRef:
    name: shop
  userSecretSuffix: own
  basePath: /kibana
  publicBaseUrl: https://example.org/kibana
  resources:
    limits:
      memory: 1Gi
  http:
    tls:
      subjectAltNames: [example.org, 192.0.2.1]
  secureSettings:
    - secretName: mail
      entries:
        - key: password
          path: xpack.actions.preconfigured.mail.secrets.password
  config:
    telemetry.optIn: false
  podTemplate:
    spec:
      containers:
        - name: kibana
          env:
            - name: TZ
              value: UTC
