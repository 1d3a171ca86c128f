# What the tests of the console show, at 2026-03-12T09:41:00Z. No operator runs, so a verdict need not fit the other resources.
apiVersion: v1
kind: Namespace
metadata: {name: shop}
---
apiVersion: v1
kind: Namespace
metadata: {name: logging}
---
apiVersion: v1
kind: Namespace
metadata: {name: payments}
---
apiVersion: shardwright.dev/v1alpha1
kind: ElasticCluster
metadata: {name: search, namespace: shop}
spec:
  restoreFrom: {repositoryRef: {name: backups}}
  auth: {grants: [{namespace: payments, roles: [order-reader]}]}
  version: 9.5.3
  nodePools:
  - {name: master, replicas: 3, roles: [master], storage: {size: 10Gi}}
  - {name: data, replicas: 3, roles: [data, ingest], storage: {size: 500Gi}}
status:
  observedGeneration: 1
  health: yellow
  nodes: 6/6
  version: 9.5.1
  clusterUUID: pV0f5hJzQ1mXk3bA9tWcUg
  verdict: {state: Working, cause: "1 of 6 nodes restarted, about 25 min left"}
  work:
  - {message: "1 of 6 nodes restarted, about 25 min left", percent: 16}
  - {resource: esrestore/orders-of-monday, message: "restoring copy-orders-2026.03, 63 %", percent: 63}
  recoveryPoint:
    repository: backups
    outcome: Restores
    snapshot: hourly-20260312-0900
    startedAt: "2026-03-12T09:00:00Z"
    overdueAt: "2026-03-12T11:01:00Z"
    fuller: hourly-20260311-1700
    excluded: {count: 1, names: [cache]}
  waitingFor: "ClusterNotHealthy: search-data-0 waits for orders-2026.03[2], orders-2026.03[5] to recover"
  conditions:
  - {type: Ready, status: "True", reason: AllNodesReady, lastTransitionTime: "2026-03-12T09:38:50Z", message: "all 6 nodes are in the cluster; yellow: all data is available, but 2 shard copies are still starting"}
  - {type: Bootstrapped, status: "True", reason: Formed, lastTransitionTime: "2025-11-03T08:12:40Z", message: the cluster has formed}
  - {type: Reconciling, status: "True", reason: ChangesPending, lastTransitionTime: "2026-03-12T09:33:10Z", message: "search-data-0, search-data-1: waits for orders-2026.03[2], orders-2026.03[5] to recover; search-master-0: waits for search-data-0 to run 9.5.3: master nodes are restarted last; search-master-1: waits for search-data-0 to run 9.5.3: master nodes are restarted last; search-master-2: waits for search-data-0 to run 9.5.3: master nodes are restarted last"}
  - {type: Stalled, status: "False", reason: NoActionNeeded, lastTransitionTime: "2025-11-03T08:11:02Z", message: no action needed}
  plan:
  - {node: search-data-0, roles: [data, ingest], restarts: 0, diskPercent: 60, state: Member, intent: Restart, blockedBy: ClusterNotHealthy, message: "waits for orders-2026.03[2], orders-2026.03[5] to recover"}
  - {node: search-data-1, roles: [data, ingest], restarts: 2, diskPercent: 70, state: Member, intent: Restart, blockedBy: ClusterNotHealthy, message: "waits for orders-2026.03[2], orders-2026.03[5] to recover"}
  - {node: search-data-2, roles: [data, ingest], restarts: 0, diskPercent: 55, changed: true, state: Member, intent: Keep}
  - {node: search-master-0, roles: [master], restarts: 0, diskPercent: 5, state: Member, intent: Restart, blockedBy: OtherNodesOutdated, message: "waits for search-data-0 to run 9.5.3: master nodes are restarted last"}
  - {node: search-master-1, roles: [master], master: true, restarts: 0, diskPercent: 5, state: Member, intent: Restart, blockedBy: OtherNodesOutdated, message: "waits for search-data-0 to run 9.5.3: master nodes are restarted last"}
  - {node: search-master-2, roles: [master], restarts: 0, diskPercent: 5, state: Member, intent: Restart, blockedBy: OtherNodesOutdated, message: "waits for search-data-0 to run 9.5.3: master nodes are restarted last"}
  certificates:
  - {name: transport, notAfter: "2026-09-02T10:00:00Z"}
  - {name: http, notAfter: "2026-09-02T10:00:00Z"}
  - {name: transport-ca, notAfter: "2035-11-01T08:11:00Z"}
  - {name: http-ca, notAfter: "2035-11-01T08:11:00Z"}
