# The Kibana of the cluster in eck.yaml, as ECK leaves it. Compared with ECK 3.6.
apiVersion: kibana.k8s.elastic.co/v1
kind: Kibana
metadata:
  name: shop
  annotations:
    association.k8s.elastic.co/es-conf: '{"authSecretName":"shop-kibana-user","authSecretKey":"token","isServiceAccount":true,"caCertProvided":true,"caSecretName":"shop-kb-es-ca","url":"https://shop-es-http.${NAMESPACE}.svc:9200","version":"${VERSION}"}'
spec:
  version: ${VERSION}
  count: 1
  elasticsearchRef: {name: shop}
  podTemplate:
    spec:
      containers:
      - name: kibana
        resources: {requests: {cpu: 100m, memory: 256Mi}, limits: {memory: 2Gi}}
---
# A Kibana of the operator with the name shop would have a Secret of this name too.
apiVersion: v1
kind: Secret
metadata:
  name: shop-kibana-user
  labels: {elasticsearch.k8s.elastic.co/cluster-name: shop, elasticsearch.k8s.elastic.co/cluster-namespace: "${NAMESPACE}", kibanaassociation.k8s.elastic.co/name: shop, kibanaassociation.k8s.elastic.co/namespace: "${NAMESPACE}", kibanaassociation.k8s.elastic.co/type: elasticsearch, eck.k8s.elastic.co/credentials: "true", eck.k8s.elastic.co/watched: "true"}
stringData: {serviceAccount: elastic/kibana, name: shop, token: "${KIBANA_TOKEN}", hash: "${KIBANA_TOKEN_HASH}"}
---
apiVersion: v1
kind: Secret
metadata:
  name: ${NAMESPACE}-shop-kibana-user
  labels: {common.k8s.elastic.co/type: service-account-token, elasticsearch.k8s.elastic.co/cluster-name: shop, elasticsearch.k8s.elastic.co/cluster-namespace: "${NAMESPACE}", kibanaassociation.k8s.elastic.co/name: shop, kibanaassociation.k8s.elastic.co/namespace: "${NAMESPACE}", kibanaassociation.k8s.elastic.co/type: elasticsearch, eck.k8s.elastic.co/watched: "true"}
  ownerReferences: [{apiVersion: elasticsearch.k8s.elastic.co/v1, kind: Elasticsearch, name: shop, uid: "${RESOURCE_UID}", controller: true}]
stringData: {name: elastic/kibana/shop, hash: "${KIBANA_TOKEN_HASH}"}
---
apiVersion: v1
kind: Secret
metadata:
  name: shop-kb-es-ca
  labels: {elasticsearch.k8s.elastic.co/cluster-name: shop, elasticsearch.k8s.elastic.co/cluster-namespace: "${NAMESPACE}", kibanaassociation.k8s.elastic.co/name: shop, kibanaassociation.k8s.elastic.co/namespace: "${NAMESPACE}", kibanaassociation.k8s.elastic.co/type: elasticsearch, eck.k8s.elastic.co/watched: "true"}
stringData: {ca.crt: "${HTTP_CA}", tls.crt: "${HTTP_CERTIFICATE}"}
---
apiVersion: v1
kind: Secret
metadata:
  name: shop-kb-http-ca-internal
  labels: {common.k8s.elastic.co/type: kibana, kibana.k8s.elastic.co/name: shop, eck.k8s.elastic.co/watched: "true"}
stringData: {tls.crt: "${KIBANA_CA}", tls.key: "${KIBANA_CA_KEY}"}
---
apiVersion: v1
kind: Secret
metadata:
  name: shop-kb-http-certs-internal
  labels: {common.k8s.elastic.co/type: kibana, kibana.k8s.elastic.co/name: shop, eck.k8s.elastic.co/watched: "true"}
stringData: {ca.crt: "${KIBANA_CA}", tls.crt: "${KIBANA_CERTIFICATE}", tls.key: "${KIBANA_CERTIFICATE_KEY}"}
---
apiVersion: v1
kind: Secret
metadata:
  name: shop-kb-http-certs-public
  labels: {common.k8s.elastic.co/type: kibana, kibana.k8s.elastic.co/name: shop, eck.k8s.elastic.co/owner-kind: Kibana, eck.k8s.elastic.co/owner-name: shop, eck.k8s.elastic.co/owner-namespace: "${NAMESPACE}", eck.k8s.elastic.co/watched: "true"}
