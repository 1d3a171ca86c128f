# For your application: a role, a template, and a login in the Secret dev-app. Redis has the same password.
apiVersion: shardwright.dev/v1alpha1
kind: ClusterContent
metadata:
  name: dev
spec:
  clusterRef: {name: dev}
  indexTemplates:
    dev-app:
      index_patterns: ["app-*"]
      template:
        settings: {number_of_replicas: 0} # there is no second node for copies
  roles:
    # Can create, use and delete indices. Cannot change users, roles, cluster settings, templates or system indices.
    dev-app:
      cluster: [monitor]
      indices:
        - names: ["*"]
          privileges: [read, write, manage]
---
apiVersion: shardwright.dev/v1alpha1
kind: ElasticUser
metadata:
  name: dev-app
spec:
  clusterRef: {name: dev}
  roles: [dev-app]
  # There is no rotateEvery, so an application can read the password once, from an environment variable.
