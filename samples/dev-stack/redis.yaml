# A Redis cluster of three master nodes without replicas. Its password is that of the ElasticUser dev-app.
# join.sh connects the nodes, at the first start and whenever their addresses have changed.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: dev-redis
spec:
  serviceName: dev-redis
  replicas: 3
  podManagementPolicy: Parallel # each node waits for the others
  selector:
    matchLabels: {app: dev-redis}
  template:
    metadata:
      labels: {app: dev-redis}
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 999
        runAsGroup: 999
        fsGroup: 999
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: redis
          image: redis:8 # since version 8, Redis is free software again (AGPL)
          command: [/redis/start.sh]
          ports:
            - {name: redis, containerPort: 6379}
            - {name: bus, containerPort: 16379}
          startupProbe:
            exec: {command: [/redis/join.sh]}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 300
          readinessProbe:
            exec: {command: [sh, -c, "/redis/cli.sh cluster info | grep cluster_state:ok"]}
            timeoutSeconds: 5
          livenessProbe: # fails when the password has changed: the container starts again with the new one
            exec: {command: [/redis/cli.sh, echo, alive]}
            timeoutSeconds: 5
          resources:
            requests: {cpu: 50m, memory: 64Mi}
            limits: {memory: 256Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: scripts, mountPath: /redis}
            - {name: password, mountPath: /login}
      volumes:
        - name: scripts
          configMap: {name: dev-redis, defaultMode: 0555}
        - name: password
          secret:
            secretName: dev-app
            items: [{key: password, path: password}]
  volumeClaimTemplates: # with all defaults, or kubectl apply reports a change each time
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        volumeMode: Filesystem
        resources: {requests: {storage: 1Gi}}
      status: {phase: Pending}
---
# For applications.
apiVersion: v1
kind: Service
metadata:
  name: dev-redis
spec:
  selector: {app: dev-redis}
  ports: [{name: redis, port: 6379}]
---
# The address of one node, which stays the same when its pod is replaced.
apiVersion: v1
kind: Service
metadata:
  name: dev-redis-0
spec:
  selector: {statefulset.kubernetes.io/pod-name: dev-redis-0}
  publishNotReadyAddresses: true
  ports: [{name: redis, port: 6379}, {name: bus, port: 16379}]
---
apiVersion: v1
kind: Service
metadata:
  name: dev-redis-1
spec:
  selector: {statefulset.kubernetes.io/pod-name: dev-redis-1}
  publishNotReadyAddresses: true
  ports: [{name: redis, port: 6379}, {name: bus, port: 16379}]
---
apiVersion: v1
kind: Service
metadata:
  name: dev-redis-2
spec:
  selector: {statefulset.kubernetes.io/pod-name: dev-redis-2}
  publishNotReadyAddresses: true
  ports: [{name: redis, port: 6379}, {name: bus, port: 16379}]
---
# Nodes exchange their state on port 16379 without a password, so only nodes may connect to it.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: dev-redis
spec:
  podSelector:
    matchLabels: {app: dev-redis}
  ingress:
    - ports: [{protocol: TCP, port: 6379}]
    - ports: [{protocol: TCP, port: 16379}]
      from:
        - podSelector:
            matchLabels: {app: dev-redis}
