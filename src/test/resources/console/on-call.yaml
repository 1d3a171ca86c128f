# Clusters in the states that somebody on call meets, at 2026-03-12T09:41:00Z.
apiVersion: v1
kind: Namespace
metadata: {name: on-call}
---
# Its only schedule has a typo, and never runs. A snapshot was just taken by hand.
apiVersion: shardwright.dev/v1alpha1
kind: ElasticCluster
metadata: {name: stuck, namespace: on-call}
spec: {version: 9.5.3, restoreFrom: {repositoryRef: {name: stuck}}, nodePools: [{name: node, replicas: 3, roles: [master, data], storage: {size: 100Gi}}]}
status:
  observedGeneration: 1
  version: 9.5.3
  health: green
  nodes: 3/3
  verdict:
    state: NeedsAction
    cause: "essched/nightly: spec.schedule: 0 2 * * has 4 fields, and needs 5. To correct it: kubectl edit essched nightly -n on-call"
    message: "spec.schedule: 0 2 * * has 4 fields, and needs 5. To correct it: kubectl edit essched nightly -n on-call"
    resource: essched/nightly
    command: kubectl shardwright why essched/nightly -n on-call
    problems:
    - {resource: essched/nightly, reason: InvalidSchedule, message: "spec.schedule: 0 2 * * has 4 fields, and needs 5. To correct it: kubectl edit essched nightly -n on-call"}
    - {resource: esuser/shop, reason: RoleMissing, message: "spec.roles: Elasticsearch does not have order-reader"}
    - {resource: esuser/reports, reason: RoleMissing, message: "spec.roles: Elasticsearch does not have order-reader"}
    - {resource: esuser/invoices, namespace: payments, reason: SecretTaken, message: "the Secret belongs to another program: see kubectl describe secret invoices -n payments"}
  remedies:
  - {text: kubectl edit essched nightly -n on-call, command: [kubectl, edit, essched, nightly, -n, on-call]}
  - {text: kubectl shardwright why essched/nightly -n on-call, command: [kubectl, shardwright, why, essched/nightly, -n, on-call]}
  - {text: kubectl describe secret invoices -n payments, command: [kubectl, describe, secret, invoices, -n, payments]}
  recoveryPoint: {repository: stuck, outcome: Restores, snapshot: by-hand-1f0c22aa, startedAt: "2026-03-12T09:40:23Z"}
  conditions:
  - {type: Ready, status: "True", reason: AllNodesReady, lastTransitionTime: "2026-03-01T08:00:00Z", message: "all 3 nodes are in the cluster; green: all shards are assigned"}
  plan:
  - {node: stuck-node-0, roles: [master, data], state: Member, intent: Keep, restarts: 0, diskPercent: 45, master: true}
  - {node: stuck-node-1, roles: [master, data], state: Member, intent: Keep, restarts: 0, diskPercent: 40}
  - {node: stuck-node-2, roles: [master, data], state: Member, intent: Keep, restarts: 0, diskPercent: 40}
---
apiVersion: shardwright.dev/v1alpha1
kind: SnapshotRepository
metadata: {name: stuck, namespace: on-call}
spec: {clusterRef: {name: stuck}, s3: {bucket: stuck}}
status: {observedGeneration: 1}
---
apiVersion: shardwright.dev/v1alpha1
kind: SnapshotSchedule
metadata: {name: nightly, namespace: on-call}
spec: {schedule: 0 2 * *, template: {spec: {repositoryRef: {name: stuck}}}}
status:
  observedGeneration: 1
  conditions:
  - {type: Stalled, status: "True", reason: InvalidSchedule, lastTransitionTime: "2026-03-09T08:00:00Z", message: "spec.schedule: 0 2 * * has 4 fields, and needs 5"}
---
apiVersion: shardwright.dev/v1alpha1
kind: Snapshot
metadata: {name: by-hand, namespace: on-call}
spec: {repositoryRef: {name: stuck}}
status:
  observedGeneration: 1
  startedAt: "2026-03-12T09:40:23Z"
  finishedAt: "2026-03-12T09:40:23Z"
  documents: 2001
  conditions: [{type: Succeeded, status: "True", reason: Completed, lastTransitionTime: "2026-03-12T09:40:23Z", message: 2 indices}]
