# MinIO with the names of s3.yaml. It uses TLS if its Secret has public.crt and private.key.
apiVersion: v1
kind: Secret
metadata:
  name: s3-server
stringData: ${CERTIFICATES}
---
apiVersion: v1
kind: Service
metadata:
  name: s3
spec:
  selector: {app: s3}
  ports:
  - {name: http, port: 80, targetPort: 8080}
  - {name: minio, port: 9000, targetPort: 8080}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: s3
spec:
  replicas: ${REPLICAS}
  serviceName: s3
  selector: {matchLabels: {app: s3}}
  template:
    metadata:
      labels: {app: s3}
      annotations: {shardwright.dev/key: ${ACCESS_KEY}}
    spec:
      terminationGracePeriodSeconds: 2
      enableServiceLinks: false
      securityContext: {runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000, seccompProfile: {type: RuntimeDefault}}
      containers:
      - name: minio
        image: ${IMAGE}
        args: [server, /objects/minio, --address, ":8080", --certs-dir, /etc/minio]
        env:
        - {name: MINIO_ROOT_USER, value: "${ACCESS_KEY}"}
        - {name: MINIO_ROOT_PASSWORD, value: "${SECRET_KEY}"}
        - {name: MINIO_UPDATE, value: "off"}
        - {name: MINIO_BROWSER, value: "off"}
        ports: [{name: s3, containerPort: 8080}]
        # It listens before it can store objects.
        readinessProbe: {httpGet: {path: /minio/health/cluster, port: s3, scheme: ${SCHEME}}, periodSeconds: 1, timeoutSeconds: 5}
        resources: {requests: {cpu: 100m, memory: 256Mi}, limits: {memory: 768Mi}}
        securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
        volumeMounts:
        - {name: objects, mountPath: /objects}
        - {name: certificates, mountPath: /etc/minio}
      volumes:
      # It would create the directory CAs, and the volume is read-only.
      - name: certificates
        projected:
          sources:
          - secret: {name: s3-server}
          - downwardAPI: {items: [{path: CAs/empty, fieldRef: {fieldPath: "metadata.labels['none']"}}]}
  volumeClaimTemplates:
  - metadata: {name: objects}
    spec:
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 2Gi}}
