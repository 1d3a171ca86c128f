# A release "ui" of Elastic's chart for Kibana, for the cluster in elastic-chart.yaml. Compared with the chart 8.5.1.
# ChartManifests creates the Secret with the token.
apiVersion: v1
kind: Service
metadata:
  name: ui-kibana
  labels: {app: kibana, release: ui, heritage: Helm, app.kubernetes.io/managed-by: Helm}
  annotations: {meta.helm.sh/release-name: ui, meta.helm.sh/release-namespace: "${NAMESPACE}"}
spec:
  selector: {app: kibana, release: ui}
  ports: [{name: http, port: 5601}]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: ui-kibana
  labels: {app: kibana, release: ui, heritage: Helm, app.kubernetes.io/managed-by: Helm}
  annotations: {meta.helm.sh/release-name: ui, meta.helm.sh/release-namespace: "${NAMESPACE}"}
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector: {matchLabels: {app: kibana, release: ui}}
  template:
    metadata:
      labels: {app: kibana, release: ui}
    spec:
      securityContext: {fsGroup: 1000}
      containers:
      - name: kibana
        image: docker.elastic.co/kibana/kibana:${VERSION}
        env:
        - {name: ELASTICSEARCH_HOSTS, value: "https://elasticsearch-master:9200"}
        - {name: ELASTICSEARCH_SSL_CERTIFICATEAUTHORITIES, value: /usr/share/kibana/config/certs/ca.crt}
        - {name: SERVER_HOST, value: 0.0.0.0}
        - {name: ELASTICSEARCH_SERVICEACCOUNTTOKEN, valueFrom: {secretKeyRef: {name: ui-kibana-es-token, key: token}}}
        - {name: XPACK_ENCRYPTEDSAVEDOBJECTS_ENCRYPTIONKEY, value: "${KIBANA_KEY}"}
        ports: [{containerPort: 5601}]
        readinessProbe:
          periodSeconds: 3
          timeoutSeconds: 5
          exec: {command: [curl, -fsL, -o, /dev/null, "http://localhost:5601/app/kibana"]}
        resources: {requests: {cpu: 100m, memory: 256Mi}, limits: {memory: 2Gi}}
        securityContext: {runAsNonRoot: true, runAsUser: 1000, capabilities: {drop: [ALL]}}
        volumeMounts:
        - {name: elasticsearch-certs, mountPath: /usr/share/kibana/config/certs, readOnly: true}
        - {name: kibana-tokens, mountPath: /usr/share/kibana/config/tokens, readOnly: true}
      volumes:
      - {name: kibana-tokens, emptyDir: {}}
      - {name: elasticsearch-certs, secret: {secretName: elasticsearch-master-certs}}
---
# Helm's record of the release, without its contents.
apiVersion: v1
kind: Secret
metadata:
  name: sh.helm.release.v1.ui.v1
  labels: {owner: helm, name: ui, status: deployed, version: "1"}
type: helm.sh/release.v1
stringData: {release: ""}
