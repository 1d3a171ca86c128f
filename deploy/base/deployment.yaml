apiVersion: apps/v1
kind: Deployment
metadata:
  name: shardwright-operator
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: shardwright-operator
  # The old pod is deleted only when the new one is ready and waits for the lease.
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 1
  template:
    metadata:
      labels:
        app.kubernetes.io/name: shardwright-operator
      annotations:
        # Without this, cluster-autoscaler does not remove the host of a pod that has an emptyDir.
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp
    spec:
      serviceAccountName: shardwright-operator
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: operator
          image: ghcr.io/shardwright/shardwright
          imagePullPolicy: IfNotPresent
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            # "true" writes each line of the log as a JSON object: docs/monitoring.md
            - name: JSON_LOGS
              value: "false"
            # From deploy/secure-metrics. With envFrom, whoever may write a ConfigMap could set any variable.
            - name: METRICS_AUTHORIZATION
              valueFrom:
                configMapKeyRef: {name: shardwright-metrics, key: METRICS_AUTHORIZATION, optional: true}
            - name: QUARKUS_HTTP_SSL_CERTIFICATE_FILES
              valueFrom:
                configMapKeyRef: {name: shardwright-metrics, key: QUARKUS_HTTP_SSL_CERTIFICATE_FILES, optional: true}
            - name: QUARKUS_HTTP_SSL_CERTIFICATE_KEY_FILES
              valueFrom:
                configMapKeyRef: {name: shardwright-metrics, key: QUARKUS_HTTP_SSL_CERTIFICATE_KEY_FILES, optional: true}
            - name: QUARKUS_HTTP_SSL_CERTIFICATE_RELOAD_PERIOD
              valueFrom:
                configMapKeyRef: {name: shardwright-metrics, key: QUARKUS_HTTP_SSL_CERTIFICATE_RELOAD_PERIOD, optional: true}
          ports:
            - name: http
              containerPort: 8080
          # Much longer than a start takes: on a host where everything starts at once, killing the operator only makes it worse.
          startupProbe:
            httpGet:
              path: /q/health/started
              port: http
            periodSeconds: 1
            failureThreshold: 600
          livenessProbe:
            httpGet:
              path: /q/health/live
              port: http
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 3
          readinessProbe:
            httpGet:
              path: /q/health/ready
              port: http
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            requests:
              cpu: 50m
              memory: 256Mi
            limits:
              memory: 1Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: metrics-tls
              mountPath: /etc/metrics-tls
              readOnly: true
      volumes:
        - name: tmp
          emptyDir: {}
        - name: metrics-tls
          secret: {secretName: shardwright-metrics-tls, optional: true}
