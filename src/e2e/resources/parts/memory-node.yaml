# One node of Elasticsearch without the operator and without TLS. Its data is in memory, because each change of the cluster
# state would otherwise wait for the disk.
apiVersion: v1
kind: ConfigMap
metadata:
  name: memory-node
data:
  elasticsearch.yml: |
    http.host: 0.0.0.0
    discovery.type: single-node
    node.roles: [master, data, ingest]
    node.store.allow_mmap: false
    cluster.routing.allocation.disk.threshold_enabled: false
    cluster.indices.tombstones.size: 20
    logger.level: ERROR
    logger.org.elasticsearch.deprecation: "OFF"
    xpack.security.enabled: true
---
apiVersion: v1
kind: Pod
metadata:
  name: memory-node
spec:
  restartPolicy: Never
  terminationGracePeriodSeconds: 0
  securityContext: {runAsUser: 1000, fsGroup: 1000}
  containers:
  - name: elasticsearch
    image: docker.elastic.co/elasticsearch/elasticsearch:${VERSION}
    imagePullPolicy: IfNotPresent
    env:
    - {name: ELASTIC_PASSWORD, value: "${PASSWORD}"}
    - {name: ES_JAVA_OPTS, value: -Xms512m -Xmx512m}
    resources: {requests: {cpu: 250m, memory: 1Gi}, limits: {memory: 2Gi}}
    readinessProbe: {tcpSocket: {port: 9200}, periodSeconds: 1}
    volumeMounts:
    - {name: data, mountPath: /usr/share/elasticsearch/data}
    - {name: config, mountPath: /usr/share/elasticsearch/config/elasticsearch.yml, subPath: elasticsearch.yml}
  volumes:
  - {name: data, emptyDir: {medium: Memory}}
  - {name: config, configMap: {name: memory-node}}
