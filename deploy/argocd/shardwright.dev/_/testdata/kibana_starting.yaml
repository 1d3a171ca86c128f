apiVersion: shardwright.dev/v1alpha1
kind: Kibana
metadata:
  name: logs
  namespace: default
  generation: 1
spec:
  clusterRef: {name: logs}
status:
  observedGeneration: 1
  conditions:
  - type: Ready
    status: "False"
    reason: Starting
    message: "0 of 1 pods answer requests"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
  - type: Reconciling
    status: "True"
    reason: Starting
    message: "0 of 1 pods answer requests"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
  - type: Stalled
    status: "False"
    reason: NoActionNeeded
    message: "no action needed"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
