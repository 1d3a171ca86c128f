apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: wiki-elasticsearch-master
  labels: &labels {app.kubernetes.io/instance: wiki, app.kubernetes.io/component: master}
spec:
  replicas: 3
  selector: {matchLabels: *labels}
  template:
    metadata: {labels: *labels}
    spec:
      serviceAccountName: wiki-elasticsearch-master
      securityContext: {fsGroup: 1001, fsGroupChangePolicy: Always}
      initContainers: [{name: copy-default-plugins, image: "bitnamilegacy/elasticsearch:8.17.4-debian-12-r1"}]
      containers:
        - name: elasticsearch
          image: bitnamilegacy/elasticsearch:8.17.4-debian-12-r1
          securityContext: {runAsUser: 1001, runAsNonRoot: true}
          livenessProbe: {tcpSocket: {port: rest-api}}
          ports: [{name: rest-api, containerPort: 9200}]
          env:
            - {name: ELASTICSEARCH_CLUSTER_NAME, value: elastic}
            - {name: ELASTICSEARCH_IS_DEDICATED_NODE, value: "no"}
            - {name: ELASTICSEARCH_NODE_ROLES, value: master}
            - {name: ELASTICSEARCH_HEAP_SIZE, value: 512m}
            - {name: ELASTICSEARCH_PLUGINS, value: "analysis-icu, mine=https://example.org/mine.zip"}
            - {name: ELASTICSEARCH_ENABLE_SECURITY, value: "true"}
            - {name: ELASTICSEARCH_ENABLE_REST_TLS, value: "false"}
            - {name: ELASTICSEARCH_PASSWORD, value: never-printed}
            - {name: ELASTICSEARCH_KEYS, value: "s3.client.default.secret_key=never-printed"}
          volumeMounts:
            - {name: empty-dir, mountPath: /opt/bitnami/elasticsearch/config, subPath: conf}
            - {name: data, mountPath: /bitnami/elasticsearch/data}
            - {name: certificates, mountPath: /opt/bitnami/elasticsearch/config/certs}
            - {name: words, mountPath: /opt/bitnami/elasticsearch/config/words}
            - {name: config, mountPath: /opt/bitnami/elasticsearch/config/my_elasticsearch.yml, subPath: my_elasticsearch.yml}
      volumes:
        - {name: empty-dir, emptyDir: {}}
        - {name: certificates, secret: {secretName: wiki-elasticsearch-master-crt}}
        - {name: words, configMap: {name: words}}
        - {name: config, configMap: {name: wiki-elasticsearch}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {resources: {requests: {storage: 8Gi}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: wiki-elasticsearch-coordinating
  labels: &labels {app.kubernetes.io/instance: wiki, app.kubernetes.io/component: coordinating-only}
spec:
  replicas: 2
  template:
    metadata: {labels: *labels}
    spec:
      containers:
        - name: elasticsearch
          image: bitnamilegacy/elasticsearch:8.17.4-debian-12-r1
          env:
            - {name: ELASTICSEARCH_CLUSTER_NAME, value: elastic}
            - {name: ELASTICSEARCH_IS_DEDICATED_NODE, value: "yes"}
            - {name: ELASTICSEARCH_NODE_ROLES, value: ""}
          volumeMounts: [{name: data, mountPath: /bitnami/elasticsearch/data}]
      volumes: [{name: data, emptyDir: {}}]
---
apiVersion: v1
kind: Service
metadata: {name: wiki-elasticsearch}
spec: {selector: {app.kubernetes.io/component: coordinating-only}, ports: [{port: 9200}]}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: wiki-elasticsearch}
data: {my_elasticsearch.yml: "search.max_buckets: 20000"}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: wiki-elasticsearch-master}