---
# An index was deleted and saved again with one document. It is being restored.
apiVersion: shardwright.dev/v1alpha1
kind: ElasticCluster
metadata: {name: restoring, namespace: on-call}
spec: {version: 9.5.3, restoreFrom: {repositoryRef: {name: restoring}}, nodePools: [{name: node, replicas: 3, roles: [master, data], storage: {size: 100Gi}}]}
status:
  observedGeneration: 1
  version: 9.5.3
  health: yellow
  nodes: 3/3
  verdict: {state: Working, cause: "esrestore/orders: restoring orders, 28 %", resource: esrestore/orders, message: "restoring orders, 28 %"}
  work:
  - {resource: esrestore/orders, message: "restoring orders, 28 %", percent: 28}
  - {resource: essnap/waiting, message: taking a snapshot}
  recoveryPoint:
    repository: restoring
    outcome: Stops
    snapshot: after-the-release
    fuller: before-the-release
    startedAt: "2026-03-12T09:20:00Z"
    message: "a recovery would stop. After a loss, it would say: no snapshot is plainly the best one"
    action: "a recovery would stop and wait for you. Its snapshot has much less data than an older one. If data is gone by mistake, restore it from before-the-release. See docs/disaster-recovery.md#what-a-loss-would-cost"
  findings: [{check: RecoveryPoint, reason: ActionRecommended, message: "a recovery would stop and wait for you. Its snapshot has much less data than an older one. If data is gone by mistake, restore it from before-the-release. See docs/disaster-recovery.md#what-a-loss-would-cost"}]
  conditions:
  - {type: Ready, status: "True", reason: AllNodesReady, lastTransitionTime: "2026-03-01T08:00:00Z", message: "all 3 nodes are in the cluster; green: all shards are assigned"}
  - {type: Stalled, status: "False", reason: ActionRecommended, lastTransitionTime: "2026-03-12T07:30:00Z", message: "a recovery would stop and wait for you. Its snapshot has much less data than an older one. If data is gone by mistake, restore it from before-the-release. See docs/disaster-recovery.md#what-a-loss-would-cost"}
  plan:
  - {node: restoring-node-0, roles: [master, data], state: Member, intent: Keep, restarts: 0, diskPercent: 45, master: true}
  - {node: restoring-node-1, roles: [master, data], state: Member, intent: Keep, restarts: 0, diskPercent: 40}
  - {node: restoring-node-2, roles: [master, data], state: Member, intent: Keep, restarts: 0, diskPercent: 40}
---
apiVersion: shardwright.dev/v1alpha1
kind: SnapshotRepository
metadata: {name: restoring, namespace: on-call}
spec: {clusterRef: {name: restoring}, s3: {bucket: restoring}}
status: {observedGeneration: 1}
---
apiVersion: shardwright.dev/v1alpha1
kind: Snapshot
metadata: {name: first, namespace: on-call}
spec: {repositoryRef: {name: restoring}}
status:
  observedGeneration: 1
  startedAt: "2026-03-12T07:45:00Z"
  finishedAt: "2026-03-12T07:45:00Z"
  snapshot: first
  countsConfigMap: first-counts
  documents: 1800
  conditions: [{type: Succeeded, status: "True", reason: Completed, lastTransitionTime: "2026-03-12T07:45:00Z", message: 2 indices}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: first-counts, namespace: on-call}
data:
  counts.json: |
    {"snapshot": "first", "names": ["orders", "logs"], "streams": {"logs": [".ds-logs-000001"]},
     "indices": {"orders": {"lowest": 1500, "highest": 1500}, ".ds-logs-000001": {"lowest": 300, "highest": 300}, "closed": {"uncounted": "it is closed"}}}
---
apiVersion: shardwright.dev/v1alpha1
kind: Snapshot
metadata: {name: before-the-release, namespace: on-call}
spec: {repositoryRef: {name: restoring}}
status:
  observedGeneration: 1
  startedAt: "2026-03-12T08:50:00Z"
  finishedAt: "2026-03-12T08:50:00Z"
  snapshot: before-the-release
  countsConfigMap: before-the-release-counts
  documents: 2001
  conditions: [{type: Succeeded, status: "True", reason: Completed, lastTransitionTime: "2026-03-12T08:50:00Z", message: 2 indices}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: before-the-release-counts, namespace: on-call}
