# The quickstart sample without an operator: the same nodes with TLS, a user and explicit initial_master_nodes.
# The test fills in the placeholders: certificates, hashes and the sizes from the sample.
apiVersion: v1
kind: Secret
metadata: {name: hand-certs}
stringData:
  ca.crt: ${CA}
  tls.crt: ${CERTIFICATE}
  tls.key: ${KEY}
---
apiVersion: v1
kind: Secret
metadata: {name: hand-users}
stringData:
  users: ${USERS}
  users_roles: ${USERS_ROLES}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: hand-config}
data:
  elasticsearch.yml: |
    cluster.name: hand
    node.name: $${POD_NAME}
    node.roles: $${NODE_ROLES}
    network.host: 0.0.0.0
    network.publish_host: $${POD_IP}
    readiness.port: 9399
    path.data: /usr/share/elasticsearch/data
    discovery.seed_hosts: [hand-nodes]
    cluster.initial_master_nodes: [${MASTERS}]
    xpack.security.enabled: true
    xpack.security.http.ssl.enabled: true
    xpack.security.http.ssl.certificate: certs/tls.crt
    xpack.security.http.ssl.key: certs/tls.key
    xpack.security.http.ssl.certificate_authorities: [certs/ca.crt]
    xpack.security.transport.ssl.enabled: true
    xpack.security.transport.ssl.verification_mode: certificate
    xpack.security.transport.ssl.certificate: certs/tls.crt
    xpack.security.transport.ssl.key: certs/tls.key
    xpack.security.transport.ssl.certificate_authorities: [certs/ca.crt]
---
apiVersion: v1
kind: Service
metadata: {name: hand-nodes}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: hand}
  ports: [{name: transport, port: 9300}]
---
apiVersion: v1
kind: Service
metadata: {name: hand-http}
spec:
  selector: {app: hand}
  ports: [{name: https, port: 9200}]
