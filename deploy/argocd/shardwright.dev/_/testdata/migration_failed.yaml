apiVersion: shardwright.dev/v1alpha1
kind: Migration
metadata:
  name: logs
  namespace: default
  generation: 1
spec:
  source: {external: {url: https://search.example.org}}
  target: {clusterRef: {name: logs}}
  cutover: {service: {name: search}}
status:
  observedGeneration: 1
  conditions:
  - type: Succeeded
    status: "False"
    reason: SourceChanges
    message: "the source was written to although writes were blocked"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
  - type: Stalled
    status: "True"
    reason: SourceChanges
    message: "the source was written to although writes were blocked"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