data:
  counts.json: |
    {"snapshot": "before-the-release", "names": ["orders", "logs"], "streams": {"logs": [".ds-logs-000001"]},
     "indices": {"orders": {"lowest": 1500, "highest": 1500}, ".ds-logs-000001": {"lowest": 501, "highest": 501}}}
---
apiVersion: shardwright.dev/v1alpha1
kind: Snapshot
metadata: {name: after-the-release, namespace: on-call}
spec: {repositoryRef: {name: restoring}}
status:
  observedGeneration: 1
  startedAt: "2026-03-12T09:20:00Z"
  finishedAt: "2026-03-12T09:20:00Z"
  snapshot: after-the-release
  countsConfigMap: after-the-release-counts
  documents: 1
  conditions: [{type: Succeeded, status: "True", reason: Completed, lastTransitionTime: "2026-03-12T09:20:00Z", message: 2 indices}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: after-the-release-counts, namespace: on-call}
data:
  counts.json: |
    {"snapshot": "after-the-release", "names": ["orders", "logs"], "streams": {"logs": [".ds-logs-000001"]},
     "indices": {"orders": {"lowest": 0, "highest": 0}, ".ds-logs-000001": {"lowest": 1, "highest": 1}}}
---
# A node with the only copy of a shard crashes.
apiVersion: shardwright.dev/v1alpha1
kind: ElasticCluster
metadata: {name: red, namespace: on-call}
spec: {version: 9.5.3, restoreFrom: {repositoryRef: {name: red}}, nodePools: [{name: node, replicas: 3, roles: [master, data], storage: {size: 100Gi}}]}
status:
  observedGeneration: 1
  version: 9.5.3
  health: red
  nodes: 2/3
  verdict: {state: Unavailable, cause: "some data is not available: red-node-2: Elasticsearch was stopped by a signal (exit code 137). Check the memory of the host: see kubectl describe pod red-node-2 -n on-call", command: kubectl shardwright why red -n on-call}
  remedies:
  - {text: kubectl describe pod red-node-2 -n on-call, command: [kubectl, describe, pod, red-node-2, -n, on-call]}
  - {text: kubectl shardwright why red -n on-call, command: [kubectl, shardwright, why, red, -n, on-call]}
  - {text: kubectl shardwright backup red -n on-call, command: [kubectl, shardwright, backup, red, -n, on-call]}
  recoveryPoint: {repository: red, outcome: StartsEmpty, action: "take a snapshot: kubectl shardwright backup red -n on-call"}
  findings: [{check: Nodes, reason: NodesFailing, subject: red-node-2, message: "red-node-2: Elasticsearch was stopped by a signal (exit code 137). Check the memory of the host: see kubectl describe pod red-node-2 -n on-call"}]
  conditions:
  - {type: Bootstrapped, status: "True", reason: Formed, lastTransitionTime: "2026-03-01T08:00:00Z", message: the cluster has formed}
  - {type: Ready, status: "False", reason: HealthRed, lastTransitionTime: "2026-03-12T09:30:00Z", message: "orders[0] has no copy, because red-node-2 is failing; 2 of 3 nodes are in the cluster"}
  - {type: Stalled, status: "True", reason: NodesFailing, lastTransitionTime: "2026-03-12T09:33:00Z", message: "red-node-2: Elasticsearch was stopped by a signal (exit code 137). Check the memory of the host: see kubectl describe pod red-node-2 -n on-call"}
  plan:
  - {node: red-node-0, roles: [master, data], state: Member, intent: Keep, restarts: 0, diskPercent: 45, master: true}
  - {node: red-node-1, roles: [master, data], state: Member, intent: Keep, restarts: 0, diskPercent: 90, diskWatermark: high}
  - {node: red-node-2, roles: [master, data], state: Failing, intent: Keep, restarts: 7, message: "Elasticsearch was stopped by a signal (exit code 137). Check the memory of the host: see kubectl describe pod red-node-2 -n on-call"}
