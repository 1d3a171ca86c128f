# A release "wiki" of Bitnami's Helm chart, with one master node, data nodes, and no security. Bitnami's image turns the
# variables ELASTICSEARCH_* into settings. For the test image, the command does that.
apiVersion: v1
kind: Service
metadata:
  name: wiki-elasticsearch
  labels: {app.kubernetes.io/name: elasticsearch, app.kubernetes.io/instance: wiki, app.kubernetes.io/component: master, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/version: "${VERSION}", helm.sh/chart: elasticsearch-22.1.7}
spec:
  selector: {app.kubernetes.io/name: elasticsearch, app.kubernetes.io/instance: wiki, app.kubernetes.io/component: master}
  ports: [{name: tcp-rest-api, port: 9200, targetPort: rest-api}, {name: tcp-transport, port: 9300, targetPort: transport}]
---
apiVersion: v1
kind: Service
metadata:
  name: wiki-elasticsearch-master-hl
  labels: {app.kubernetes.io/name: elasticsearch, app.kubernetes.io/instance: wiki, app.kubernetes.io/component: master, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/version: "${VERSION}", helm.sh/chart: elasticsearch-22.1.7}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: elasticsearch, app.kubernetes.io/instance: wiki, app.kubernetes.io/component: master}
  ports: [{name: tcp-rest-api, port: 9200, targetPort: rest-api}, {name: tcp-transport, port: 9300, targetPort: transport}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: wiki-elasticsearch-master
  labels: {app.kubernetes.io/name: elasticsearch, app.kubernetes.io/instance: wiki, app.kubernetes.io/component: master, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/version: "${VERSION}", helm.sh/chart: elasticsearch-22.1.7}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app.kubernetes.io/name: elasticsearch, app.kubernetes.io/instance: wiki, app.kubernetes.io/component: master}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: wiki-elasticsearch-master
  labels: {app.kubernetes.io/name: elasticsearch, app.kubernetes.io/instance: wiki, app.kubernetes.io/component: master, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/version: "${VERSION}", helm.sh/chart: elasticsearch-22.1.7}