---
apiVersion: shardwright.dev/v1alpha1
kind: ElasticCluster
metadata: {name: recommendations, namespace: shop}
spec:
  version: 9.5.3
  nodePools: [{name: node, replicas: 3, roles: [master, data, ingest], storage: {size: 100Gi}}]
status:
  observedGeneration: 1
  health: green
  nodes: 3/3
  version: 9.5.3
  verdict: {state: Healthy, cause: "3/3 nodes are ready, and the health is green"}
  conditions:
  - {type: Ready, status: "True", reason: AllNodesReady, lastTransitionTime: "2026-03-02T14:05:00Z", message: "all 3 nodes are in the cluster; green: all shards are assigned"}
  - {type: Reconciling, status: "False", reason: Done, lastTransitionTime: "2026-03-02T14:05:00Z", message: the cluster matches the spec}
  plan:
  - {node: recommendations-node-0, roles: [master, data, ingest], master: true, restarts: 0, diskPercent: 30, state: Member, intent: Keep}
  - {node: recommendations-node-1, roles: [master, data, ingest], restarts: 0, diskPercent: 35, state: Member, intent: Keep}
  - {node: recommendations-node-2, roles: [master, data, ingest], restarts: 0, diskPercent: 30, state: Member, intent: Keep}
---
apiVersion: shardwright.dev/v1alpha1
kind: ElasticCluster
metadata: {name: logs, namespace: logging}
spec:
  restoreFrom: {repositoryRef: {name: archive}}
  version: 9.5.3
  nodePools:
  - {name: master, replicas: 3, roles: [master], storage: {size: 10Gi}}
  - {name: hot, replicas: 4, roles: [data_hot, data_content, ingest], storage: {size: 1Ti}}
  - {name: warm, replicas: 2, roles: [data_warm], storage: {size: 4Ti}}
status:
  recoveryPoint:
    repository: archive
    outcome: Stops
    snapshot: nightly-20260310-0100
    startedAt: "2026-03-10T01:00:00Z"
    overdueAt: "2026-03-12T01:00:00Z"
    missing: {count: 23, names: [data stream traces, feature security]}
    action: add the missing data to a SnapshotSchedule
  observedGeneration: 1
  health: green
  nodes: 9/9
  verdict: {state: NeedsAction, cause: add the missing data to a SnapshotSchedule, command: kubectl shardwright why logs -n logging}
  remedies: [{text: kubectl shardwright why logs -n logging, command: [kubectl, shardwright, why, logs, -n, logging]}]
  version: 9.5.3
  conditions:
  - {type: Ready, status: "True", reason: AllNodesReady, lastTransitionTime: "2026-02-20T07:30:00Z", message: "all 9 nodes are in the cluster; green: all shards are assigned"}
  - {type: Reconciling, status: "False", reason: Done, lastTransitionTime: "2026-02-20T07:30:00Z", message: the cluster matches the spec}
  - {type: CapacityAtRisk, status: "True", reason: DisksFillUp, lastTransitionTime: "2026-03-11T22:10:00Z", message: "if the disks of the data nodes continue to fill as in the last days, they reach the low disk watermark about 2026-03-19. Enlarge the volumes, add nodes, or delete data"}
  plan:
  - {node: logs-hot-0, state: Member, intent: Keep}
  - {node: logs-hot-1, state: Member, intent: Keep}
  - {node: logs-hot-2, state: Member, intent: Keep}
  - {node: logs-hot-3, state: Member, intent: Keep}
  - {node: logs-master-0, state: Member, intent: Keep}
  - {node: logs-master-1, state: Member, intent: Keep}
  - {node: logs-master-2, state: Member, intent: Keep}
  - {node: logs-warm-0, state: Member, intent: Keep}
  - {node: logs-warm-1, state: Member, intent: Keep}
