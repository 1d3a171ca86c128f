# A cluster as ECK leaves it: the resource "shop" with one node set, whose nodes have all roles. Compared with ECK 3.6.
# Its scripts are left out, and so is the hook with which a pod waits 50 seconds before it stops.
# EckManifests adds the owner references. A real ECK gets only the objects without its labels.
apiVersion: elasticsearch.k8s.elastic.co/v1
kind: Elasticsearch
metadata:
  name: shop
  annotations:
    elasticsearch.k8s.elastic.co/cluster-uuid: "${CLUSTER_UUID}"
    eck.k8s.elastic.co/orchestration-hints: '{"no_transient_settings":true,"service_accounts":true}'
spec:
  version: ${VERSION}
  auth:
    fileRealm: [{secretName: shop-users}]
    roles: [{secretName: shop-users}]
  nodeSets:
  - name: default
    count: ${REPLICAS}
    config: {node.store.allow_mmap: false}
    podTemplate:
      spec:
        containers:
        - name: elasticsearch
          env: [{name: ES_JAVA_OPTS, value: "-Xms${HEAP} -Xmx${HEAP}"}]
          resources: {requests: {cpu: 100m, memory: "${MEMORY}"}, limits: {memory: "${MEMORY}"}}
    volumeClaimTemplates:
    - metadata: {name: elasticsearch-data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Secret
metadata:
  name: shop-es-elastic-user
  labels: {common.k8s.elastic.co/type: elasticsearch, elasticsearch.k8s.elastic.co/cluster-name: shop, eck.k8s.elastic.co/owner-kind: Elasticsearch, eck.k8s.elastic.co/owner-name: shop, eck.k8s.elastic.co/owner-namespace: "${NAMESPACE}", eck.k8s.elastic.co/credentials: "true", eck.k8s.elastic.co/watched: "true"}
stringData:
  elastic: "${PASSWORD}"
---
apiVersion: v1
kind: Secret
metadata:
  name: shop-es-internal-users
  labels: {common.k8s.elastic.co/type: elasticsearch, elasticsearch.k8s.elastic.co/cluster-name: shop, eck.k8s.elastic.co/credentials: "true", eck.k8s.elastic.co/watched: "true"}
stringData:
  elastic-internal: "${INTERNAL_PASSWORD}"
  elastic-internal-diagnostics: "${INTERNAL_PASSWORD}"
  elastic-internal-monitoring: "${INTERNAL_PASSWORD}"
  elastic-internal-pre-stop: "${INTERNAL_PASSWORD}"
  elastic-internal-probe: "${INTERNAL_PASSWORD}"
---
apiVersion: v1
kind: Secret
metadata:
  name: shop-es-xpack-file-realm
  labels: {common.k8s.elastic.co/type: elasticsearch, elasticsearch.k8s.elastic.co/cluster-name: shop, eck.k8s.elastic.co/watched: "true"}
stringData:
  users: |
    elastic:${PASSWORD_HASH}
    elastic-internal:${INTERNAL_HASH}
    elastic-internal-diagnostics:${INTERNAL_HASH}
    elastic-internal-monitoring:${INTERNAL_HASH}
    elastic-internal-pre-stop:${INTERNAL_HASH}
    elastic-internal-probe:${INTERNAL_HASH}
    reporter:${REPORTER_HASH}
  users_roles: |
    elastic-internal_cluster_manage:elastic-internal-pre-stop
    elastic_internal_diagnostics_v85:elastic-internal-diagnostics
    elastic_internal_probe_user:elastic-internal-probe
    remote_monitoring_collector:elastic-internal-monitoring
    report_reader:reporter
    superuser:elastic,elastic-internal
  roles.yml: |
    # One of about 50 roles that ECK always defines for Beats, APM, Fleet and Logstash.
    eck_stack_mon_user_role:
      cluster: [monitor]
    elastic-internal_cluster_manage:
      cluster: [manage]
    elastic_internal_diagnostics_v85:
      cluster: [monitor]
    elastic_internal_probe_user:
      cluster: [monitor]
    report_reader:
      cluster: [monitor]
      indices: [{names: ["*"], privileges: [read]}]
  service_tokens: "${SERVICE_TOKENS}"
---
# The user's own Secret. The password of reporter exists only as a hash.
apiVersion: v1
kind: Secret
metadata:
  name: shop-users
  labels: {app: shop}
stringData:
  users: |
    reporter:${REPORTER_HASH}
  users_roles: |
    report_reader:reporter
  roles.yml: |
    report_reader:
      cluster: [monitor]
      indices: [{names: ["*"], privileges: [read]}]
---
apiVersion: v1
kind: Secret
metadata:
  name: shop-es-http-ca-internal
  labels: {common.k8s.elastic.co/type: elasticsearch, elasticsearch.k8s.elastic.co/cluster-name: shop, eck.k8s.elastic.co/watched: "true"}
stringData:
  tls.crt: "${HTTP_CA}"
  tls.key: "${HTTP_CA_KEY}"
---
apiVersion: v1
kind: Secret
metadata:
  name: shop-es-http-certs-internal
  labels: {common.k8s.elastic.co/type: elasticsearch, elasticsearch.k8s.elastic.co/cluster-name: shop, eck.k8s.elastic.co/watched: "true"}
stringData:
  ca.crt: "${HTTP_CA}"
  tls.crt: "${HTTP_CERTIFICATE}"
  tls.key: "${HTTP_KEY}"
---
apiVersion: v1
kind: Secret
metadata:
  name: shop-es-http-certs-public
  labels: {common.k8s.elastic.co/type: elasticsearch, elasticsearch.k8s.elastic.co/cluster-name: shop, eck.k8s.elastic.co/owner-kind: Elasticsearch, eck.k8s.elastic.co/owner-name: shop, eck.k8s.elastic.co/owner-namespace: "${NAMESPACE}", eck.k8s.elastic.co/watched: "true"}
stringData:
  ca.crt: "${HTTP_CA}"
  tls.crt: "${HTTP_CERTIFICATE}"
---
apiVersion: v1
kind: Secret
metadata:
  name: shop-es-transport-ca-internal
  labels: {common.k8s.elastic.co/type: elasticsearch, elasticsearch.k8s.elastic.co/cluster-name: shop, eck.k8s.elastic.co/watched: "true"}
stringData:
  tls.crt: "${TRANSPORT_CA}"
  tls.key: "${TRANSPORT_CA_KEY}"
---
apiVersion: v1
kind: Secret
metadata:
  name: shop-es-transport-certs-public
  labels: {common.k8s.elastic.co/type: elasticsearch, elasticsearch.k8s.elastic.co/cluster-name: shop, eck.k8s.elastic.co/owner-kind: Elasticsearch, eck.k8s.elastic.co/owner-name: shop, eck.k8s.elastic.co/owner-namespace: "${NAMESPACE}", eck.k8s.elastic.co/watched: "true"}
stringData:
  ca.crt: "${TRANSPORT_CA}"
---
apiVersion: v1
kind: Secret
metadata:
  name: shop-es-remote-ca
  labels: {common.k8s.elastic.co/type: elasticsearch, elasticsearch.k8s.elastic.co/cluster-name: shop, eck.k8s.elastic.co/watched: "true"}
stringData:
  ca.crt: "${TRANSPORT_CA}"
---
apiVersion: v1
kind: Secret
metadata:
  name: shop-es-default-es-transport-certs
  labels: {common.k8s.elastic.co/type: elasticsearch, elasticsearch.k8s.elastic.co/cluster-name: shop, elasticsearch.k8s.elastic.co/statefulset-name: shop-es-default, eck.k8s.elastic.co/watched: "true"}
# For each pod: <pod>.tls.crt and <pod>.tls.key.
stringData: {ca.crt: "${TRANSPORT_CA}", ${NODE_CERTIFICATES}}
---
apiVersion: v1
kind: Secret
metadata:
  name: shop-es-default-es-config
  labels: {common.k8s.elastic.co/type: elasticsearch, elasticsearch.k8s.elastic.co/cluster-name: shop, elasticsearch.k8s.elastic.co/statefulset-name: shop-es-default, eck.k8s.elastic.co/watched: "true"}
stringData:
  elasticsearch.yml: |
    cluster:
      name: shop
      routing.allocation.awareness.attributes: k8s_node_name
      ${INITIAL_MASTERS}
    discovery: {seed_hosts: [], seed_providers: file}
    http.publish_host: $${POD_NAME}.$${HEADLESS_SERVICE_NAME}.$${NAMESPACE}.svc
    network:
      host: "0"
      publish_host: $${POD_IP}
    node:
      name: $${POD_NAME}
      attr.k8s_node_name: $${NODE_NAME}
      store.allow_mmap: false
    path: {data: /usr/share/elasticsearch/data, logs: /usr/share/elasticsearch/logs}
    readiness.port: "8080"
    xpack.license.upload.types: [trial, enterprise]
    xpack.security:
      enabled: "true"
      authc:
        reserved_realm.enabled: "false"
        realms: {file.file1.order: -100, native.native1.order: -99}
      http.ssl:
        enabled: true
        key: /usr/share/elasticsearch/config/http-certs/tls.key
        certificate: /usr/share/elasticsearch/config/http-certs/tls.crt
        certificate_authorities: /usr/share/elasticsearch/config/http-certs/ca.crt
      transport.ssl:
        enabled: "true"
        verification_mode: certificate
        key: /usr/share/elasticsearch/config/transport-certs/$${POD_NAME}.tls.key
        certificate: /usr/share/elasticsearch/config/transport-certs/$${POD_NAME}.tls.crt
        certificate_authorities:
        - /usr/share/elasticsearch/config/transport-certs/ca.crt
        - /usr/share/elasticsearch/config/transport-remote-certs/ca.crt
---
apiVersion: v1
kind: Secret
metadata:
  name: shop-es-file-settings
  labels: {common.k8s.elastic.co/type: elasticsearch, elasticsearch.k8s.elastic.co/cluster-name: shop, eck.k8s.elastic.co/watched: "true"}
stringData:
  settings.json: |
    {"metadata": {"version": "1", "compatibility": "8.6.1"},
     "state": {"cluster_settings": {}, "snapshot_repositories": {}, "slm": {}, "role_mappings": {}, "ilm": {}, "ingest_pipelines": {},
               "index_templates": {"component_templates": {}, "composable_index_templates": {}}}}
---
# ECK writes the addresses of the master pods here. They become outdated while it is stopped.
apiVersion: v1
kind: ConfigMap
metadata:
  name: shop-es-unicast-hosts
  labels: {common.k8s.elastic.co/type: elasticsearch, elasticsearch.k8s.elastic.co/cluster-name: shop, eck.k8s.elastic.co/watched: "true"}
data: {unicast_hosts.txt: "${SEED_HOSTS}"}
---
apiVersion: v1
kind: Service
metadata:
  name: shop-es-http
  labels: {common.k8s.elastic.co/type: elasticsearch, elasticsearch.k8s.elastic.co/cluster-name: shop, eck.k8s.elastic.co/watched: "true"}
spec:
  selector: {common.k8s.elastic.co/type: elasticsearch, elasticsearch.k8s.elastic.co/cluster-name: shop}
  ports: [{name: https, port: 9200}]
---
apiVersion: v1
kind: Service
metadata:
  name: shop-es-internal-http
  labels: {common.k8s.elastic.co/type: elasticsearch, elasticsearch.k8s.elastic.co/cluster-name: shop, eck.k8s.elastic.co/watched: "true"}
spec:
  selector: {common.k8s.elastic.co/type: elasticsearch, elasticsearch.k8s.elastic.co/cluster-name: shop}
  ports: [{name: https, port: 9200}]
---
apiVersion: v1
kind: Service
metadata:
  name: shop-es-transport
  labels: {common.k8s.elastic.co/type: elasticsearch, elasticsearch.k8s.elastic.co/cluster-name: shop, eck.k8s.elastic.co/watched: "true"}
spec:
  selector: {common.k8s.elastic.co/type: elasticsearch, elasticsearch.k8s.elastic.co/cluster-name: shop}
  clusterIP: None
  publishNotReadyAddresses: true
  ports: [{name: tls-transport, port: 9300}]
---
apiVersion: v1
kind: Service
metadata:
  name: shop-es-default
  labels: {common.k8s.elastic.co/type: elasticsearch, elasticsearch.k8s.elastic.co/cluster-name: shop, elasticsearch.k8s.elastic.co/statefulset-name: shop-es-default, eck.k8s.elastic.co/watched: "true"}
spec:
  selector: {common.k8s.elastic.co/type: elasticsearch, elasticsearch.k8s.elastic.co/cluster-name: shop, elasticsearch.k8s.elastic.co/statefulset-name: shop-es-default}
  clusterIP: None
  publishNotReadyAddresses: true
  ports: [{name: https, port: 9200}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: shop-es-default
  labels: {common.k8s.elastic.co/type: elasticsearch, elasticsearch.k8s.elastic.co/cluster-name: shop, eck.k8s.elastic.co/watched: "true"}
spec:
  minAvailable: ${MIN_AVAILABLE}
  selector: {matchLabels: {elasticsearch.k8s.elastic.co/cluster-name: shop}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: shop-es-default
  labels: {common.k8s.elastic.co/type: elasticsearch, elasticsearch.k8s.elastic.co/cluster-name: shop, elasticsearch.k8s.elastic.co/statefulset-name: shop-es-default, eck.k8s.elastic.co/watched: "true"}
spec:
  replicas: ${REPLICAS}
  serviceName: shop-es-default
  podManagementPolicy: Parallel
  updateStrategy: {type: OnDelete}
  selector:
    matchLabels: {common.k8s.elastic.co/type: elasticsearch, elasticsearch.k8s.elastic.co/cluster-name: shop, elasticsearch.k8s.elastic.co/statefulset-name: shop-es-default}
  template:
    metadata:
      labels:
        common.k8s.elastic.co/type: elasticsearch
        eck.k8s.elastic.co/watched: "true"
        elasticsearch.k8s.elastic.co/cluster-name: shop
        elasticsearch.k8s.elastic.co/statefulset-name: shop-es-default
        elasticsearch.k8s.elastic.co/version: ${VERSION}
        elasticsearch.k8s.elastic.co/http-scheme: https
        elasticsearch.k8s.elastic.co/node-master: "true"
        elasticsearch.k8s.elastic.co/node-data: "true"
        elasticsearch.k8s.elastic.co/node-data_content: "true"
        elasticsearch.k8s.elastic.co/node-data_hot: "true"
        elasticsearch.k8s.elastic.co/node-data_warm: "true"
        elasticsearch.k8s.elastic.co/node-data_cold: "true"
        elasticsearch.k8s.elastic.co/node-data_frozen: "true"
        elasticsearch.k8s.elastic.co/node-ingest: "true"
        elasticsearch.k8s.elastic.co/node-ml: "true"
        elasticsearch.k8s.elastic.co/node-transform: "true"
        elasticsearch.k8s.elastic.co/node-remote_cluster_client: "true"
        elasticsearch.k8s.elastic.co/node-voting_only: "false"
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 180
      securityContext: {fsGroup: 1000}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm:
              topologyKey: kubernetes.io/hostname
              labelSelector: {matchLabels: {elasticsearch.k8s.elastic.co/cluster-name: shop}}
      initContainers:
      - name: elastic-internal-init-filesystem
        image: ${IMAGE}
        command:
        - bash
        - -ec
        - |
          cd /mnt/elastic-internal/elasticsearch-config-local
          cp -rf /usr/share/elasticsearch/config/. .
          ln -sf /mnt/elastic-internal/elasticsearch-config/elasticsearch.yml /mnt/elastic-internal/unicast-hosts/unicast_hosts.txt .
          ln -sf /mnt/elastic-internal/xpack-file-realm/{users,users_roles,roles.yml,service_tokens} .
        volumeMounts:
        - {name: elastic-internal-elasticsearch-config-local, mountPath: /mnt/elastic-internal/elasticsearch-config-local}
      containers:
      - name: elasticsearch
        image: ${IMAGE}
        env:
        - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
        - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
        - {name: NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
        - {name: HEADLESS_SERVICE_NAME, value: shop-es-default}
        - {name: ES_JAVA_OPTS, value: "-Xms${HEAP} -Xmx${HEAP}"}
        ports: [{name: https, containerPort: 9200}, {name: transport, containerPort: 9300}]
        readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}
        resources: {requests: {cpu: 100m, memory: "${MEMORY}"}, limits: {memory: "${MEMORY}"}}
        securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
        volumeMounts:
        - {name: elasticsearch-data, mountPath: /usr/share/elasticsearch/data}
        - {name: elasticsearch-logs, mountPath: /usr/share/elasticsearch/logs}
        - {name: elastic-internal-elasticsearch-config-local, mountPath: /usr/share/elasticsearch/config}
        - {name: elastic-internal-elasticsearch-config, mountPath: /mnt/elastic-internal/elasticsearch-config, readOnly: true}
        - {name: elastic-internal-unicast-hosts, mountPath: /mnt/elastic-internal/unicast-hosts, readOnly: true}
        - {name: elastic-internal-xpack-file-realm, mountPath: /mnt/elastic-internal/xpack-file-realm, readOnly: true}
        - {name: elastic-internal-http-certificates, mountPath: /usr/share/elasticsearch/config/http-certs, readOnly: true}
        - {name: elastic-internal-transport-certificates, mountPath: /usr/share/elasticsearch/config/transport-certs, readOnly: true}
        - {name: elastic-internal-remote-certificate-authorities, mountPath: /usr/share/elasticsearch/config/transport-remote-certs/, readOnly: true}
        - {name: file-settings, mountPath: /usr/share/elasticsearch/config/operator, readOnly: true}
      volumes:
      - {name: file-settings, secret: {secretName: shop-es-file-settings}}
      - {name: elasticsearch-logs, emptyDir: {}}
      - {name: elastic-internal-elasticsearch-config-local, emptyDir: {}}
      - {name: elastic-internal-elasticsearch-config, secret: {secretName: shop-es-default-es-config}}
      - {name: elastic-internal-unicast-hosts, configMap: {name: shop-es-unicast-hosts}}
      - {name: elastic-internal-xpack-file-realm, secret: {secretName: shop-es-xpack-file-realm}}
      - {name: elastic-internal-http-certificates, secret: {secretName: shop-es-http-certs-internal}}
      - {name: elastic-internal-transport-certificates, secret: {secretName: shop-es-default-es-transport-certs}}
      - {name: elastic-internal-remote-certificate-authorities, secret: {secretName: shop-es-remote-ca}}
  volumeClaimTemplates:
  - metadata: {name: elasticsearch-data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
