apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: shardwright-adopt-orphans
rules:
  # The operator does not delete these objects. But only a user who may delete an object can change its owner.
  - apiGroups: [""]
    resources: [secrets, serviceaccounts]
    verbs: [delete]
  - apiGroups: [apps]
    resources: [deployments]
    verbs: [delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: shardwright-adopt-orphans
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: shardwright-adopt-orphans
subjects:
  - kind: ServiceAccount
    name: shardwright-operator
    namespace: shardwright-system
