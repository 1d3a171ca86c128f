package dev.shardwright.operator.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** What Prometheus receives. */
class MetricsEndpointTest {
    private static ServedMetrics server;
    private static String text;

    @BeforeAll
    static void scrape() throws IOException, InterruptedException {
        server = new ServedMetrics();
        text = server.text();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void statusIsReadAsNumbers() {
        assertThat(text.lines())
                .contains(
                        "shardwright_leader{} 1",
                        "shardwright_resource_condition{kind=\"ElasticCluster\",namespace=\"prod\",name=\"search\","
                                + "type=\"Ready\",status=\"True\",reason=\"AllNodesReady\"} 1",
                        "shardwright_node_plan{namespace=\"prod\",cluster=\"search\",name=\"search-hot-0\",intent=\"Keep\","
                                + "state=\"Member\",rule=\"none\"} 1",
                        "shardwright_node_plan{namespace=\"prod\",cluster=\"search\",name=\"search-hot-1\","
                                + "intent=\"Restart\",state=\"Member\",rule=\"ClusterNotHealthy\"} 1",
                        "shardwright_autoscaling_replicas{namespace=\"prod\",cluster=\"search\",name=\"search\","
                                + "pool=\"hot\",reason=\"Steady\"} 2",
                        "shardwright_certificate_expiration_timestamp_seconds{namespace=\"prod\",cluster=\"search\","
                                + "name=\"search\",certificate=\"http\"} 1809172800",
                        "shardwright_certificate_lifetime_seconds{namespace=\"prod\",cluster=\"search\","
                                + "name=\"search\",certificate=\"http\"} 86400",
                        "shardwright_license_expiration_timestamp_seconds{namespace=\"prod\",cluster=\"search\","
                                + "type=\"trial\",secret=\"\"} 1809172800",
                        "shardwright_plan_nodes{namespace=\"prod\",name=\"search\",intent=\"Keep\",rule=\"none\"} 1",
                        "shardwright_snapshot_repository_ready{namespace=\"prod\",name=\"without-status\"} 0",
                        "elasticsearch_clusterinfo_version_info{namespace=\"prod\",cluster=\"search\","
                                + "cluster_uuid=\"pV0f5hJzQ1mXk3bA9tWcUg\",version=\"9.5.3\"} 1");
    }

    @Test
    void onlyABlockedStandbyNamesItsRepositoryAndItsRefresh() {
        String metric = "shardwright_blocked_standby_resource{namespace=\"second\",";

        assertThat(text.lines().filter(line -> line.startsWith("shardwright_blocked_standby")))
                .containsExactlyInAnyOrder(
                        metric + "kind=\"SnapshotRepository\",name=\"backups\"} 1",
                        metric + "kind=\"Restore\",name=\"standby-recovery-refresh7\"} 1");
    }

    @Test
    void recoveryPointHasNoNamesOfSnapshotsOrIndices() {
        String cluster = "{namespace=\"prod\",cluster=\"search\"";
        assertThat(text.lines().filter(line -> line.startsWith("shardwright_recovery_point_")))
                .containsExactly(
                        "shardwright_recovery_point_outcome" + cluster + ",outcome=\"Restores\"} 1",
                        "shardwright_recovery_point_timestamp_seconds" + cluster + "} 1809172800",
                        "shardwright_recovery_point_missing" + cluster + "} 23",
                        "shardwright_recovery_point_action_needed" + cluster + "} 1");
    }

    @Test
    void eachClusterSaysWhetherItMakesProgress() {
        assertThat(text.lines().filter(line -> line.startsWith("shardwright_cluster_progressing")))
                .containsExactly(
                        "shardwright_cluster_progressing{namespace=\"test\",cluster=\"edited\"} 0",
                        "shardwright_cluster_progressing{namespace=\"second\",cluster=\"standby\"} 0",
                        "shardwright_cluster_progressing{namespace=\"prod\",cluster=\"search\"} 1");
    }

    @Test
    void eachClusterSaysWhetherItsCopiesReturn() {
        assertThat(text.lines().filter(line -> line.startsWith("shardwright_cluster_copies_returning")))
                .containsExactly(
                        "shardwright_cluster_copies_returning{namespace=\"test\",cluster=\"edited\"} 1",
                        "shardwright_cluster_copies_returning{namespace=\"second\",cluster=\"standby\"} 0",
                        "shardwright_cluster_copies_returning{namespace=\"prod\",cluster=\"search\"} 0");
    }

    @Test
    void keysThatHaveNotEndedAreReportedForClustersThatExist() {
        assertThat(text.lines().filter(line -> line.startsWith("shardwright_api_keys_overdue")))
                .containsExactly("shardwright_api_keys_overdue{namespace=\"prod\",cluster=\"search\"} 1");
    }

    @Test
    void invalidStatusDoesNotAffectOtherResources() {
        assertThat(text.lines().filter(line -> line.startsWith("shardwright_") && line.contains("edited")))
                .allMatch(line -> line.matches("shardwright_cluster_(progressing|copies_returning).*"));
        assertThat(text).contains("name=\"search-hot-0\",intent=\"Keep\"");
    }

    @Test
    void scheduleExportsWhenItsSnapshotsAreOverdue() {
        String labels = "{namespace=\"prod\",name=\"nightly\"} ";
        assertThat(text.lines())
                .contains(
                        "shardwright_snapshot_schedule_kept" + labels + 3,
                        "shardwright_snapshot_schedule_last_success_timestamp_seconds" + labels + 1795312860,
                        "shardwright_snapshot_schedule_last_failure_timestamp_seconds" + labels + 1795226400,
                        "shardwright_snapshot_schedule_proven_recovery_timestamp_seconds" + labels + 1794719340,
                        "shardwright_snapshot_schedule_proven_recovery_duration_seconds" + labels + 540,
                        "shardwright_snapshot_schedule_last_proof_timestamp_seconds" + labels + 1794719340)
                .contains(
                        "shardwright_snapshot_schedule_overdue_timestamp_seconds{namespace=\"prod\",name=\"nightly\","
                                + "what=\"snapshot\"} " + (1795312860 + 2 * 24 * 3600),
                        "shardwright_snapshot_schedule_overdue_timestamp_seconds{namespace=\"prod\",name=\"nightly\","
                                + "what=\"drill\"} " + (1794719340 + 2 * 7 * 24 * 3600));
    }

    /** A cluster can have 500 users, and a ClusterContent 500 objects. */
    @Test
    void contentAndUsersHaveNoSeriesForEachObjectOrRole() {
        assertThat(text.lines().filter(line -> line.contains("name=\"base\"")))
                .containsExactly(
                        "shardwright_cluster_content_declared_objects{namespace=\"prod\",name=\"base\"} 12",
                        "shardwright_cluster_content_applied_objects{namespace=\"prod\",name=\"base\"} 11");
        assertThat(text.lines().filter(line -> line.contains("name=\"shop\"")))
                .hasSize(5)
                .contains(
                        "shardwright_elastic_user_issued_timestamp_seconds{namespace=\"prod\",name=\"shop\"} 1795312860",
                        "shardwright_elastic_user_next_rotation_timestamp_seconds{namespace=\"prod\",name=\"shop\"} 1809172800");
        assertThat(text).doesNotContain("shop-writer");
    }

    @Test
    void clustersHaveTheNamesAndLabelsOfElasticsearchExporter() {
        String cluster = "{namespace=\"prod\",cluster=\"search\"";
        String node =
                cluster + ",host=\"10.0.0.7\",name=\"search-hot-0\",es_master_node=\"false\",es_data_node=\"true\","
                        + "es_ingest_node=\"true\",es_client_node=\"true\"";
        assertThat(text.lines())
                .contains(
                        "elasticsearch_cluster_health_status" + cluster + ",color=\"green\"} 0",
                        "elasticsearch_cluster_health_status" + cluster + ",color=\"yellow\"} 1",
                        "elasticsearch_cluster_health_timed_out" + cluster + "} 0",
                        "elasticsearch_clustersettings_stats_max_shards_per_node" + cluster + "} 1200",
                        "elasticsearch_os_load1" + node + "} 0.52",
                        "elasticsearch_process_cpu_seconds_total" + node + "} 90.5",
                        "elasticsearch_jvm_memory_used_bytes" + node + ",area=\"non-heap\"} 80",
                        "elasticsearch_jvm_gc_collection_seconds_sum" + node + ",gc=\"young\"} 0.25",
                        "elasticsearch_breakers_tripped" + node + ",breaker=\"parent\"} 1",
                        "elasticsearch_thread_pool_rejected_count" + node + ",type=\"write\"} 3",
                        "elasticsearch_filesystem_data_available_bytes" + node
                                + ",path=\"/usr/share/elasticsearch/data\"} 250");
        assertThat(text)
                .as("frozen nodes fill their disks on purpose")
                .contains("name=\"search-frozen-0\",es_master_node=\"false\",es_data_node=\"false\"");
    }

    /** Unknown thread pools, such as one pool per index, must not create series. */
    @Test
    void numberOfSeriesIsLimited() {
        assertThat(text).doesNotContain("ml_utility");
        assertThat(text.lines()
                        .filter(line -> line.contains("cluster=\"search\",host=\"10.0.0.7\",name=\"search-hot-0\"")))
                .hasSizeBetween(100, ElasticsearchColumns.NODE.size());
    }

    @Test
    void samplesOfAMetricFollowEachOther() {
        List<String> names = text.lines()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.substring(0, line.indexOf('{')))
                .toList();
        long changes = IntStream.range(1, names.size())
                .filter(i -> !names.get(i).equals(names.get(i - 1)))
                .count();
        assertThat(changes + 1).isEqualTo(Set.copyOf(names).size());
        assertThat(text.lines().filter(line -> line.startsWith("# TYPE")).distinct())
                .hasSameSizeAs(text.lines()
                        .filter(line -> line.startsWith("# TYPE"))
                        .map(line -> line.replaceFirst(" \\w+$", ""))
                        .collect(Collectors.toSet()));
    }

