apiVersion: shardwright.dev/v1alpha1
kind: ClusterContent
metadata:
  name: logs
  namespace: default
  generation: 1
spec:
  clusterRef: {name: logs}
  indexTemplates: {logs: {index_patterns: [logs-*]}}
  dryRun: true
status:
  observedGeneration: 1
  conditions:
  - type: Ready
    status: "True"
    reason: DryRun
    message: "spec.dryRun is true, and these would change: indexTemplates/logs"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
