# Before a node stops, the operator checks that a host can take its changed pod. It also reads the zones of hosts.
# Before a recovery, it looks for retained volumes with newer data.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: shardwright-hosts
rules:
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get, list, watch]
  - apiGroups: [""]
    resources: [persistentvolumes]
    verbs: [get, list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: shardwright-hosts
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: shardwright-hosts
subjects:
  - kind: ServiceAccount
    name: shardwright-operator
    namespace: shardwright-system
