apiVersion: shardwright.dev/v1alpha1
kind: ClusterContent
metadata: {name: logging, namespace: search}
spec:
  clusterRef: {name: prod}
  clusterSettings:
    search.max_buckets: 70000
  lifecyclePolicies:
    weblogs:
      phases:
        hot: {actions: {rollover: {max_age: 1d, max_primary_shard_size: 50gb}}}
        warm: {min_age: 7d, actions: {forcemerge: {max_num_segments: 1}}}
        delete: {min_age: 60d, actions: {delete: {}}}
    audit:
      phases:
        hot: {actions: {rollover: {max_age: 30d}}}
        warm: {min_age: 30d, actions: {readonly: {}}}
  ingestPipelines:
    log-common:
      processors:
        - set: {field: environment, value: production}
  componentTemplates:
    log-base:
      template:
        settings: {number_of_replicas: 1, refresh_interval: 5s, default_pipeline: log-common}
        mappings:
          properties:
            "@timestamp": {type: date}
            message: {type: text}
  indexTemplates:
    weblogs:
      index_patterns: ["weblogs-*"]
      data_stream: {}
      composed_of: [log-base]
      template: {settings: {index.lifecycle.name: weblogs}}
    audit:
      index_patterns: ["audit-*"]
      data_stream: {}
      composed_of: [log-base]
      template: {settings: {index.lifecycle.name: audit}}
    daily:
      index_patterns: ["app-*", "jobs-*"]
      composed_of: [log-base]
  roles:
    log-writer:
      cluster: [monitor]
      indices: [{names: ["weblogs-*", "audit-*", "app-*", "jobs-*"], privileges: [auto_configure, create_doc]}]
---
apiVersion: shardwright.dev/v1alpha1
kind: ClusterContent
metadata: {name: shop, namespace: search}
spec:
  clusterRef: {name: prod}
  deletionPolicy: Delete
  indices:
    products-1:
      settings: {number_of_shards: 3, number_of_replicas: 1}
      mappings:
        properties:
          name: {type: text}
          price: {type: float}
      aliases: {products: {}}
    orders-1:
      settings: {number_of_shards: 2, number_of_replicas: 1}
      mappings: {properties: {placed: {type: date}, total: {type: long}}}
      aliases: {orders: {}}
  roles:
    shop-writer:
      indices: [{names: ["products*", "orders*"], privileges: [read, write]}]
    orders-reader:
      indices: [{names: ["orders*"], privileges: [read]}]
