# Two releases form one cluster. The second is as an API server returns it.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: logs-master
  labels: {app: logs-master, chart: elasticsearch, release: one, heritage: Helm, team: search}
  annotations: {esMajorVersion: "8"}
spec:
  replicas: 3
  selector: {matchLabels: {app: logs-master}}
  template:
    metadata:
      labels: {app: logs-master, chart: elasticsearch, release: one}
      annotations: {configchecksum: abc}
    spec:
      securityContext: {fsGroup: 1000, runAsUser: 1000}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector: {matchExpressions: [{key: app, operator: In, values: [logs-master]}]}
      initContainers:
        - {name: configure-sysctl, command: [sysctl, -w, vm.max_map_count=262144]}
        - {name: keystore, volumeMounts: [{name: keystore-s3, mountPath: /tmp/keystoreSecrets/s3}]}
      containers:
        - name: elasticsearch
          image: registry.example.org/elasticsearch:8.5.1
          readinessProbe: {exec: {command: [curl, "https://127.0.0.1:9200/_cluster/health"]}}
          ports: [{name: http, containerPort: 9200}]
          resources: {limits: {memory: 2Gi}}
          env:
            - {name: node.name, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: cluster.name, value: logs}
            - {name: cluster.initial_master_nodes, value: "logs-master-0,logs-master-1,logs-master-2,"}
            - {name: discovery.seed_hosts, value: logs-master-headless}
            - {name: node.roles, value: "master,"}
            - {name: ELASTIC_PASSWORD, valueFrom: {secretKeyRef: {name: logs-credentials, key: password}}}
            - {name: xpack.security.http.ssl.enabled, value: "true"}
            - {name: xpack.security.http.ssl.key, value: certs/tls.key}
            - {name: xpack.security.http.ssl.certificate, value: certs/tls.crt}
          volumeMounts:
            - {name: logs-master, mountPath: /usr/share/elasticsearch/data}
            - {name: certs, mountPath: /usr/share/elasticsearch/config/certs}
            - {name: keystore, mountPath: /usr/share/elasticsearch/config/elasticsearch.keystore}
            - {name: esconfig, mountPath: /usr/share/elasticsearch/config/elasticsearch.yml, subPath: elasticsearch.yml}
      volumes:
        - {name: certs, secret: {secretName: logs-master-certs}}
        - {name: esconfig, configMap: {name: logs-master-config}}
        - {name: keystore, emptyDir: {}}
        - {name: keystore-s3, secret: {secretName: s3, items: [{key: id, path: s3.client.default.access_key}]}}
  volumeClaimTemplates:
    - metadata: {name: logs-master}
      spec: {resources: {requests: {storage: 4Gi}}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: logs-master-config}
data:
  elasticsearch.yml: |
    action:
      auto_create_index: false
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: logs-data
  uid: 0b7c
  resourceVersion: "12"
  generation: 2
  creationTimestamp: 2024-01-02T03:04:05Z
  managedFields: [{manager: helm}]
  labels: {app: logs-data, chart: elasticsearch, app.kubernetes.io/managed-by: Helm}
  annotations: {esMajorVersion: "8", meta.helm.sh/release-name: two}
spec:
  replicas: 5
  revisionHistoryLimit: 10
  podManagementPolicy: Parallel
  updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}
  selector: {matchLabels: {app: logs-data}}
  template:
    metadata: {creationTimestamp: null, labels: {app: logs-data}}
    spec:
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      terminationGracePeriodSeconds: 120
      containers:
        - name: elasticsearch
          image: registry.example.org/elasticsearch:8.5.1
          imagePullPolicy: IfNotPresent
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          resources: {limits: {memory: 4Gi}}
          env:
            - {name: cluster.name, value: logs}
            - {name: discovery.seed_hosts, value: logs-master-headless}
            - {name: node.roles, value: "data,ingest,"}
            - {name: ES_JAVA_OPTS, value: -Xmx1536m -Xms1536m}
            - {name: ES_SETTING_INDICES_RECOVERY_MAX__BYTES__PER__SEC, value: 100mb}
            - {name: xpack.security.http.ssl.enabled, value: "true"}
          volumeMounts: [{name: logs-data, mountPath: /usr/share/elasticsearch/data}]
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: logs-data, creationTimestamp: null}
      spec: {accessModes: [ReadWriteOnce], volumeMode: Filesystem, storageClassName: "", resources: {requests: {storage: 30Gi}}}
      status: {phase: Pending}
status: {replicas: 5}
---
apiVersion: v1
kind: Service
metadata: {name: logs-master, labels: {chart: elasticsearch}}
spec: {selector: {app: logs-master}, ports: [{port: 9200}, {port: 9300}]}
---
apiVersion: v1
kind: Service
metadata: {name: logs-data, uid: 77aa}
spec:
  type: NodePort
  selector: {app: logs-data}
  clusterIP: 10.96.0.9
  clusterIPs: [10.96.0.9]
  ipFamilies: [IPv4]
  sessionAffinity: None
  externalTrafficPolicy: Cluster
  ports: [{port: 9200, nodePort: 31200, protocol: TCP}]
status: {loadBalancer: {}}
