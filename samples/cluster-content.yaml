# For the cluster of quickstart.yaml: a setting, templates for indices such as shop-orders, an index with an alias, and a role.
# The operator applies them, and repairs changes by others. kubectl get escontent shows how many are applied.
apiVersion: shardwright.dev/v1alpha1
kind: ClusterContent
metadata:
  name: shop
spec:
  clusterRef: {name: quickstart}
  clusterSettings:
    search.max_buckets: 20000
  componentTemplates:
    shop-base:
      template:
        settings: {number_of_replicas: 1, refresh_interval: 5s}
  indexTemplates:
    shop:
      index_patterns: ["shop-*"]
      composed_of: [shop-base]
  indices:
    shop-products-1:
      mappings:
        properties:
          name: {type: text}
          price: {type: long}
      aliases:
        shop-products: {}
  roles:
    shop-writer:
      indices:
        - names: ["shop-*"]
          privileges: [read, write]
