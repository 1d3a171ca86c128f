apiVersion: shardwright.dev/v1alpha1
kind: ElasticUser
metadata:
  name: shop
  namespace: default
  generation: 1
spec:
  clusterRef: {name: search}
  roles: [shop-writer]
status:
  observedGeneration: 1
  conditions:
  - type: Ready
    status: "True"
    reason: Available
    message: "Every node accepts the login in the Secret shop"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
  - type: Reconciling
    status: "False"
    reason: Done
    message: "No change is in progress"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
  - type: Stalled
    status: "False"
    reason: NoActionNeeded
    message: "No action needed"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
