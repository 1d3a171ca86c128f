# The StatefulSet of one node pool, without an operator.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: "hand-${POOL}"}
spec:
  serviceName: hand-nodes
  replicas: ${REPLICAS}
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: hand, pool: "${POOL}"}}
  template:
    metadata: {labels: {app: hand, pool: "${POOL}"}}
    spec:
      securityContext: {runAsUser: 1000, runAsGroup: 0, fsGroup: 1000, runAsNonRoot: true, fsGroupChangePolicy: OnRootMismatch}
      enableServiceLinks: false
      automountServiceAccountToken: false
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm: {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: hand}}}
      initContainers:
      - name: max-map-count
        image: "${IMAGE}"
        command: [sh, -c, "[ $(cat /proc/sys/vm/max_map_count) -ge 262144 ] || echo 262144 >/proc/sys/vm/max_map_count"]
        securityContext: {privileged: true, runAsUser: 0, runAsNonRoot: false}
      - name: prepare
        image: "${IMAGE}"
        command: [sh, -c]
        args:
        - |
          cp -r /usr/share/elasticsearch/config/. /config/ && cp /hand/config/* /hand/users/* /config/ &&
          mkdir -p /config/certs && cp /hand/certs/* /config/certs/
        volumeMounts:
        - {name: config, mountPath: /config}
        - {name: settings, mountPath: /hand/config}
        - {name: users, mountPath: /hand/users}
        - {name: certs, mountPath: /hand/certs}
      containers:
      - name: elasticsearch
        image: "${IMAGE}"
        env:
        - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
        - {name: NODE_ROLES, value: "${ROLES}"}
        - {name: ES_JAVA_OPTS, value: "-Xms${HEAP} -Xmx${HEAP}"}
        ports: [{name: https, containerPort: 9200}, {name: transport, containerPort: 9300}]
        readinessProbe: {tcpSocket: {port: 9399}, periodSeconds: 3, failureThreshold: 3}
        resources: ${RESOURCES}
        volumeMounts:
        - {name: data, mountPath: /usr/share/elasticsearch/data}
        - {name: config, mountPath: /usr/share/elasticsearch/config}
      volumes:
      - {name: config, emptyDir: {}}
      - {name: settings, configMap: {name: hand-config}}
      - {name: users, secret: {secretName: hand-users}}
      - {name: certs, secret: {secretName: hand-certs}}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec:
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: "${STORAGE}"}}
