# Your own user, role and keystore entry, each from a Secret.
# The user can write (curl -u logger:... https://users-http:9200/logs-app/_doc), but the role does not allow reading.
# Change the passwords before you apply it. For a login with a generated password, see application-user.yaml.
apiVersion: v1
kind: Secret
metadata:
  name: users-logger
stringData:
  username: logger
  password: change-me-please
  roles: log_writer
---
apiVersion: v1
kind: Secret
metadata:
  name: users-roles
stringData:
  roles.yml: |
    log_writer:
      cluster: [monitor]
      indices:
        - names: ["logs-*"]
          privileges: [auto_configure, create_doc]
---
apiVersion: v1
kind: Secret
metadata:
  name: users-keystore
stringData:
  cluster.remote.archive.credentials: Y2hhbmdlOm1l
---
apiVersion: shardwright.dev/v1alpha1
kind: ElasticCluster
metadata:
  name: users
spec:
  version: 9.5.3
  auth:
    users:
      - secretName: users-logger
    roles:
      - secretName: users-roles
  secureSettings:
    - secretName: users-keystore
  nodePools:
    - name: all
      replicas: 1
      roles: [master, data, ingest, remote_cluster_client]
      heap: 512Mi
      resources:
        requests: {cpu: 100m, memory: 1536Mi}
        limits: {memory: 1536Mi}
      storage: {size: 2Gi}
