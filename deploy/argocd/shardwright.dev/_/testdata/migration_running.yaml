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
    status: "Unknown"
    reason: Snapshotting
    message: "taking a snapshot of the source"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
  - type: Reconciling
    status: "True"
    reason: Snapshotting
    message: "taking a snapshot of the source"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
