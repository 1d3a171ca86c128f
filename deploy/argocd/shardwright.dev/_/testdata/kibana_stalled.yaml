apiVersion: shardwright.dev/v1alpha1
kind: Kibana
metadata:
  name: logs
  namespace: default
  generation: 1
spec:
  clusterRef: {name: logs}
  config: {server.port: 1}
status:
  observedGeneration: 1
  conditions:
  - type: Ready
    status: "False"
    reason: InvalidSpec
    message: "spec.config: server.port is set by the operator"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
  - type: Reconciling
    status: "False"
    reason: Done
    message: "no change is in progress"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
  - type: Stalled
    status: "True"
    reason: InvalidSpec
    message: "spec.config: server.port is set by the operator"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
