# A cluster in a namespace with the Pod Security level restricted. Privileged containers are not allowed there, so
# vm.max_map_count cannot be set, and Elasticsearch runs without memory mapping (DisableMmap).
# If vm.max_map_count is already set on the hosts, use AssumeConfigured to keep memory mapping.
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
  kernel:
    maxMapCount:
      mode: DisableMmap
  nodePools:
    - name: all
      replicas: 1
      roles: [master, data, ingest]
      heap: 512Mi
      resources:
        requests: {cpu: 100m, memory: 1536Mi}
        limits: {memory: 1536Mi}
      storage: {size: 2Gi}
