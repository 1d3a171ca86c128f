# A PodMonitor reads its token from a Secret. This account may only read metrics, so the operator never gets the token of Prometheus.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: shardwright-metrics-reader
automountServiceAccountToken: false
---
apiVersion: v1
kind: Secret
metadata:
  name: shardwright-metrics-reader
  annotations:
    kubernetes.io/service-account.name: shardwright-metrics-reader
type: kubernetes.io/service-account-token
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: shardwright-metrics-reader
rules:
  - nonResourceURLs: [/metrics]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: shardwright-metrics-reader
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: shardwright-metrics-reader
subjects:
  - kind: ServiceAccount
    name: shardwright-metrics-reader
