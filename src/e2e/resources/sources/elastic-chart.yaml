# A release "logs" of Elastic's Helm chart 8.x with its default names. All nodes share one certificate for HTTP and
# transport, and the key of its CA is gone. The user elastic is in the reserved realm. Compared with the chart 8.5.1.
apiVersion: v1
kind: Secret
metadata:
  name: elasticsearch-master-certs
  labels: {app: elasticsearch-master, chart: elasticsearch, release: logs, heritage: Helm, app.kubernetes.io/managed-by: Helm}
  annotations: {meta.helm.sh/release-name: logs, meta.helm.sh/release-namespace: "${NAMESPACE}"}
type: kubernetes.io/tls
stringData: {ca.crt: "${HTTP_CA}", tls.crt: "${HTTP_CERTIFICATE}", tls.key: "${HTTP_KEY}"}
---
apiVersion: v1
kind: Secret
metadata:
  name: elasticsearch-master-credentials
  labels: {app: elasticsearch-master, chart: elasticsearch, release: logs, heritage: Helm, app.kubernetes.io/managed-by: Helm}
  annotations: {meta.helm.sh/release-name: logs, meta.helm.sh/release-namespace: "${NAMESPACE}"}
stringData:
  username: elastic
  password: "${PASSWORD}"
---
apiVersion: v1
kind: Service
metadata:
  name: elasticsearch-master
  labels: {app: elasticsearch-master, chart: elasticsearch, release: logs, heritage: Helm, app.kubernetes.io/managed-by: Helm}
  annotations: {meta.helm.sh/release-name: logs, meta.helm.sh/release-namespace: "${NAMESPACE}"}
spec:
  selector: {app: elasticsearch-master, chart: elasticsearch, release: logs}
  ports: [{name: http, port: 9200}, {name: transport, port: 9300}]
---
apiVersion: v1
kind: Service
metadata:
  name: elasticsearch-master-headless
  labels: {app: elasticsearch-master, chart: elasticsearch, release: logs, heritage: Helm, app.kubernetes.io/managed-by: Helm}
  annotations: {meta.helm.sh/release-name: logs, meta.helm.sh/release-namespace: "${NAMESPACE}"}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: elasticsearch-master}
  ports: [{name: http, port: 9200}, {name: transport, port: 9300}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: elasticsearch-master-pdb
  labels: {app.kubernetes.io/managed-by: Helm}
  annotations: {meta.helm.sh/release-name: logs, meta.helm.sh/release-namespace: "${NAMESPACE}"}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app: elasticsearch-master}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: elasticsearch-master
  labels: {app: elasticsearch-master, chart: elasticsearch, release: logs, heritage: Helm, app.kubernetes.io/managed-by: Helm}
  annotations: {esMajorVersion: "${MAJOR}", meta.helm.sh/release-name: logs, meta.helm.sh/release-namespace: "${NAMESPACE}"}
spec:
  replicas: ${REPLICAS}
  serviceName: elasticsearch-master-headless
  podManagementPolicy: Parallel
  updateStrategy: {type: RollingUpdate}
  selector: {matchLabels: {app: elasticsearch-master}}
  template:
    metadata:
      name: elasticsearch-master
      labels: {app: elasticsearch-master, chart: elasticsearch, release: logs}
    spec:
      terminationGracePeriodSeconds: 120
      securityContext: {fsGroup: 1000, runAsUser: 1000}
      affinity:
        podAntiAffinity:
          # The chart's value antiAffinity: soft.
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 1
            podAffinityTerm:
              topologyKey: kubernetes.io/hostname
              labelSelector: {matchExpressions: [{key: app, operator: In, values: [elasticsearch-master]}]}
      containers:
      - name: elasticsearch
        image: ${IMAGE}
        env:
        - {name: node.name, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: ELASTIC_PASSWORD, valueFrom: {secretKeyRef: {name: elasticsearch-master-credentials, key: password}}}
        - {name: cluster.initial_master_nodes, value: "${MASTER_NAMES},"}
        - {name: node.roles, value: "master,data,data_content,data_hot,data_warm,data_cold,ingest,ml,remote_cluster_client,transform,"}
        - {name: discovery.seed_hosts, value: elasticsearch-master-headless}
        - {name: cluster.name, value: elasticsearch}
        - {name: network.host, value: 0.0.0.0}
        - {name: ES_JAVA_OPTS, value: "-Xms${HEAP} -Xmx${HEAP}"}
        - {name: xpack.security.enabled, value: "true"}
        - {name: xpack.security.transport.ssl.enabled, value: "true"}
        - {name: xpack.security.http.ssl.enabled, value: "true"}
        - {name: xpack.security.transport.ssl.verification_mode, value: certificate}
        - {name: xpack.security.transport.ssl.key, value: /usr/share/elasticsearch/config/certs/tls.key}
        - {name: xpack.security.transport.ssl.certificate, value: /usr/share/elasticsearch/config/certs/tls.crt}
        - {name: xpack.security.transport.ssl.certificate_authorities, value: /usr/share/elasticsearch/config/certs/ca.crt}
        - {name: xpack.security.http.ssl.key, value: /usr/share/elasticsearch/config/certs/tls.key}
        - {name: xpack.security.http.ssl.certificate, value: /usr/share/elasticsearch/config/certs/tls.crt}
        - {name: xpack.security.http.ssl.certificate_authorities, value: /usr/share/elasticsearch/config/certs/ca.crt}
        - {name: node.store.allow_mmap, value: "false"}
        ports: [{name: http, containerPort: 9200}, {name: transport, containerPort: 9300}]
        # As in the chart: the first success needs green health, and later ones only a login as elastic.
        readinessProbe:
          periodSeconds: 3
          timeoutSeconds: 10
          exec:
            command:
            - bash
            - -c
            - |
              [ -e /tmp/was-green ] || path='_cluster/health?wait_for_status=green&timeout=1s'
              curl -fsk -o /dev/null -u "elastic:$ELASTIC_PASSWORD" "https://127.0.0.1:9200/$path" && : >/tmp/was-green
        resources: {requests: {cpu: 100m, memory: "${MEMORY}"}, limits: {memory: "${MEMORY}"}}
        securityContext: {runAsNonRoot: true, runAsUser: 1000, capabilities: {drop: [ALL]}}
        volumeMounts:
        - {name: elasticsearch-master, mountPath: /usr/share/elasticsearch/data}
        - {name: elasticsearch-certs, mountPath: /usr/share/elasticsearch/config/certs, readOnly: true}
      volumes:
      - {name: elasticsearch-certs, secret: {secretName: elasticsearch-master-certs}}
  volumeClaimTemplates:
  - metadata: {name: elasticsearch-master}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
# Helm's record of the release, without its contents.
apiVersion: v1
kind: Secret
metadata:
  name: sh.helm.release.v1.logs.v1
  labels: {owner: helm, name: logs, status: deployed, version: "1"}
type: helm.sh/release.v1
stringData: {release: ""}
