# An S3 server that checks signatures. Its objects are on a volume, so they remain when its pod is deleted.
apiVersion: v1
kind: Secret
metadata:
  name: s3-server
stringData:
  s3proxy.properties: |
    s3proxy.endpoint=http://0.0.0.0:8080
    s3proxy.authorization=aws-v2-or-v4
    s3proxy.identity=${ACCESS_KEY}
    s3proxy.credential=${SECRET_KEY}
    jclouds.provider=filesystem-nio2
    jclouds.filesystem.basedir=/objects
---
apiVersion: v1
kind: Service
metadata:
  name: s3
spec:
  selector: {app: s3}
  ports: [{name: http, port: 80, targetPort: 8080}]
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
      # Restarts the pod when the keys change, because it reads them only at startup.
      annotations: {shardwright.dev/key: ${ACCESS_KEY}}
    spec:
      terminationGracePeriodSeconds: 2
      securityContext: {runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000, seccompProfile: {type: RuntimeDefault}}
      containers:
      - name: s3proxy
        image: ${IMAGE}
        ports: [{name: http, containerPort: 8080}]
        readinessProbe: {tcpSocket: {port: http}, periodSeconds: 1}
        resources: {requests: {cpu: 300m, memory: 256Mi}, limits: {memory: 768Mi}}
        securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
        volumeMounts:
        - {name: objects, mountPath: /objects}
        - {name: settings, mountPath: /etc/s3proxy}
      volumes:
      - {name: settings, secret: {secretName: s3-server}}
  volumeClaimTemplates:
  - metadata: {name: objects}
    spec:
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 2Gi}}
