# A cluster in a namespace with the Pod Security level restricted. It needs no field for that: its pods get no
# privileged container. A node uses memory mapping if vm.max_map_count of its host is at least 262144, and the
# status names the other hosts.
apiVersion: v1
kind: Namespace
metadata:
  name: search-restricted
  labels:
    pod-security.kubernetes.io/enforce: restricted
---
apiVersion: shardwright.dev/v1alpha1
kind: ElasticCluster
metadata:
  name: restricted
  namespace: search-restricted
spec:
  version: 9.5.3
  nodePools:
    - name: all
      replicas: 1
      roles: [master, data, ingest]
      heap: 512Mi
      resources:
        requests: {cpu: 100m, memory: 1536Mi}
        limits: {memory: 1536Mi}
      storage: {size: 2Gi}
