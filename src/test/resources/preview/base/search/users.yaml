apiVersion: shardwright.dev/v1alpha1
kind: ElasticUser
metadata: {name: shop, namespace: shop}
spec:
  clusterRef: {name: prod, namespace: search}
  roles: [shop-writer]
  secretName: shop-search
---
apiVersion: shardwright.dev/v1alpha1
kind: ElasticUser
metadata: {name: log-shipper, namespace: search}
spec:
  clusterRef: {name: prod}
  roles: [log-writer]
  credential: ApiKey
---
apiVersion: shardwright.dev/v1alpha1
kind: ElasticUser
metadata: {name: reporting, namespace: search}
spec:
  clusterRef: {name: prod}
  roles: [orders-reader]