---
apiVersion: shardwright.dev/v1alpha1
kind: ElasticCluster
metadata: {name: load-test, namespace: logging}
spec:
  version: 9.5.3
  hibernate: true
  nodePools: [{name: node, replicas: 3, roles: [master, data], storage: {size: 50Gi}}]
status:
  observedGeneration: 1
  health: unknown
  nodes: 0/3
  verdict: {state: Stopped, cause: "spec.hibernate is true: the nodes are stopped, and their volumes are kept", command: kubectl shardwright start load-test -n logging}
  remedies: [{text: kubectl shardwright start load-test -n logging, command: [kubectl, shardwright, start, load-test, -n, logging]}]
  conditions:
  - {type: Ready, status: "False", reason: Hibernated, lastTransitionTime: "2026-03-06T17:02:00Z", message: "spec.hibernate is true: the nodes are stopped, and their volumes are kept"}
  - {type: Reconciling, status: "False", reason: Hibernated, lastTransitionTime: "2026-03-06T17:02:00Z", message: "spec.hibernate is true: no node runs until it is false"}
  plan:
  - {node: load-test-node-0, state: Absent, intent: Keep}
  - {node: load-test-node-1, state: Absent, intent: Keep}
  - {node: load-test-node-2, state: Absent, intent: Keep}
---
apiVersion: shardwright.dev/v1alpha1
kind: ElasticCluster
metadata: {name: audit, namespace: payments}
spec:
  version: 9.5.3
  nodePools: [{name: node, replicas: 4, roles: [master, data, ingest], storage: {size: 200Gi}}]
status:
  observedGeneration: 1
  health: green
  nodes: 3/4
  verdict: {state: NeedsAction, cause: "audit-node-3: no Kubernetes node fits: 0/6 nodes are available: 6 Insufficient memory", command: kubectl describe pod audit-node-3 -n payments}
  remedies: [{text: kubectl describe pod audit-node-3 -n payments, command: [kubectl, describe, pod, audit-node-3, -n, payments]}]
  version: 9.5.3
  waitingFor: "NodesUnschedulable: audit-node-3: no Kubernetes node fits: 0/6 nodes are available: 6 Insufficient memory. Add a host, or lower the requests in nodePools[].resources"
  conditions:
  - {type: Ready, status: "False", reason: NodesMissing, lastTransitionTime: "2026-03-12T09:19:00Z", message: "audit-node-3: no Kubernetes node fits: 0/6 nodes are available: 6 Insufficient memory. Add a host, or lower the requests in nodePools[].resources; 3 of 4 nodes are in the cluster; health green: all shards are assigned"}
  - {type: Reconciling, status: "True", reason: ChangesPending, lastTransitionTime: "2026-03-12T09:19:00Z", message: "audit-node-3: no Kubernetes node fits: 0/6 nodes are available: 6 Insufficient memory. Add a host, or lower the requests in nodePools[].resources"}
  - {type: Stalled, status: "True", reason: NodesUnschedulable, lastTransitionTime: "2026-03-12T09:20:00Z", message: "audit-node-3: no Kubernetes node fits: 0/6 nodes are available: 6 Insufficient memory. Add a host, or lower the requests in nodePools[].resources"}
  plan:
  - {node: audit-node-0, state: Member, intent: Keep}
  - {node: audit-node-1, state: Member, intent: Keep}
  - {node: audit-node-2, state: Member, intent: Keep}
  - {node: audit-node-3, state: Scheduling, intent: Create, message: "no Kubernetes node fits: 0/6 nodes are available: 6 Insufficient memory. Add a host, or lower the requests in nodePools[].resources"}
---
apiVersion: shardwright.dev/v1alpha1
kind: ElasticCluster
metadata: {name: ledger, namespace: payments}
spec:
  version: 8.19.21
  nodePools: [{name: node, replicas: 5, roles: [master, data, ingest], storage: {size: 200Gi}}]
