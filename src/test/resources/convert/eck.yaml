# Everything here has a counterpart.
apiVersion: elasticsearch.k8s.elastic.co/v1
kind: Elasticsearch
metadata:
  name: shop
  labels: {team: search, stage: "on"}
  annotations: {eck.k8s.alpha.elastic.co/propagate-labels: team}
spec:
  version: 8.19.4
  volumeClaimDeletePolicy: DeleteOnScaledownOnly
  updateStrategy: {changeBudget: {maxSurge: 2, maxUnavailable: -1}}
  auth:
    roles: [{secretName: shop-roles}]
    fileRealm: [{secretName: reporter}, {secretName: hashes}]
  secureSettings:
    - secretName: s3
    - secretName: gcs
      entries: [{key: account.json, path: gcs.client.default.credentials_file}]
  transport:
    tls:
      certificate: {secretName: company-ca}
      certificateAuthorities: {configMapName: other-clusters}
  http:
    tls: {certificate: {secretName: shop-tls}, client: {authentication: true}}
    service:
      metadata: {annotations: {example.org/internal: "true"}}
      spec:
        type: LoadBalancer
        loadBalancerSourceRanges: [10.0.0.0/8]
        loadBalancerClass: example.org/internal
        ports: [{name: https, port: 9200}]
        selector: {elasticsearch.k8s.elastic.co/cluster-name: shop, elasticsearch.k8s.elastic.co/node-master: "false"}
  nodeSets:
    - name: master
      count: 3
      config: {node: {roles: [master]}}
    - name: hot
      count: 4
      zoneAwareness: {zones: [a, b]}
      config:
        node.roles: [data, ingest]
        node.attr: {rack: "010", host: "${NODE_NAME}"}
      resources: {limits: {cpu: 1.5}}
      podTemplate:
        metadata: {labels: {tier: hot}}
        spec:
          affinity:
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - topologyKey: kubernetes.io/hostname
                  labelSelector: {matchLabels: {elasticsearch.k8s.elastic.co/statefulset-name: shop-es-hot}}
          initContainers:
            - name: kernel
              securityContext: {privileged: true, runAsUser: 0}
              command: [sh, -c, sysctl -w vm.max_map_count=1048576]
            - name: plugins
              command: [sh, -c, "set -e\nbin/elasticsearch-plugin install --batch analysis-icu\n"]
          containers:
            - name: elasticsearch
              resources: {limits: {memory: 8Gi}}
              env:
                - {name: ES_JAVA_OPTS, value: -Xms3g -Xmx3g -Duser.timezone=UTC}
                - {name: PRE_STOP_ADDITIONAL_WAIT_SECONDS, value: "40"}
              volumeMounts: [{name: config, mountPath: /usr/share/elasticsearch/config/words}]
            - name: usage
              image: example.org/usage:1
              volumeMounts: [{name: elasticsearch-data, mountPath: /data, readOnly: true}]
          volumes: [{name: config, configMap: {name: words}}]
      volumeClaimTemplates:
        - metadata: {name: elasticsearch-data}
          spec:
            accessModes: [ReadWriteOnce]
            storageClassName: fast
            volumeAttributesClassName: gold
            resources: {requests: {storage: 500Gi}}
    - name: spare
      count: 0
      config: {node.roles: []}
---
apiVersion: kibana.k8s.elastic.co/v1
kind: Kibana
metadata: {name: shop}
spec:
  version: 8.19.4
  count: 2
  elasticsearchRef: {name: shop}
  config:
    server: {basePath: /kibana, rewriteBasePath: true, publicBaseUrl: "https://example.org/kibana"}
    telemetry.optIn: false
  http: {tls: {selfSignedCertificate: {subjectAltNames: [{dns: example.org}, {ip: 192.0.2.1}]}}}
  secureSettings: [{secretName: mail, entries: [{key: password, path: xpack.actions.preconfigured.mail.secrets.password}]}]
  podTemplate:
    spec:
      containers: [{name: kibana, resources: {limits: {memory: 1Gi}}, env: [{name: TZ, value: UTC}]}]
---
apiVersion: v1
kind: Secret
metadata: {name: reporter}
stringData: {username: reporter, password: never-printed}
---
apiVersion: v1
kind: Secret
metadata: {name: hashes}
stringData: {users: "a:never-printed", users_roles: "viewer:a"}
