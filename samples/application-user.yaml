# The login of an application in the cluster of quickstart.yaml. The operator creates the Secret reports-search with url,
# username, password and ca.crt, and replaces the password every 90 days. Mount it as a volume: docs/application-users.md
apiVersion: shardwright.dev/v1alpha1
kind: ElasticUser
metadata:
  name: reports
spec:
  clusterRef: {name: quickstart}
  roles: [viewer]
  secretName: reports-search
  rotateEvery: 2160h