---
apiVersion: shardwright.dev/v1alpha1
kind: SnapshotRepository
metadata: {name: red, namespace: on-call}
spec: {clusterRef: {name: red}, s3: {bucket: red}}
status: {observedGeneration: 1}
---
# Healthy. The test adds a year of backups.
apiVersion: shardwright.dev/v1alpha1
kind: ElasticCluster
metadata: {name: year, namespace: on-call}
spec: {version: 9.5.3, restoreFrom: {repositoryRef: {name: year}}, nodePools: [{name: node, replicas: 3, roles: [master, data], storage: {size: 100Gi}}]}
status:
  observedGeneration: 1
  version: 9.5.3
  health: green
  nodes: 3/3
  verdict: {state: Healthy, cause: "3/3 nodes are ready, and the health is green"}
  recoveryPoint: {repository: year, outcome: Restores, snapshot: often-20260312-0900, startedAt: "2026-03-12T09:00:00Z", overdueAt: "2026-03-12T17:00:00Z"}
  conditions:
  - {type: Ready, status: "True", reason: AllNodesReady, lastTransitionTime: "2026-03-01T08:00:00Z", message: "all 3 nodes are in the cluster; green: all shards are assigned"}
  plan:
  - {node: year-node-0, roles: [master, data], state: Member, intent: Keep, restarts: 0, diskPercent: 45, master: true}
  - {node: year-node-1, roles: [master, data], state: Member, intent: Keep, restarts: 0, diskPercent: 40}
  - {node: year-node-2, roles: [master, data], state: Member, intent: Keep, restarts: 0, diskPercent: 40}
---
apiVersion: shardwright.dev/v1alpha1
kind: SnapshotRepository
metadata: {name: year, namespace: on-call}
spec: {clusterRef: {name: year}, s3: {bucket: year}}
status: {observedGeneration: 1}
---
apiVersion: shardwright.dev/v1alpha1
kind: SnapshotSchedule
metadata: {name: often, namespace: on-call}
spec: {schedule: 0 1/4 * * *, template: {spec: {repositoryRef: {name: year}}}, drill: {schedule: 0 5 * * 0, scratchIndices: {}}}
status:
  observedGeneration: 1
  nextRun: "2026-03-12T13:00:00Z"
  lastSuccess: {name: often-20260312-0900, at: "2026-03-12T09:02:00Z", message: 12 indices}
  lastProof: {name: often-drill-20260308-0500, at: "2026-03-08T05:20:00Z", message: as expected}
  lastMissed: {at: "2026-02-20T11:00:00Z", message: the run before it had not ended}
  conditions:
  - {type: Ready, status: "True", reason: Scheduled, lastTransitionTime: "2025-03-01T08:00:00Z", message: "the next run is due at 2026-03-12T13:00:00Z"}
---
# Its status has no verdict.
apiVersion: shardwright.dev/v1alpha1
kind: ElasticCluster
metadata: {name: earlier, namespace: on-call}
spec: {version: 9.5.3, restoreFrom: {repositoryRef: {name: earlier}}, nodePools: [{name: node, replicas: 3, roles: [master, data], storage: {size: 100Gi}}]}
status:
  observedGeneration: 1
  version: 9.5.3
  health: green
  nodes: 3/3
  conditions:
  - {type: Ready, status: "True", reason: AllNodesReady, lastTransitionTime: "2026-03-01T08:00:00Z", message: "all 3 nodes are in the cluster; green: all shards are assigned"}
  plan: [{node: earlier-node-0, state: Member, intent: Keep}]
---
# Three events of one second. The API server lists them by name.
apiVersion: v1
kind: Event
metadata: {name: restoring.b, namespace: on-call}
involvedObject: {apiVersion: shardwright.dev/v1alpha1, kind: ElasticCluster, namespace: on-call, name: restoring}
reason: First
lastTimestamp: "2026-03-12T09:10:00Z"
---
apiVersion: v1
kind: Event
metadata: {name: restoring.c, namespace: on-call}
involvedObject: {apiVersion: shardwright.dev/v1alpha1, kind: ElasticCluster, namespace: on-call, name: restoring}
reason: Second
lastTimestamp: "2026-03-12T09:10:00Z"
---
apiVersion: v1
kind: Event
metadata: {name: restoring.a, namespace: on-call}
involvedObject: {apiVersion: shardwright.dev/v1alpha1, kind: ElasticCluster, namespace: on-call, name: restoring}
reason: Third
lastTimestamp: "2026-03-12T09:10:00Z"