status:
  recoveryPoint: {repository: backups, outcome: Stops, snapshot: nightly-20260312-0300, startedAt: "2026-03-12T03:00:00Z"}
  observedGeneration: 1
  health: green
  nodes: 5/5
  verdict: {state: Healthy, cause: "5/5 nodes are ready, and the health is green"}
  version: 8.19.21
  conditions:
  - {type: Ready, status: "True", reason: AllNodesReady, lastTransitionTime: "2026-01-15T11:00:00Z", message: "all 5 nodes are in the cluster; green: all shards are assigned"}
  - {type: Reconciling, status: "False", reason: Done, lastTransitionTime: "2026-01-15T11:00:00Z", message: the cluster matches the spec}
  plan:
  - {node: ledger-node-0, state: Member, intent: Keep}
  - {node: ledger-node-1, state: Member, intent: Keep}
  - {node: ledger-node-2, state: Member, intent: Keep}
  - {node: ledger-node-3, state: Member, intent: Keep}
  - {node: ledger-node-4, state: Member, intent: Keep}
---
apiVersion: shardwright.dev/v1alpha1
kind: SnapshotRepository
metadata: {name: backups, namespace: shop}
spec: {clusterRef: {name: search}, s3: {bucket: shop-backups, region: eu-central-1}}
status:
  observedGeneration: 1
  cluster: search
  repository: backups
  type: s3
  verifiedAt: "2026-03-12T09:40:00Z"
  verifiedNodes: 6
  conditions:
  - {type: Ready, status: "True", reason: Verified, lastTransitionTime: "2025-11-03T08:30:00Z", message: all 6 nodes can use the repository}
---
apiVersion: shardwright.dev/v1alpha1
kind: SnapshotRepository
metadata: {name: archive, namespace: logging}
spec: {clusterRef: {name: logs}, s3: {bucket: log-archive, region: eu-central-1}}
status:
  observedGeneration: 1
  cluster: logs
  repository: archive
  type: s3
  verifiedAt: "2026-03-12T09:12:00Z"
  verifiedNodes: 9
  conditions:
  - {type: Ready, status: "True", reason: Verified, lastTransitionTime: "2026-01-03T08:30:00Z", message: all 9 nodes can use the repository}
---
apiVersion: shardwright.dev/v1alpha1
kind: SnapshotRepository
metadata: {name: vault, namespace: payments}
spec: {clusterRef: {name: ledger}, azure: {container: vault}}
status:
  observedGeneration: 1
  cluster: ledger
  repository: vault
  type: azure
  verifiedAt: "2026-03-12T09:05:00Z"
  verifiedNodes: 5
  conditions:
  - {type: Ready, status: "True", reason: Verified, lastTransitionTime: "2026-01-15T11:20:00Z", message: all 5 nodes can use the repository}
---
apiVersion: shardwright.dev/v1alpha1
kind: SnapshotSchedule
metadata: {name: hourly, namespace: shop}
spec:
  schedule: 0 * * * *
  template: {spec: {repositoryRef: {name: backups}}}
  drill: {schedule: 0 5 * * *, scratchIndices: {}}
status:
  observedGeneration: 1
  kept: 168
  nextRun: "2026-03-12T10:00:00Z"
  nextDrill: "2026-03-13T05:00:00Z"
  lastSuccess: {name: hourly-20260312-0900, at: "2026-03-12T09:02:10Z", message: 214 indices}
  lastProof: {name: hourly-drill-20260312-0500, at: "2026-03-12T05:18:42Z", message: "48211094 documents in 214 indices, as expected"}
  conditions:
  - {type: Ready, status: "True", reason: Scheduled, lastTransitionTime: "2025-11-03T08:31:00Z", message: "the next run is due at 2026-03-12T10:00:00Z"}
  - {type: Protected, status: "True", reason: LastRunSucceeded, lastTransitionTime: "2025-11-03T09:02:00Z", message: "hourly-20260312-0900: 214 indices with 430 shards, 48213007 documents"}
---
apiVersion: shardwright.dev/v1alpha1
kind: SnapshotSchedule
metadata: {name: nightly, namespace: logging}
spec:
  schedule: 0 2 * * *
  timeZone: Europe/Berlin
  template: {spec: {repositoryRef: {name: archive}}}
  drill: {schedule: 0 5 * * 0, scratchIndices: {}}
