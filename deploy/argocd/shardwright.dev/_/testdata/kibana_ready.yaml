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
    status: "True"
    reason: Available
    message: "open https://logs-kibana-http.default.svc:5601"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
  - type: Reconciling
    status: "False"
    reason: Done
    message: "no change is in progress"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
  - type: Stalled
    status: "False"
    reason: NoActionNeeded
    message: "no action needed"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