stringData: {ca.crt: "${KIBANA_CA}", tls.crt: "${KIBANA_CERTIFICATE}"}
---
# It has the only copy of the encryption keys.
apiVersion: v1
kind: Secret
metadata:
  name: shop-kb-config
  labels: {common.k8s.elastic.co/type: kibana, kibana.k8s.elastic.co/name: shop, eck.k8s.elastic.co/watched: "true"}
stringData:
  kibana.yml: |
    elasticsearch:
      hosts: ["https://shop-es-http.${NAMESPACE}.svc:9200"]
      serviceAccountToken: ${KIBANA_TOKEN}
      ssl: {certificateAuthorities: /usr/share/kibana/config/elasticsearch-certs/ca.crt, verificationMode: certificate}
    monitoring: {ui: {container: {elasticsearch: {enabled: true}}}}
    server:
      host: 0.0.0.0
      ssl: {enabled: true, certificate: /mnt/elastic-internal/http-certs/tls.crt, key: /mnt/elastic-internal/http-certs/tls.key}
    xpack:
      encryptedSavedObjects: {encryptionKey: "objects-${KIBANA_KEY}"}
      license_management: {ui: {enabled: false}}
      reporting: {encryptionKey: "reporting-${KIBANA_KEY}"}
      security: {encryptionKey: "sessions-${KIBANA_KEY}"}
---
apiVersion: v1
kind: Service
metadata:
  name: shop-kb-http
  labels: {common.k8s.elastic.co/type: kibana, kibana.k8s.elastic.co/name: shop, eck.k8s.elastic.co/watched: "true"}
spec:
  selector: {common.k8s.elastic.co/type: kibana, kibana.k8s.elastic.co/name: shop}
  ports: [{name: https, port: 5601}]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop-kb
  labels: {common.k8s.elastic.co/type: kibana, kibana.k8s.elastic.co/name: shop, eck.k8s.elastic.co/watched: "true"}
spec:
  replicas: 1
  selector:
    matchLabels: {common.k8s.elastic.co/type: kibana, kibana.k8s.elastic.co/name: shop}
  template:
    metadata:
      labels: {common.k8s.elastic.co/type: kibana, kibana.k8s.elastic.co/name: shop, eck.k8s.elastic.co/watched: "true", kibana.k8s.elastic.co/version: "${VERSION}"}
    spec:
      automountServiceAccountToken: false
      securityContext: {fsGroup: 1000}
      initContainers:
      - name: elastic-internal-init
        image: docker.elastic.co/kibana/kibana:${VERSION}
        command: [ln, -sf, /mnt/elastic-internal/kibana-config/kibana.yml, /mnt/elastic-internal/kibana-config-local/]
        volumeMounts:
        - {name: elastic-internal-kibana-config-local, mountPath: /mnt/elastic-internal/kibana-config-local}
      containers:
      - name: kibana
        image: docker.elastic.co/kibana/kibana:${VERSION}
        ports: [{name: https, containerPort: 5601}]
        readinessProbe: {httpGet: {path: /api/status, port: 5601, scheme: HTTPS}, periodSeconds: 3, timeoutSeconds: 5}
        resources: {requests: {cpu: 100m, memory: 256Mi}, limits: {memory: 2Gi}}
        volumeMounts:
        - {name: elastic-internal-http-certificates, mountPath: /mnt/elastic-internal/http-certs, readOnly: true}
        - {name: elastic-internal-kibana-config, mountPath: /mnt/elastic-internal/kibana-config, readOnly: true}
        - {name: elastic-internal-kibana-config-local, mountPath: /usr/share/kibana/config}
        - {name: elasticsearch-certs, mountPath: /usr/share/kibana/config/elasticsearch-certs, readOnly: true}
        - {name: kibana-data, mountPath: /usr/share/kibana/data}
      volumes:
      - {name: elastic-internal-http-certificates, secret: {secretName: shop-kb-http-certs-internal}}
      - {name: elastic-internal-kibana-config, secret: {secretName: shop-kb-config}}
      - {name: elastic-internal-kibana-config-local, emptyDir: {}}
      - {name: elasticsearch-certs, secret: {secretName: shop-kb-es-ca}}
      - {name: kibana-data, emptyDir: {}}