status:
  observedGeneration: 1
  kept: 30
  nextRun: "2026-03-13T01:00:00Z"
  nextDrill: "2026-03-15T04:00:00Z"
  lastSuccess: {name: nightly-20260312-0100, at: "2026-03-12T01:24:00Z", message: 903 indices}
  lastProof: {name: nightly-drill-20260308-0400, at: "2026-03-08T05:02:00Z", message: "as expected"}
  conditions:
  - {type: Ready, status: "True", reason: Scheduled, lastTransitionTime: "2026-01-03T08:31:00Z", message: "the next run is due at 2026-03-13T01:00:00Z"}
  - {type: Protected, status: "True", reason: LastRunSucceeded, lastTransitionTime: "2026-01-04T01:30:00Z", message: "nightly-20260312-0100: 903 indices"}
---
apiVersion: shardwright.dev/v1alpha1
kind: SnapshotSchedule
metadata: {name: ledger-daily, namespace: payments}
spec:
  schedule: 30 3 * * *
  template: {spec: {repositoryRef: {name: vault}}}
  drill: {schedule: 0 5 1 * *, scratchIndices: {}}
status:
  observedGeneration: 1
  kept: 14
  nextRun: "2026-03-13T03:30:00Z"
  lastSuccess: {name: ledger-daily-20260312-0330, at: "2026-03-12T03:41:00Z", message: 37 indices}
  lastProof: {name: ledger-daily-drill-20260301-0500, at: "2026-03-01T05:09:00Z", message: as expected}
  conditions:
  - {type: Ready, status: "True", reason: Scheduled, lastTransitionTime: "2026-01-15T11:21:00Z", message: "the next run is due at 2026-03-13T03:30:00Z"}
  - {type: Protected, status: "True", reason: LastRunSucceeded, lastTransitionTime: "2026-01-16T03:41:00Z", message: "ledger-daily-20260312-0330: 37 indices"}
---
apiVersion: shardwright.dev/v1alpha1
kind: Snapshot
metadata: {name: hourly-20260312-0900, namespace: shop, labels: {shardwright.dev/schedule: hourly}}
spec: {repositoryRef: {name: backups}}
status:
  observedGeneration: 1
  startedAt: "2026-03-12T09:00:01Z"
  finishedAt: "2026-03-12T09:02:10Z"
  duration: 127s
  indices: 214
  documents: 48213007
  percent: 100
  bytes: {total: 734003200, done: 734003200}
  conditions:
  - {type: Succeeded, status: "True", reason: Completed, lastTransitionTime: "2026-03-12T09:02:10Z", message: "214 indices with 430 shards, 48213007 documents; cluster settings, templates, pipelines and policies"}
---
apiVersion: shardwright.dev/v1alpha1
kind: Snapshot
metadata: {name: before-upgrade, namespace: shop}
spec: {repositoryRef: {name: backups}}
status:
  observedGeneration: 1
  startedAt: "2026-03-12T09:30:20Z"
  finishedAt: "2026-03-12T09:31:05Z"
  duration: 45s
  indices: 214
  documents: 48220118
  percent: 100
  conditions:
  - {type: Succeeded, status: "True", reason: Completed, lastTransitionTime: "2026-03-12T09:31:05Z", message: "214 indices with 430 shards, 48220118 documents"}
---
apiVersion: shardwright.dev/v1alpha1
kind: Snapshot
metadata: {name: hourly-20260311-1700, namespace: shop, labels: {shardwright.dev/schedule: hourly}}
spec: {repositoryRef: {name: backups}}
status:
  observedGeneration: 1
  startedAt: "2026-03-11T17:00:01Z"
  finishedAt: "2026-03-11T17:02:40Z"
  indices: 214
  documents: 47901223
  conditions:
  - {type: Succeeded, status: "False", reason: Partial, lastTransitionTime: "2026-03-11T17:02:40Z", message: "1 of 430 shards are not in the snapshot, see status.failures. The other indices can be restored"}
  failures: [{index: orders-2026.03, shard: 2, reason: "node disconnected during the snapshot"}]