    /** The metrics that the dashboard of elasticsearch_exporter and other popular dashboards query. */
    @Test
    void knownDashboardsFindTheirMetrics() {
        String used = """
                cluster_health_status cluster_health_number_of_nodes cluster_health_number_of_data_nodes
                cluster_health_number_of_pending_tasks cluster_health_active_shards cluster_health_active_primary_shards
                cluster_health_initializing_shards cluster_health_relocating_shards cluster_health_unassigned_shards
                cluster_health_delayed_unassigned_shards indices_docs indices_docs_deleted indices_store_size_bytes
                indices_indexing_index_total indices_indexing_index_time_seconds_total indices_indexing_delete_total
                indices_search_fetch_total indices_search_query_total indices_search_query_time_seconds indices_get_total
                indices_merges_total indices_merges_total_time_seconds_total indices_refresh_total
                indices_refresh_time_seconds_total indices_flush_total indices_flush_time_seconds
                indices_translog_operations indices_translog_size_in_bytes indices_segments_count
                indices_fielddata_memory_size_bytes indices_fielddata_evictions indices_query_cache_memory_size_bytes
                indices_query_cache_evictions thread_pool_queue_count thread_pool_active_count thread_pool_rejected_count
                thread_pool_completed_count jvm_memory_used_bytes jvm_memory_max_bytes jvm_memory_committed_bytes
                jvm_memory_pool_peak_used_bytes jvm_gc_collection_seconds_sum jvm_gc_collection_seconds_count
                transport_rx_packets_total transport_tx_packets_total transport_rx_size_bytes_total
                transport_tx_size_bytes_total breakers_tripped breakers_estimated_size_bytes breakers_limit_size_bytes
                filesystem_data_available_bytes filesystem_data_size_bytes process_cpu_percent process_open_files_count
                process_max_files_descriptors os_load1 os_load5 os_load15
                """;
        assertThat(Arrays.stream(used.strip().split("\\s+")).map(name -> "\nelasticsearch_" + name + "{"))
                .allSatisfy(name -> assertThat(text).contains(name));
    }
}
