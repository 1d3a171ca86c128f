# One node of OpenSearch with repository-s3: an external cluster. Plain HTTP, no users.
apiVersion: v1
kind: Secret
metadata:
  name: opensearch-keys
stringData:
  s3.client.default.access_key: ${ACCESS_KEY}
  s3.client.default.secret_key: ${SECRET_KEY}
---
apiVersion: v1
kind: Service
metadata:
  name: opensearch
spec:
  selector: {app: opensearch}
  ports: [{name: http, port: 9200}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: opensearch
spec:
  replicas: 1
  serviceName: opensearch
  selector: {matchLabels: {app: opensearch}}
  template:
    metadata:
      labels: {app: opensearch}
      # Restarts the pod when the keys change, because it reads them only at startup.
      annotations: {shardwright.dev/key: ${ACCESS_KEY}}
    spec:
      terminationGracePeriodSeconds: 10
      securityContext: {runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000, seccompProfile: {type: RuntimeDefault}}
      containers:
      - name: opensearch
        image: ${IMAGE}
        args:
        - -Enode.store.allow_mmap=false
        - -Es3.client.default.endpoint=${ENDPOINT}
        - -Es3.client.default.region=us-east-1
        - -Es3.client.default.path_style_access=true
        # Applies the disk watermarks to a single data node too, because a test needs them.
        - -Ecluster.routing.allocation.disk.watermark.enable_for_single_data_node=true
        env:
        - {name: OPENSEARCH_JAVA_OPTS, value: "-Xms400m -Xmx400m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UseG1GC -XX:-AlwaysPreTouch"}
        - {name: SECURE_SETTINGS, value: /etc/opensearch/keys}
        ports: [{name: http, containerPort: 9200}]
        readinessProbe: {httpGet: {path: "/_cluster/health?local=true", port: http}, periodSeconds: 1}
        # Its start needs three times the CPU time of an Elasticsearch node of the tests.
        resources: {requests: {cpu: 500m, memory: 768Mi}, limits: {memory: 1Gi}}
        securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
        volumeMounts:
        - {name: data, mountPath: /usr/share/opensearch/data}
        - {name: keys, mountPath: /etc/opensearch/keys}
      volumes:
      - {name: keys, secret: {secretName: opensearch-keys}}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec:
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 2Gi}}