---
apiVersion: shardwright.dev/v1alpha1
kind: Restore
metadata: {name: orders-of-monday, namespace: shop}
spec: {snapshotRef: {name: hourly-20260312-0900}, indices: [orders-2026.03], rename: {pattern: (.+), replacement: copy-$1}}
status:
  observedGeneration: 1
  step: Restoring
  cluster: search
  snapshot: hourly-20260312-0900
  startedAt: "2026-03-12T09:36:30Z"
  percent: 63
  eta: 3m
  preflight: {indices: 1, shards: 6, bytes: 41231686041}
  conditions:
  - {type: Succeeded, status: Unknown, reason: Restoring, lastTransitionTime: "2026-03-12T09:36:30Z", message: Elasticsearch is restoring the shards}
---
apiVersion: shardwright.dev/v1alpha1
kind: Restore
metadata: {name: hourly-drill-20260312-0500, namespace: shop, labels: {shardwright.dev/schedule: hourly}}
spec: {snapshotRef: {name: hourly-20260312-0900}}
status:
  observedGeneration: 1
  step: Ended
  cluster: search
  snapshot: hourly-20260312-0400
  startedAt: "2026-03-12T05:00:03Z"
  finishedAt: "2026-03-12T05:18:42Z"
  duration: 18m
  percent: 100
  verification: {indices: 214, documents: 48211094, differing: 0}
  conditions:
  - {type: Succeeded, status: "True", reason: Verified, lastTransitionTime: "2026-03-12T05:18:42Z", message: "48211094 documents in 214 indices, as expected"}
---
apiVersion: shardwright.dev/v1alpha1
kind: Restore
metadata: {name: audit-2024, namespace: payments}
spec: {snapshotRef: {name: ledger-daily-20260312-0330}}
status:
  observedGeneration: 1
  step: Ended
  cluster: ledger
  snapshot: yearly-2024
  startedAt: "2026-03-10T13:00:03Z"
  finishedAt: "2026-03-10T13:01:42Z"
  duration: 99s
  verification: {indices: 12, documents: 1204331, differing: 1, mismatches: [{index: audit-2024.07, expected: "98112", found: 98040}]}
  conditions:
  - {type: Succeeded, status: "False", reason: CountMismatch, lastTransitionTime: "2026-03-10T13:01:42Z", message: "1 of 12 indices differ: audit-2024.07 has 98040 documents, 98112 expected"}
---
apiVersion: shardwright.dev/v1alpha1
kind: Migration
metadata: {name: from-amazon, namespace: shop}
spec:
  source: {external: {url: "https://search-shop.eu-central-1.es.amazonaws.com", flavor: OpenSearch, credentialsSecretName: amazon}}
  target: {clusterRef: {name: recommendations}}
  repository: {s3: {bucket: shop-migration, region: eu-central-1}}
status:
  observedGeneration: 1
  phase: CatchUpRestoring
  source: search-shop.eu-central-1.es.amazonaws.com
  target: recommendations
  startedAt: "2026-03-12T06:10:00Z"
  round: 3
  documents: 15230988
  catchUp: {round: 2, startedAt: "2026-03-12T09:37:00Z", bytes: 20971520, expectedBlockSeconds: 40}
  conditions:
  - {type: Copied, status: "True", reason: Verified, lastTransitionTime: "2026-03-12T08:52:00Z", message: "15230988 documents in 41 indices, as expected"}
  - {type: Succeeded, status: Unknown, reason: CatchUpRestoring, lastTransitionTime: "2026-03-12T09:38:00Z", message: "the changes are restored on the target. The source accepts writes. Writes are expected to be blocked for 40 s"}
---
apiVersion: shardwright.dev/v1alpha1
kind: IndexLifecycle
metadata: {name: old-orders, namespace: shop}
spec:
  clusterRef: {name: search}
  indices: ["orders-*"]
  rules: {optimizeAfter: 30d, deleteAfter: 1y}
  requireSnapshot: {scheduleName: hourly}
status:
  observedGeneration: 1
  cluster: search
  deletions: 14
  next: [{action: Delete, index: orders-2025.03, at: "2026-04-01T00:00:00Z"}]
  conditions:
  - {type: Ready, status: "True", reason: Managing, lastTransitionTime: "2026-01-03T08:30:00Z", message: the rules are applied}
---
apiVersion: shardwright.dev/v1alpha1
kind: ClusterContent
metadata: {name: catalog, namespace: shop}
spec:
  clusterRef: {name: search}
  dryRun: true
  indexTemplates: {products: {index_patterns: ["products-*"]}}
  ingestPipelines: {prices: {processors: [{sett: {field: token, value: in-the-body}}]}}
  roles: {shop-writer: {}}
