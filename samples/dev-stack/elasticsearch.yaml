# One Elasticsearch node, and Kibana, which starts when Elasticsearch answers. The operator generates the passwords.
# There is no second node for copies: create indices with number_of_replicas 0, or with names that begin with app-.
apiVersion: shardwright.dev/v1alpha1
kind: ElasticCluster
metadata:
  name: dev
spec:
  version: 9.5.3
  nodePools:
    - name: node
      replicas: 1
      roles: [master, data, ingest, remote_cluster_client, transform] # Kibana needs the last two
      resources: # half of the memory is the Java heap
        requests: {cpu: 100m, memory: 1536Mi}
        limits: {memory: 1536Mi}
      storage: {size: 5Gi}
---
apiVersion: shardwright.dev/v1alpha1
kind: Kibana
metadata:
  name: dev
spec:
  clusterRef: {name: dev}
  resources:
    requests: {cpu: 100m, memory: 1Gi}
    limits: {memory: 2Gi}
