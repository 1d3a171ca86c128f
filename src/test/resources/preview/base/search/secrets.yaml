apiVersion: v1
kind: Secret
metadata: {name: backup-keys, namespace: search}
stringData:
  access_key: example-access-1
  secret_key: example-secret-1
---
apiVersion: v1
kind: Secret
metadata: {name: grafana-login, namespace: search}
stringData:
  username: grafana
  password: example-grafana-1
  roles: log_reader
---
apiVersion: v1
kind: Secret
metadata: {name: support-login, namespace: search}
stringData:
  username: support
  password: example-support-1
  roles: viewer
---
apiVersion: v1
kind: Secret
metadata: {name: file-roles, namespace: search}
stringData:
  roles.yml: |
    log_reader:
      indices:
        - {names: ["weblogs-*", "app-*"], privileges: [read, view_index_metadata]}
---
apiVersion: v1
kind: Secret
metadata: {name: kibana-keys, namespace: search}
stringData:
  xpack.encryptedSavedObjects.encryptionKey: example-encryptedSavedObjects-key-0000000000000001
  xpack.security.encryptionKey: example-security-key-0000000000000001
  xpack.reporting.encryptionKey: example-reporting-key-0000000000000001