status:
  observedGeneration: 1
  cluster: search
  declared: 3
  applied: 1
  changes: [{action: Update, object: indexTemplates/products}]
  problems: [{object: ingestPipelines/prices, reason: ObjectRefused, message: "No processor type exists with name [<img src=x>]"}]
  conditions:
  - {type: Ready, status: "False", reason: ObjectRefused, lastTransitionTime: "2026-03-12T09:00:00Z", message: "ingestPipelines/prices: No processor type exists"}
  - {type: Stalled, status: "True", reason: ObjectRefused, lastTransitionTime: "2026-03-12T09:00:00Z", message: "ingestPipelines/prices: No processor type exists"}
---
apiVersion: shardwright.dev/v1alpha1
kind: ElasticUser
metadata: {name: storefront, namespace: shop}
spec: {clusterRef: {name: search}, roles: [shop-writer, viewer], rotateEvery: 2160h}
status:
  observedGeneration: 1
  secretName: storefront
  issued: "2026-03-02T09:00:00Z"
  nextRotation: "2026-05-31T10:00:00Z"
  conditions:
  - {type: Ready, status: "True", reason: Available, lastTransitionTime: "2026-03-02T09:00:00Z", message: Every node accepts the login in the Secret storefront}
---
apiVersion: shardwright.dev/v1alpha1
kind: ElasticUser
metadata: {name: invoices, namespace: payments}
spec: {clusterRef: {name: search, namespace: shop}, roles: [order-reader], credential: ApiKey}
status:
  observedGeneration: 1
  missingRoles: [order-reader]
  conditions:
  - {type: Ready, status: "False", reason: RoleMissing, lastTransitionTime: "2026-03-12T09:00:00Z", message: "spec.roles: Elasticsearch does not have order-reader"}
  - {type: Stalled, status: "True", reason: RoleMissing, lastTransitionTime: "2026-03-12T09:00:00Z", message: "spec.roles: Elasticsearch does not have order-reader"}
---
apiVersion: shardwright.dev/v1alpha1
kind: Kibana
metadata: {name: shop, namespace: shop}
spec: {clusterRef: {name: search}, replicas: 2, publicBaseUrl: "https://kibana.shop.example.org"}
status:
  observedGeneration: 1
  replicas: 2
  readyReplicas: 2
  version: 9.5.1
  conditions:
  - {type: Ready, status: "True", reason: Available, lastTransitionTime: "2026-03-01T08:00:00Z", message: "open https://kibana.shop.example.org"}
  - {type: Reconciling, status: "True", reason: WaitingForVersion, lastTransitionTime: "2026-03-12T09:33:12Z", message: "Kibana gets 9.5.3 when all nodes of search have it"}
---
apiVersion: v1
kind: Event
metadata: {name: search.1, namespace: shop}
involvedObject: {apiVersion: shardwright.dev/v1alpha1, kind: ElasticCluster, namespace: shop, name: search}
type: Normal
reason: ChangesPending
message: "search-data-0, search-data-1, search-data-2, search-master-0, search-master-1, search-master-2: runs an earlier spec"
lastTimestamp: "2026-03-12T09:33:10Z"
count: 1
---
apiVersion: v1
kind: Event
metadata: {name: search.2, namespace: shop}
involvedObject: {apiVersion: shardwright.dev/v1alpha1, kind: ElasticCluster, namespace: shop, name: search}
type: Normal
reason: NodesMissing
message: "planned change: search-data-2: starting; 5 of 6 nodes are in the cluster"
lastTimestamp: "2026-03-12T09:37:25Z"
count: 1
---
apiVersion: v1
kind: Event
metadata: {name: audit.1, namespace: payments}
involvedObject: {apiVersion: shardwright.dev/v1alpha1, kind: ElasticCluster, namespace: payments, name: audit}
type: Warning
reason: NodesUnschedulable
message: "audit-node-3: no Kubernetes node fits: 0/6 nodes are available: 6 Insufficient memory. Add a host, or lower the requests in nodePools[].resources"
lastTimestamp: "2026-03-12T09:20:00Z"
count: 1
