apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: shardwright-lost-volumes-hosts
rules:
  # To which host a volume is bound, and whether this host still exists.
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get, list]
  - apiGroups: [""]
    resources: [persistentvolumes]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: shardwright-lost-volumes-hosts
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: shardwright-lost-volumes-hosts
subjects:
  - kind: ServiceAccount
    name: shardwright-operator
    namespace: shardwright-system