spec:
  podSelector: {matchLabels: {app.kubernetes.io/name: elasticsearch, app.kubernetes.io/instance: wiki, app.kubernetes.io/component: master}}
  policyTypes: [Ingress, Egress]
  ingress: [{ports: [{port: 9200}, {port: 9300}]}]
  egress: [{}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: wiki-elasticsearch-master
  labels: {app.kubernetes.io/name: elasticsearch, app.kubernetes.io/instance: wiki, app.kubernetes.io/component: master, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/version: "${VERSION}", helm.sh/chart: elasticsearch-22.1.7, app: master}
  annotations: {meta.helm.sh/release-name: wiki, meta.helm.sh/release-namespace: "${NAMESPACE}"}
spec:
  replicas: 1
  serviceName: wiki-elasticsearch-master-hl
  podManagementPolicy: Parallel
  updateStrategy: {type: RollingUpdate}
  selector:
    matchLabels: {app.kubernetes.io/name: elasticsearch, app.kubernetes.io/instance: wiki, app.kubernetes.io/component: master}
  template:
    metadata:
      labels: {app.kubernetes.io/name: elasticsearch, app.kubernetes.io/instance: wiki, app.kubernetes.io/component: master, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/version: "${VERSION}", helm.sh/chart: elasticsearch-22.1.7, app: master}
    spec:
      automountServiceAccountToken: false
      # The folders of the test image belong to group 0.
      securityContext: {fsGroup: 1001, fsGroupChangePolicy: Always, supplementalGroups: [0]}
      containers:
      - name: elasticsearch
        image: ${IMAGE}
        command:
        - /bin/tini
        - --
        - bash
        - -c
        - |
          umask 0022
          ES_JAVA_OPTS="-Xms$ELASTICSEARCH_HEAP_SIZE -Xmx$ELASTICSEARCH_HEAP_SIZE" exec elasticsearch \
            -Ecluster.name="$ELASTICSEARCH_CLUSTER_NAME" -Enode.name="$MY_POD_NAME" -Enode.roles="$ELASTICSEARCH_NODE_ROLES" \
            -Ediscovery.seed_hosts="$ELASTICSEARCH_CLUSTER_HOSTS" -Ecluster.initial_master_nodes="$ELASTICSEARCH_CLUSTER_MASTER_HOSTS" \
            -Epath.data=/bitnami/elasticsearch/data -Expack.security.enabled=false -Enode.store.allow_mmap=false
        env:
        - {name: BITNAMI_DEBUG, value: "false"}
        - {name: MY_POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: ELASTICSEARCH_IS_DEDICATED_NODE, value: "yes"}
        - {name: ELASTICSEARCH_NODE_ROLES, value: master}
        - {name: ELASTICSEARCH_TRANSPORT_PORT_NUMBER, value: "9300"}
        - {name: ELASTICSEARCH_HTTP_PORT_NUMBER, value: "9200"}
        - {name: ELASTICSEARCH_CLUSTER_NAME, value: elastic}
        - {name: ELASTICSEARCH_CLUSTER_HOSTS, value: "wiki-elasticsearch-master-hl.${NAMESPACE}.svc,wiki-elasticsearch-data-hl.${NAMESPACE}.svc,"}
        - {name: ELASTICSEARCH_TOTAL_NODES, value: "${NODES}"}
        - {name: ELASTICSEARCH_CLUSTER_MASTER_HOSTS, value: wiki-elasticsearch-master-0}
        - {name: ELASTICSEARCH_MINIMUM_MASTER_NODES, value: "1"}
        - {name: ELASTICSEARCH_ADVERTISED_HOSTNAME, value: "$(MY_POD_NAME).wiki-elasticsearch-master-hl.${NAMESPACE}.svc"}
        - {name: ELASTICSEARCH_HEAP_SIZE, value: "${HEAP}"}
        ports: [{name: rest-api, containerPort: 9200}, {name: transport, containerPort: 9300}]
        readinessProbe: {httpGet: {path: "/_cluster/health?local=true", port: rest-api}, periodSeconds: 2}
        resources: {requests: {cpu: 100m, memory: "${MEMORY}"}, limits: {memory: "${MEMORY}"}}
        securityContext: {runAsNonRoot: true, runAsUser: 1001, runAsGroup: 1001, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
        volumeMounts:
        - {name: empty-dir, mountPath: /tmp, subPath: tmp-dir}
        - {name: data, mountPath: /bitnami/elasticsearch/data}
      volumes:
      - {name: empty-dir, emptyDir: {}}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Service
metadata:
  name: wiki-elasticsearch-data-hl
  labels: {app.kubernetes.io/name: elasticsearch, app.kubernetes.io/instance: wiki, app.kubernetes.io/component: data, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/version: "${VERSION}", helm.sh/chart: elasticsearch-22.1.7}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: elasticsearch, app.kubernetes.io/instance: wiki, app.kubernetes.io/component: data}
  ports: [{name: tcp-rest-api, port: 9200, targetPort: rest-api}, {name: tcp-transport, port: 9300, targetPort: transport}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: wiki-elasticsearch-data
  labels: {app.kubernetes.io/name: elasticsearch, app.kubernetes.io/instance: wiki, app.kubernetes.io/component: data, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/version: "${VERSION}", helm.sh/chart: elasticsearch-22.1.7}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app.kubernetes.io/name: elasticsearch, app.kubernetes.io/instance: wiki, app.kubernetes.io/component: data}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: wiki-elasticsearch-data
  labels: {app.kubernetes.io/name: elasticsearch, app.kubernetes.io/instance: wiki, app.kubernetes.io/component: data, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/version: "${VERSION}", helm.sh/chart: elasticsearch-22.1.7}
spec:
  podSelector: {matchLabels: {app.kubernetes.io/name: elasticsearch, app.kubernetes.io/instance: wiki, app.kubernetes.io/component: data}}
  policyTypes: [Ingress, Egress]
  ingress: [{ports: [{port: 9200}, {port: 9300}]}]
  egress: [{}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: wiki-elasticsearch-data
  labels: {app.kubernetes.io/name: elasticsearch, app.kubernetes.io/instance: wiki, app.kubernetes.io/component: data, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/version: "${VERSION}", helm.sh/chart: elasticsearch-22.1.7, app: data}
  annotations: {meta.helm.sh/release-name: wiki, meta.helm.sh/release-namespace: "${NAMESPACE}"}
spec:
  replicas: ${REPLICAS}
  serviceName: wiki-elasticsearch-data-hl
  podManagementPolicy: Parallel
  updateStrategy: {type: RollingUpdate}
  selector:
    matchLabels: {app.kubernetes.io/name: elasticsearch, app.kubernetes.io/instance: wiki, app.kubernetes.io/component: data}
  template:
    metadata:
      labels: {app.kubernetes.io/name: elasticsearch, app.kubernetes.io/instance: wiki, app.kubernetes.io/component: data, app.kubernetes.io/managed-by: Helm, app.kubernetes.io/version: "${VERSION}", helm.sh/chart: elasticsearch-22.1.7, app: data}
    spec:
      automountServiceAccountToken: false
      # The folders of the test image belong to group 0.
      securityContext: {fsGroup: 1001, fsGroupChangePolicy: Always, supplementalGroups: [0]}
      containers:
      - name: elasticsearch
        image: ${IMAGE}
        command:
        - /bin/tini
        - --
        - bash
        - -c
        - |
          umask 0022
          ES_JAVA_OPTS="-Xms$ELASTICSEARCH_HEAP_SIZE -Xmx$ELASTICSEARCH_HEAP_SIZE" exec elasticsearch \
            -Ecluster.name="$ELASTICSEARCH_CLUSTER_NAME" -Enode.name="$MY_POD_NAME" -Enode.roles="$ELASTICSEARCH_NODE_ROLES" \
            -Ediscovery.seed_hosts="$ELASTICSEARCH_CLUSTER_HOSTS" -Ecluster.initial_master_nodes="$ELASTICSEARCH_CLUSTER_MASTER_HOSTS" \
            -Epath.data=/bitnami/elasticsearch/data -Expack.security.enabled=false -Enode.store.allow_mmap=false
        env:
        - {name: BITNAMI_DEBUG, value: "false"}
        - {name: MY_POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: ELASTICSEARCH_IS_DEDICATED_NODE, value: "yes"}
        - {name: ELASTICSEARCH_NODE_ROLES, value: data}
        - {name: ELASTICSEARCH_TRANSPORT_PORT_NUMBER, value: "9300"}
        - {name: ELASTICSEARCH_HTTP_PORT_NUMBER, value: "9200"}
        - {name: ELASTICSEARCH_CLUSTER_NAME, value: elastic}
        - {name: ELASTICSEARCH_CLUSTER_HOSTS, value: "wiki-elasticsearch-master-hl.${NAMESPACE}.svc,wiki-elasticsearch-data-hl.${NAMESPACE}.svc,"}
        - {name: ELASTICSEARCH_TOTAL_NODES, value: "${NODES}"}
        - {name: ELASTICSEARCH_CLUSTER_MASTER_HOSTS, value: wiki-elasticsearch-master-0}
        - {name: ELASTICSEARCH_MINIMUM_MASTER_NODES, value: "1"}
        - {name: ELASTICSEARCH_ADVERTISED_HOSTNAME, value: "$(MY_POD_NAME).wiki-elasticsearch-data-hl.${NAMESPACE}.svc"}
        - {name: ELASTICSEARCH_HEAP_SIZE, value: "${HEAP}"}
        ports: [{name: rest-api, containerPort: 9200}, {name: transport, containerPort: 9300}]
        readinessProbe: {httpGet: {path: "/_cluster/health?local=true", port: rest-api}, periodSeconds: 2}
        resources: {requests: {cpu: 100m, memory: "${MEMORY}"}, limits: {memory: "${MEMORY}"}}
        securityContext: {runAsNonRoot: true, runAsUser: 1001, runAsGroup: 1001, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
        volumeMounts:
        - {name: empty-dir, mountPath: /tmp, subPath: tmp-dir}
        - {name: data, mountPath: /bitnami/elasticsearch/data}
      volumes:
      - {name: empty-dir, emptyDir: {}}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
