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
  - type: Copied
    status: "True"
    reason: Verified
    message: the first copy is complete
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
  - type: Succeeded
    status: "Unknown"
    reason: Waiting
    message: "the first copy is complete: set cutover.move: Proceed"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
  - type: Reconciling
    status: "True"
    reason: Waiting
    message: "the first copy is complete: set cutover.move: Proceed"
    observedGeneration: 1
    lastTransitionTime: "2026-12-01T10:00:00Z"
