tests:
- healthStatus:
    status: Healthy
    message: "Available: Every node accepts the login in the Secret shop"
  inputPath: testdata/user_ready.yaml
- healthStatus:
    status: Progressing
    message: "WaitingForNodes: Not every node has loaded the login and its roles yet"
  inputPath: testdata/user_waiting.yaml
- healthStatus:
    status: Degraded
    message: "RoleMissing: spec.roles: Elasticsearch does not have shop-writer"
  inputPath: testdata/user_stalled.yaml
- healthStatus:
    status: Progressing
    message: "the operator has not read the resource yet"
  inputPath: testdata/cluster_new.yaml
- healthStatus:
    status: Progressing
    message: "NotFormed: the first master nodes elect a master"
  inputPath: testdata/cluster_forming.yaml
- healthStatus:
    status: Healthy
    message: "AllNodesReady: 3 of 3 nodes are in the cluster"
  inputPath: testdata/cluster_ready.yaml
- healthStatus:
    status: Progressing
    message: "ChangesPending: logs-node-1 is being restarted"
  inputPath: testdata/cluster_restarting.yaml
- healthStatus:
    status: Degraded
    message: "InvalidSpec: spec.config: node.roles is set by the operator. Use nodePools[].roles instead"
  inputPath: testdata/cluster_stalled.yaml
- healthStatus:
    status: Progressing
    message: "the operator has not read the resource yet"
  inputPath: testdata/cluster_corrected.yaml
- healthStatus:
    status: Degraded
    message: "HealthRed: primary shards are missing"
  inputPath: testdata/cluster_red.yaml
- healthStatus:
    status: Suspended
    message: "spec.paused is true"
  inputPath: testdata/cluster_paused.yaml
- healthStatus:
    status: Suspended
    message: "Stopped: spec.replicas is 0"
  inputPath: testdata/kibana_stopped.yaml
- healthStatus:
    status: Healthy
    message: "Verified: 3 nodes can use the repository"
  inputPath: testdata/repository_ready.yaml
- healthStatus:
    status: Progressing
    message: "ClusterNotFormed: the ElasticCluster logs has not formed yet"
  inputPath: testdata/repository_waiting.yaml
- healthStatus:
    status: Degraded
    message: "WrongKey: the storage service does not accept the credentials"
  inputPath: testdata/repository_wrong_key.yaml
- healthStatus:
    status: Suspended
    message: "spec.suspend is true"
  inputPath: testdata/schedule_suspended.yaml
- healthStatus:
    status: Progressing
    message: "Restoring: Elasticsearch is restoring the shards"
  inputPath: testdata/restore_running.yaml
- healthStatus:
    status: Healthy
    message: "Verified: 1000 documents were counted"
  inputPath: testdata/restore_succeeded.yaml
- healthStatus:
    status: Degraded
    message: "CountMismatch: logs has 999 documents, expected 1000"
  inputPath: testdata/restore_failed.yaml
- healthStatus:
    status: Suspended
    message: "Waiting: the first copy is complete: set cutover.move: Proceed"
  inputPath: testdata/migration_waiting.yaml
- healthStatus:
    status: Healthy
    message: "RolledBack: the application uses the source"
  inputPath: testdata/migration_rolled_back.yaml
- healthStatus:
    status: Degraded
    message: "Rejected: StatefulSet logs-node: exceeded quota"
  inputPath: testdata/cluster_stalled_in_a_change.yaml
- healthStatus:
    status: Healthy
    message: "Available: open https://logs-kibana-http.default.svc:5601"
  inputPath: testdata/kibana_ready.yaml
- healthStatus:
    status: Progressing
    message: "Starting: 0 of 1 pods answer requests"
  inputPath: testdata/kibana_starting.yaml
- healthStatus:
    status: Degraded
    message: "InvalidSpec: spec.config: server.port is set by the operator"
  inputPath: testdata/kibana_stalled.yaml
- healthStatus:
    status: Healthy
    message: "Scheduled: the next run is due at 2026-12-02T02:00:00Z"
  inputPath: testdata/schedule_ready.yaml
- healthStatus:
    status: Progressing
    message: "RepositoryMissing: SnapshotRepository backups does not exist"
  inputPath: testdata/schedule_waiting.yaml
- healthStatus:
    status: Degraded
    message: "InvalidSchedule: spec.schedule is not valid"
  inputPath: testdata/schedule_invalid.yaml
- healthStatus:
    status: Healthy
    message: "Managing: the rules are applied; no change is planned"
  inputPath: testdata/lifecycle_managing.yaml
- healthStatus:
    status: Progressing
    message: "ClusterNotFormed: the ElasticCluster logs has not formed yet"
  inputPath: testdata/lifecycle_waiting.yaml
- healthStatus:
    status: Degraded
    message: "DeletionBlocked: these indices are not deleted: logs-1"
  inputPath: testdata/lifecycle_blocked.yaml
- healthStatus:
    status: Progressing
    message: "Running: Elasticsearch is taking the snapshot"
  inputPath: testdata/snapshot_running.yaml
- healthStatus:
    status: Healthy
    message: "Completed: the snapshot is complete"
  inputPath: testdata/snapshot_succeeded.yaml
- healthStatus:
    status: Degraded
    message: "IndexMissing: the index logs does not exist"
  inputPath: testdata/snapshot_failed.yaml
- healthStatus:
    status: Progressing
    message: "Snapshotting: taking a snapshot of the source"
  inputPath: testdata/migration_running.yaml
- healthStatus:
    status: Degraded
    message: "SourceChanges: the source was written to although writes were blocked"
  inputPath: testdata/migration_failed.yaml
- healthStatus:
    status: Healthy
    message: "Applied: the objects and settings of the spec are applied: 1"
  inputPath: testdata/content_applied.yaml
- healthStatus:
    status: Healthy
    message: "DryRun: spec.dryRun is true, and these would change: indexTemplates/logs"
  inputPath: testdata/content_dry_run.yaml
- healthStatus:
    status: Progressing
    message: "ClusterNotFormed: the ElasticCluster logs has not formed yet"
  inputPath: testdata/content_waiting.yaml
- healthStatus:
    status: Progressing
    message: "WaitingForRestore: Restore recovery has not finished"
  inputPath: testdata/content_waiting_for_restore.yaml
- healthStatus:
    status: Degraded
    message: "ObjectRefused: indexTemplates/logs: unknown setting [index.shards]"
  inputPath: testdata/content_refused.yaml
- healthStatus:
    status: Healthy
    message: "Standby: it serves no client until it is promoted"
  inputPath: testdata/cluster_standby.yaml
- healthStatus:
    status: Degraded
    message: "RefreshBlocked: SnapshotRepository backups has no snapshot"
  inputPath: testdata/cluster_standby_behind.yaml
- healthStatus:
    status: Degraded
    message: "BackupOverdue: a new backup is overdue"
  inputPath: testdata/cluster_standby_overdue.yaml
- healthStatus:
    status: Healthy
    message: "ClusterIsStandby: ElasticCluster logs is a standby"
  inputPath: testdata/schedule_of_standby.yaml
