apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: shardwright-lost-volumes
rules:
  # The claim of a volume whose host no longer exists. The StatefulSet then creates a new claim.
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: shardwright-lost-volumes
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: shardwright-lost-volumes
subjects:
  - kind: ServiceAccount
    name: shardwright-operator
    namespace: shardwright-system
