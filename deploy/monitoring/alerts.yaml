# What each alert means and what to do: docs/runbooks. Tests fire each of them, and none in a planned restart.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: shardwright
spec:
  groups:
    - name: shardwright-clusters
      rules:
        - alert: ClusterRed
          expr: elasticsearch_cluster_health_status{color="red"} == 1
          for: 2m
          labels: {severity: critical}
          annotations:
            summary: 'Elasticsearch cluster {{ $labels.namespace }}/{{ $labels.cluster }} is red: a primary shard is missing.'
            runbook_url: https://github.com/shardwright/shardwright/blob/main/docs/runbooks/ClusterRed.md
        # The minutes are counted, because with "for" each short recovery of another index would begin the time again.
        - alert: ClusterYellow
          expr: |-
            elasticsearch_cluster_health_status{color="yellow"} == 1
            and on (namespace, cluster) count_over_time(max by (namespace, cluster) (
              elasticsearch_cluster_health_status{color="yellow"} == 1
              unless on (namespace, cluster) shardwright_cluster_copies_returning == 1
            )[1h:1m]) > 30
          labels: {severity: warning}
          annotations:
            summary: 'Elasticsearch cluster {{ $labels.namespace }}/{{ $labels.cluster }} has been yellow for at least 30 minutes of the last hour: a replica is missing.'
            runbook_url: https://github.com/shardwright/shardwright/blob/main/docs/runbooks/ClusterYellow.md
        # The operator moves the data of such nodes to new volumes by itself, if it can.
        - alert: DataWouldBeLost
          expr: |-
            max by (namespace, name) (
              shardwright_resource_condition{kind="ElasticCluster", type="Stalled", status="True", reason="DataWouldBeLost"}
            ) == 1
          for: 1m
          labels: {severity: critical}
          annotations:
            summary: 'Elasticsearch cluster {{ $labels.namespace }}/{{ $labels.name }} loses data when a pod stops: its volume claim was deleted.'
            runbook_url: https://github.com/shardwright/shardwright/blob/main/docs/runbooks/DataWouldBeLost.md
        - alert: ClusterUnreachable
          expr: |-
            max by (namespace, name) (
              shardwright_resource_condition{kind="ElasticCluster", type="Ready", status="Unknown"}
            ) == 1
          for: 3m
          labels: {severity: critical}
          annotations:
            summary: 'Elasticsearch cluster {{ $labels.namespace }}/{{ $labels.name }} does not answer, or has no master.'
            runbook_url: https://github.com/shardwright/shardwright/blob/main/docs/runbooks/ClusterUnreachable.md
        # The time of a start counts for the ten minutes. An operator that restarts reports no progress for a moment.
        - alert: NodesMissing
          expr: |-
            count_over_time(max by (namespace, cluster, name) (
              shardwright_node_plan{state!="Member", intent!="Remove", rule!="Paused"}
            )[9m:1m]) >= 9
            unless on (namespace, cluster) shardwright_cluster_progressing == 1
          for: 2m
          labels: {severity: warning}
          annotations:
            summary: 'A node of Elasticsearch cluster {{ $labels.namespace }}/{{ $labels.cluster }} has been missing for at least 10 minutes: {{ $labels.name }}.'
            runbook_url: https://github.com/shardwright/shardwright/blob/main/docs/runbooks/NodesMissing.md
        - alert: ShardsStuck
          expr: |-
            elasticsearch_cluster_health_unassigned_shards > 0
            and on (namespace, cluster) count_over_time(max by (namespace, cluster) (
              elasticsearch_cluster_health_unassigned_shards > 0
              and elasticsearch_cluster_health_initializing_shards == 0
              and elasticsearch_cluster_health_relocating_shards == 0
              unless on (namespace, cluster) shardwright_cluster_copies_returning == 1
            )[1h:1m]) > 30
          labels: {severity: warning}
          annotations:
            summary: 'Elasticsearch cluster {{ $labels.namespace }}/{{ $labels.cluster }} has {{ $value }} unassigned shards, and none was recovering for at least 30 minutes of the last hour.'
            runbook_url: https://github.com/shardwright/shardwright/blob/main/docs/runbooks/ShardsStuck.md
        # At 100 %, Elasticsearch refuses to create indices.
        - alert: ShardLimitNear
          expr: |-
            elasticsearch_cluster_health_active_shards
              / (elasticsearch_cluster_health_number_of_data_nodes * elasticsearch_clustersettings_stats_max_shards_per_node)
              > 0.9
          for: 1h
          labels: {severity: warning}
          annotations:
            summary: 'Elasticsearch cluster {{ $labels.namespace }}/{{ $labels.cluster }} has {{ $value | humanizePercentage }} of the shards that it may have.'
            runbook_url: https://github.com/shardwright/shardwright/blob/main/docs/runbooks/ShardLimitNear.md
    - name: shardwright-nodes
      rules:
        - alert: HeapHigh
          expr: elasticsearch_jvm_memory_used_bytes{area="heap"} / elasticsearch_jvm_memory_max_bytes{area="heap"} > 0.9
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: '{{ $value | humanizePercentage }} of the heap is in use: {{ $labels.namespace }}/{{ $labels.cluster }}, node {{ $labels.name }}.'
            runbook_url: https://github.com/shardwright/shardwright/blob/main/docs/runbooks/HeapHigh.md
        - alert: GarbageCollectionHigh
          expr: |-
            sum by (namespace, cluster, name) (
              rate(elasticsearch_jvm_gc_collection_seconds_sum{gc=~"young|old"}[5m])
            ) > 0.3
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: 'Elasticsearch spends {{ $value | humanizePercentage }} of its time on garbage collection: {{ $labels.namespace }}/{{ $labels.cluster }}, node {{ $labels.name }}.'
            runbook_url: https://github.com/shardwright/shardwright/blob/main/docs/runbooks/GarbageCollectionHigh.md
        # The default watermarks: above 85 %, the node gets no new shards.
        - alert: DiskFull
          expr: |-
            1 - elasticsearch_filesystem_data_available_bytes{es_data_node="true"}
              / elasticsearch_filesystem_data_size_bytes{es_data_node="true"} > 0.85
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: 'The disk is {{ $value | humanizePercentage }} full: {{ $labels.namespace }}/{{ $labels.cluster }}, node {{ $labels.name }}.'
            runbook_url: https://github.com/shardwright/shardwright/blob/main/docs/runbooks/DiskFull.md
        # Above 90 %, Elasticsearch moves shards away. At 95 %, indices become read-only.
        - alert: DiskFull
          expr: |-
            1 - elasticsearch_filesystem_data_available_bytes{es_data_node="true"}
              / elasticsearch_filesystem_data_size_bytes{es_data_node="true"} > 0.9
          for: 5m
          labels: {severity: critical}
          annotations:
            summary: 'The disk is {{ $value | humanizePercentage }} full: {{ $labels.namespace }}/{{ $labels.cluster }}, node {{ $labels.name }}. At 95 %, its indices become read-only.'
            runbook_url: https://github.com/shardwright/shardwright/blob/main/docs/runbooks/DiskFull.md
        # A new node receives many shards at first. So only disks count that are more than half full.
        - alert: DiskFullSoon
          expr: |-
            predict_linear(elasticsearch_filesystem_data_available_bytes{es_data_node="true"}[6h], 24 * 3600) < 0
            and elasticsearch_filesystem_data_available_bytes / elasticsearch_filesystem_data_size_bytes < 0.4
          for: 1h
          labels: {severity: warning}
          annotations:
            summary: 'The disk will be full within a day: {{ $labels.namespace }}/{{ $labels.cluster }}, node {{ $labels.name }}.'
            runbook_url: https://github.com/shardwright/shardwright/blob/main/docs/runbooks/DiskFullSoon.md
        - alert: WritesRejected
          expr: |-
            sum by (namespace, cluster, name) (
              rate(elasticsearch_thread_pool_rejected_count{type=~"write.*"}[5m])
            ) > 0
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: 'Elasticsearch rejects writes: {{ $labels.namespace }}/{{ $labels.cluster }}, node {{ $labels.name }}.'
            runbook_url: https://github.com/shardwright/shardwright/blob/main/docs/runbooks/WritesRejected.md
        - alert: WritesRejected
          expr: |-
            sum by (namespace, cluster, name) (rate(elasticsearch_thread_pool_rejected_count{type=~"write.*"}[5m]))
              / sum by (namespace, cluster, name) (
                rate(elasticsearch_thread_pool_rejected_count{type=~"write.*"}[5m])
                + rate(elasticsearch_thread_pool_completed_count{type=~"write.*"}[5m])
              ) > 0.05
          for: 5m
          labels: {severity: critical}
          annotations:
            summary: 'Elasticsearch rejects {{ $value | humanizePercentage }} of the writes: {{ $labels.namespace }}/{{ $labels.cluster }}, node {{ $labels.name }}.'
            runbook_url: https://github.com/shardwright/shardwright/blob/main/docs/runbooks/WritesRejected.md
        - alert: BreakerTripped
          expr: sum by (namespace, cluster, name, breaker) (increase(elasticsearch_breakers_tripped[5m])) > 0
          labels: {severity: warning}
          annotations:
            summary: 'The circuit breaker {{ $labels.breaker }} has rejected requests: {{ $labels.namespace }}/{{ $labels.cluster }}, node {{ $labels.name }}.'
            runbook_url: https://github.com/shardwright/shardwright/blob/main/docs/runbooks/BreakerTripped.md
    - name: shardwright-operator
      rules:
        # The operator and cert-manager renew when a third of the lifetime is left, so a short one does not alert while that works.
        - alert: CertificateEnds
          expr: >-
            shardwright_certificate_expiration_timestamp_seconds - time() < 30 * 86400
            unless shardwright_certificate_expiration_timestamp_seconds - time() > shardwright_certificate_lifetime_seconds / 10
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: 'The certificate {{ $labels.certificate }} of Elasticsearch cluster {{ $labels.namespace }}/{{ $labels.cluster }} expires in {{ $value | humanizeDuration }}.'
            runbook_url: https://github.com/shardwright/shardwright/blob/main/docs/runbooks/CertificateEnds.md
        - alert: CertificateEnds
          expr: >-
            shardwright_certificate_expiration_timestamp_seconds - time() < 7 * 86400
            unless shardwright_certificate_expiration_timestamp_seconds - time() > shardwright_certificate_lifetime_seconds / 30
          for: 5m
          labels: {severity: critical}
          annotations:
            summary: 'The certificate {{ $labels.certificate }} of Elasticsearch cluster {{ $labels.namespace }}/{{ $labels.cluster }} expires in {{ $value | humanizeDuration }}.'
            runbook_url: https://github.com/shardwright/shardwright/blob/main/docs/runbooks/CertificateEnds.md
        # A trial lasts only 30 days, so it counts only if the spec names a license that should have replaced it.
        - alert: LicenseEnds
          expr: >-
            (shardwright_license_expiration_timestamp_seconds{type!="trial"}
            or shardwright_license_expiration_timestamp_seconds{secret!=""}) - time() < 30 * 86400
          for: 1h
          labels: {severity: warning}
          annotations:
            summary: 'The {{ $labels.type }} license of Elasticsearch cluster {{ $labels.namespace }}/{{ $labels.cluster }} {{ if gt $value 0.0 }}expires in {{ $value | humanizeDuration }}{{ else }}has expired{{ end }}.'
            runbook_url: https://github.com/shardwright/shardwright/blob/main/docs/runbooks/LicenseEnds.md
        - alert: LicenseEnds
          expr: >-
            (shardwright_license_expiration_timestamp_seconds{type!="trial"}
            or shardwright_license_expiration_timestamp_seconds{secret!=""}) - time() < 7 * 86400
          for: 1h
          labels: {severity: critical}
          annotations:
            summary: 'The {{ $labels.type }} license of Elasticsearch cluster {{ $labels.namespace }}/{{ $labels.cluster }} {{ if gt $value 0.0 }}expires in {{ $value | humanizeDuration }}{{ else }}has expired{{ end }}.'
            runbook_url: https://github.com/shardwright/shardwright/blob/main/docs/runbooks/LicenseEnds.md
        # The operator has already tried for 30 seconds.
        - alert: ApiKeysNotEnded
          expr: max by (namespace, cluster) (shardwright_api_keys_overdue) == 1
          labels: {severity: warning}
          annotations:
            summary: 'API keys of deleted or changed ElasticUsers may still be valid in Elasticsearch cluster {{ $labels.namespace }}/{{ $labels.cluster }}.'
            runbook_url: https://github.com/shardwright/shardwright/blob/main/docs/runbooks/ApiKeysNotEnded.md
        - alert: ApiKeysNotEnded
          expr: max by (namespace, cluster) (shardwright_api_keys_overdue) == 1
          for: 15m
          labels: {severity: critical}
          annotations:
            summary: 'API keys of deleted or changed ElasticUsers may have stayed valid for 15 minutes in Elasticsearch cluster {{ $labels.namespace }}/{{ $labels.cluster }}.'
            runbook_url: https://github.com/shardwright/shardwright/blob/main/docs/runbooks/ApiKeysNotEnded.md
        - alert: BackupTooOld
          expr: shardwright_snapshot_schedule_overdue_timestamp_seconds < time()
          for: 1h
          labels: {severity: critical, kind: SnapshotSchedule}
          annotations:
            summary: 'SnapshotSchedule {{ $labels.namespace }}/{{ $labels.name }}: the last successful {{ $labels.what }} is older than twice the time between two runs.'
            runbook_url: https://github.com/shardwright/shardwright/blob/main/docs/runbooks/BackupTooOld.md
        # make crds writes the reasons that are left out: the user has asked for these states.
        - alert: BackupTooOld
          expr: |-
            max by (namespace, name) (
              shardwright_resource_condition{kind="SnapshotRepository", type="Ready", status="False", reason!~"ClusterHibernated|ClusterHandedOver"}
              unless on (kind, namespace, name) shardwright_blocked_standby_resource
            ) == 1
          for: 1h
          labels: {severity: critical, kind: SnapshotRepository}
          annotations:
            summary: 'SnapshotRepository {{ $labels.namespace }}/{{ $labels.name }} is not ready: no snapshots can be taken.'
            runbook_url: https://github.com/shardwright/shardwright/blob/main/docs/runbooks/BackupTooOld.md
        - alert: BackupInDoubt
          expr: max by (namespace, name) (shardwright_snapshot_repository_in_doubt) == 1
          for: 1m
          labels: {severity: critical, kind: SnapshotRepository}
          annotations:
            summary: 'Data could not be read from SnapshotRepository {{ $labels.namespace }}/{{ $labels.name }}: its snapshots are in doubt.'
            runbook_url: https://github.com/shardwright/shardwright/blob/main/docs/runbooks/BackupInDoubt.md
        # A repository is checked every ten minutes, so one or two failed checks do not fire it.
        - alert: RecoveryAtRisk
          expr: max by (namespace, cluster) (shardwright_recovery_point_action_needed) == 1
          for: 30m
          labels: {severity: warning}
          annotations:
            summary: 'If Elasticsearch cluster {{ $labels.namespace }}/{{ $labels.cluster }} were lost now, its data might not come back.'
            runbook_url: https://github.com/shardwright/shardwright/blob/main/docs/runbooks/RecoveryAtRisk.md
        # The minutes are counted, because the condition can pause while the nodes change.
        - alert: StandbyBehind
          expr: |-
            count_over_time(max by (namespace, name) (
              shardwright_resource_condition{kind="ElasticCluster", type="Stalled", status="True", reason=~"RefreshBlocked|BackupOverdue"} == 1
            )[30m:1m]) > 15
            and on (namespace, name) shardwright_resource_condition{kind="ElasticCluster", type="Stalled", status="True", reason=~"RefreshBlocked|BackupOverdue"} == 1
          labels: {severity: warning}
          annotations:
            summary: 'The standby {{ $labels.namespace }}/{{ $labels.name }} gets no new backup or cannot restore it, and `kubectl shardwright why {{ $labels.name }} -n {{ $labels.namespace }}` names the cause.'
            runbook_url: https://github.com/shardwright/shardwright/blob/main/docs/runbooks/StandbyBehind.md
        # A Snapshot, Restore or Migration that has failed stays Stalled, but it has ended. Other reasons still count for it.
        - alert: OperatorStuck
          expr: |-
            max by (kind, namespace, name, reason) (
              shardwright_resource_condition{type="Stalled", status="True", reason!~"DataWouldBeLost|RefreshBlocked|BackupOverdue"}
              unless on (kind, namespace, name, reason) shardwright_resource_condition{type="Succeeded", status="False"}
              unless on (kind, namespace, name) shardwright_blocked_standby_resource
            ) == 1
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: '{{ $labels.kind }} {{ $labels.namespace }}/{{ $labels.name }} needs you: {{ $labels.reason }}.'
            runbook_url: https://github.com/shardwright/shardwright/blob/main/docs/runbooks/OperatorStuck.md
        - alert: OperatorStuck
          expr: |-
            count by (namespace, cluster) (shardwright_node_plan{intent!="Keep", rule!="Paused"})
            unless on (namespace, cluster) shardwright_cluster_progressing == 1
          for: 2h
          labels: {severity: warning, kind: ElasticCluster}
          annotations:
            summary: 'A change of the nodes of Elasticsearch cluster {{ $labels.namespace }}/{{ $labels.cluster }} makes no progress.'
            runbook_url: https://github.com/shardwright/shardwright/blob/main/docs/runbooks/OperatorStuck.md
        # Somebody may have forgotten it.
        - alert: OperatorStuck
          expr: |-
            max by (kind, namespace, name) (
              shardwright_resource_condition{kind="ElasticCluster", type="Reconciling", reason="Paused"}
            ) == 1
          for: 8h
          labels: {severity: warning}
          annotations:
            summary: 'Elasticsearch cluster {{ $labels.namespace }}/{{ $labels.name }} has been paused for 8 hours: no change is made, and no certificate is renewed.'
            runbook_url: https://github.com/shardwright/shardwright/blob/main/docs/runbooks/OperatorStuck.md
        - alert: OperatorStuck
          expr: max by (namespace) (shardwright_namespace_reconciled) == 0
          for: 10m
          labels: {severity: warning, kind: Namespace}
          annotations:
            summary: 'The operator cannot read namespace {{ $labels.namespace }} of its list: nothing is reconciled there.'
            runbook_url: https://github.com/shardwright/shardwright/blob/main/docs/runbooks/OperatorStuck.md
        - alert: OperatorStuck
          expr: absent(shardwright_leader)
          for: 10m
          labels: {severity: warning, kind: Operator}
          annotations:
            summary: 'No operator is the leader: nothing is reconciled.'
            runbook_url: https://github.com/shardwright/shardwright/blob/main/docs/runbooks/OperatorStuck.md
