# Pools for master nodes, a hot tier, a warm tier and a coordinating node. They show settings of elasticsearch.yml for all
# pools and for one pool, and labels and an environment variable in podTemplate. The cluster has 6 nodes.
# For production, increase the sizes and set spread: Required. With several zones, also set zoneKey.
apiVersion: shardwright.dev/v1alpha1
kind: ElasticCluster
metadata:
  name: tiers
spec:
  version: 9.5.3
  config:
    action.destructive_requires_name: true
  placement:
    spread: Preferred
  update:
    maxUnavailable: 1
  nodePools:
    - name: master
      replicas: 3
      roles: [master]
      heap: 512Mi
      resources: &small
        requests: {cpu: 50m, memory: 1536Mi}
        limits: {memory: 1536Mi}
      storage: {size: 1Gi}
    - name: hot
      replicas: 1
      roles: [data_hot, data_content, ingest]
      heap: 512Mi
      resources: *small
      storage: {size: 2Gi}
      config:
        node.attr.disk: fast
      podTemplate:
        metadata:
          labels: {tier: hot}
        spec:
          containers:
            - name: elasticsearch
              env:
                - {name: TIER, value: hot}
    - name: warm
      replicas: 1
      roles: [data_warm]
      heap: 512Mi
      resources: *small
      storage: {size: 4Gi}
      config:
        node:
          attr:
            disk: large
    - name: coordinating
      replicas: 1
      roles: []
      heap: 512Mi
      resources: *small
      storage: {size: 1Gi}
