# Resources in the format of the CRDs of e168811, with each name that it had and that is removed now. Never edit a line.
apiVersion: shardwright.dev/v1alpha1
kind: ElasticCluster
metadata: {name: es}
spec:
  version: 8.19.21
  update: {ignoreRules: [HealthAllows, OtherCopiesStarted, DrainCanEnd, ReplacementsJoined]}
  nodePools: [{name: all, replicas: 1, roles: [master, data], storage: {size: 1Gi}}]
status:
  observedGeneration: 1
  conditions:
  - {type: Stalled, status: "False", reason: NoHelpNeeded, message: "a line", lastTransitionTime: "2025-01-02T00:00:00Z", observedGeneration: 1}
  - {type: CredentialsSound, status: "False", reason: AuthorityLost, message: "a line", lastTransitionTime: "2025-01-02T00:00:00Z", observedGeneration: 1}
  plan: [{node: es-all-0, state: Member, intent: Restart, blockedBy: HealthAllows}]
---
apiVersion: shardwright.dev/v1alpha1
kind: SnapshotRepository
metadata: {name: backups, finalizers: [shardwright.dev/repository]}
spec: {clusterRef: {name: es}, fs: {location: /snap}, allowSecondWriter: true}
status:
  observedGeneration: 1
  cluster: es
  repository: backups
  type: fs
  verifiedAt: "2025-01-02T00:00:00Z"
  verifiedNodes: 2
  conditions:
  - {type: Ready, status: "True", reason: Verified, message: "2 nodes have written to it and read from it", lastTransitionTime: "2025-01-02T00:00:00Z", observedGeneration: 1}
