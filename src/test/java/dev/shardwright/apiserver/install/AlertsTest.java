package dev.shardwright.apiserver.install;

import static java.util.stream.Collectors.toCollection;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.shardwright.apiserver.KubeBinaries;
import dev.shardwright.operator.metrics.Monitoring;
import dev.shardwright.operator.metrics.RecoveryPointMetrics;
import dev.shardwright.times.SuiteShare;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Prometheus evaluates the alerts. Each fault fires only its own alerts. A planned restart fires none. */
class AlertsTest {
    private static final String CLUSTER = "{namespace='prod',cluster='es'}";
    private static final String NODE = "{namespace='prod',cluster='es',name='es-data-0',es_data_node='true'}";
    private static final String PROGRESSING = "shardwright_cluster_progressing" + CLUSTER;
    private static final String RETURNING = "shardwright_cluster_copies_returning" + CLUSTER;
    private static final String FIRING = "count by (alertname, severity) (ALERTS{alertstate='firing'})";

    /** A cluster without problems. A value for each minute: 1x600 is 1 for ten hours. */
    private static final Map<String, String> HEALTHY = Map.ofEntries(
            Map.entry("shardwright_leader{}", "1x600"),
            Map.entry("shardwright_namespace_reconciled{namespace='prod'}", "1x600"),
            Map.entry(PROGRESSING, "0x600"),
            Map.entry(RETURNING, "0x600"),
            Map.entry("shardwright_recovery_point_action_needed" + CLUSTER, "0x600"),
            Map.entry("shardwright_api_keys_overdue" + CLUSTER, "0x600"),
            Map.entry(condition("ElasticCluster", "Ready", "True", "AllNodesReady"), "1x600"),
            Map.entry(condition("ElasticCluster", "Stalled", "False", "NoActionNeeded"), "1x600"),
            Map.entry(condition("SnapshotRepository", "Ready", "True", "Verified"), "1x600"),
            Map.entry(plan("es-data-0", "Keep", "Member", "none"), "1x600"),
            Map.entry(of("elasticsearch_cluster_health_status", CLUSTER, "color='green'"), "1x600"),
            Map.entry(of("elasticsearch_cluster_health_status", CLUSTER, "color='yellow'"), "0x600"),
            Map.entry(of("elasticsearch_cluster_health_status", CLUSTER, "color='red'"), "0x600"),
            Map.entry("elasticsearch_cluster_health_unassigned_shards" + CLUSTER, "0x600"),
            Map.entry("elasticsearch_cluster_health_initializing_shards" + CLUSTER, "0x600"),
            Map.entry("elasticsearch_cluster_health_relocating_shards" + CLUSTER, "0x600"),
            Map.entry("elasticsearch_cluster_health_active_shards" + CLUSTER, "1500x600"),
            Map.entry("elasticsearch_cluster_health_number_of_data_nodes" + CLUSTER, "3x600"),
            Map.entry("elasticsearch_clustersettings_stats_max_shards_per_node" + CLUSTER, "1000x600"),
            Map.entry(of("elasticsearch_jvm_memory_used_bytes", NODE, "area='heap'"), "700x600"),
            Map.entry(of("elasticsearch_jvm_memory_max_bytes", NODE, "area='heap'"), "1000x600"),
            Map.entry(of("elasticsearch_jvm_gc_collection_seconds_sum", NODE, "gc='young'"), "0+2x600"),
            Map.entry("elasticsearch_filesystem_data_available_bytes" + NODE, "500x600"),
            Map.entry("elasticsearch_filesystem_data_size_bytes" + NODE, "1000x600"),
            Map.entry(of("elasticsearch_thread_pool_rejected_count", NODE, "type='write'"), "7x600"),
            Map.entry(of("elasticsearch_thread_pool_completed_count", NODE, "type='write'"), "0+100x600"),
            Map.entry(of("elasticsearch_breakers_tripped", NODE, "breaker='parent'"), "2x600"),
            Map.entry(
                    "shardwright_certificate_expiration_timestamp_seconds{namespace='prod',cluster='es',certificate='http'}",
                    "9999999x600"),
            Map.entry(license("enterprise", "paid"), 31 * 86400 + "x600"),
            Map.entry(license("trial", ""), "86400x600"),
            Map.entry(
                    "shardwright_snapshot_schedule_overdue_timestamp_seconds{namespace='prod',name='nightly',what='drill'}",
                    "999999x600"));

    private static final YAMLMapper YAML = new YAMLMapper();

    @TempDir
    private static Path folder;

    private static Path promtool;
    private final ArrayNode tests = YAML.createArrayNode();
    private final Set<String> fired = new HashSet<>();

    @BeforeAll
    static void findPrometheus() throws IOException {
        promtool = KubeBinaries.folder().resolve("promtool");
        assertThat(promtool).as("the program promtool: run make kube").isExecutable();
        Files.writeString(folder.resolve("alerts.yaml"), YAML.writeValueAsString(Monitoring.alerts()));
    }

    private static String condition(String kind, String type, String status, String reason) {
        return "shardwright_resource_condition{kind='%s',namespace='prod',name='es',type='%s',status='%s',reason='%s'}"
                .formatted(kind, type, status, reason);
    }

    private static String license(String type, String secret) {
        return "shardwright_license_expiration_timestamp_seconds{namespace='prod',cluster='es',type='%s',secret='%s'}"
                .formatted(type, secret);
    }

    private static String plan(String node, String intent, String state, String rule) {
        return "shardwright_node_plan{namespace='prod',cluster='es',name='%s',intent='%s',state='%s',rule='%s'}"
                .formatted(node, intent, state, rule);
    }

    private static String of(String metric, String labels, String label) {
        return metric + labels.replace("}", "," + label + "}");
    }

    /** Expects exactly these alerts after this many minutes. Each alert is a name and a severity. */
    private void fault(int minutes, String alerts, Map<String, String> changes) {
        Map<String, String> series = new TreeMap<>(HEALTHY);
        series.putAll(changes);
        expect(test(alerts, series), minutes, List.of(alerts.split(", ")));
        fired.addAll(List.of(alerts.split(", ")));
    }

    private ObjectNode test(String name, Map<String, String> series) {
        ObjectNode test = tests.addObject().put("name", name).put("interval", "1m");
        series.forEach((labels, values) ->
                test.withArray("input_series").addObject().put("series", labels).put("values", values));
        return test;
    }

    private static void expect(ObjectNode test, int minutes, List<String> alerts) {
        ObjectNode query = test.withArray("promql_expr_test")
                .addObject()
                .put("expr", FIRING)
                .put("eval_time", minutes + "m");
        ArrayNode samples = query.putArray("exp_samples");
        alerts.forEach(alert -> samples.addObject()
                .put("labels", "{alertname='%s',severity='%s'}".formatted((Object[]) alert.split(" ")))
                .put("value", 1));
    }

    private void run() throws IOException, InterruptedException {
        ObjectNode file = YAML.createObjectNode();
        file.putArray("rule_files").add("alerts.yaml");
        file.put("evaluation_interval", "1m");
        file.set("tests", tests);
        Path tested = folder.resolve("tests.yaml");
        Files.writeString(tested, YAML.writeValueAsString(file));
        Process process = new ProcessBuilder(promtool.toString(), "test", "rules", tested.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    @Test
    void eachFiresOnItsFaultAndNoOther() throws IOException, InterruptedException {
        fault(
                3,
                "ClusterRed critical",
                Map.of(of("elasticsearch_cluster_health_status", CLUSTER, "color='red'"), "1x9"));
        fault(
                31,
                "ClusterYellow warning",
                Map.of(of("elasticsearch_cluster_health_status", CLUSTER, "color='yellow'"), "1x60"));
        fault(
                5,
                "ClusterUnreachable critical",
                Map.of(
                        condition("ElasticCluster", "Ready", "True", "AllNodesReady"), "stale",
                        condition("ElasticCluster", "Ready", "Unknown", "TimedOut"), "1x2 stale",
                        condition("ElasticCluster", "Ready", "Unknown", "NoMaster"), "_x2 1x9"));
        fault(
                11,
                "NodesMissing warning",
                Map.of(
                        plan("es-data-1", "Keep", "Starting", "none"), "1x5 stale",
                        plan("es-data-1", "Keep", "Failing", "none"), "_x5 1x20"));
        fault(1, "ApiKeysNotEnded warning", Map.of("shardwright_api_keys_overdue" + CLUSTER, "0 1x9"));
        fault(
                16,
                "ApiKeysNotEnded critical, ApiKeysNotEnded warning",
                Map.of("shardwright_api_keys_overdue" + CLUSTER, "1x30"));
        fault(31, "ShardsStuck warning", Map.of("elasticsearch_cluster_health_unassigned_shards" + CLUSTER, "2x60"));
        fault(61, "ShardLimitNear warning", Map.of("elasticsearch_cluster_health_active_shards" + CLUSTER, "2800x90"));
        fault(16, "HeapHigh warning", Map.of(of("elasticsearch_jvm_memory_used_bytes", NODE, "area='heap'"), "930x60"));
        fault(
                15,
                "GarbageCollectionHigh warning",
                Map.of(of("elasticsearch_jvm_gc_collection_seconds_sum", NODE, "gc='young'"), "0+25x60"));
        fault(6, "DiskFull warning", Map.of("elasticsearch_filesystem_data_available_bytes" + NODE, "130x60"));
        fault(
                6,
                "DiskFull critical, DiskFull warning",
                Map.of("elasticsearch_filesystem_data_available_bytes" + NODE, "80x60"));
        fault(62, "DiskFullSoon warning", Map.of("elasticsearch_filesystem_data_available_bytes" + NODE, "390-0.5x90"));
        fault(
                12,
                "WritesRejected warning",
                Map.of(of("elasticsearch_thread_pool_rejected_count", NODE, "type='write'"), "0+1x60"));
        fault(
                12,
                "WritesRejected critical, WritesRejected warning",
                Map.of(of("elasticsearch_thread_pool_rejected_count", NODE, "type='write'"), "0+20x60"));
        fault(
                11,
                "BreakerTripped warning",
                Map.of(of("elasticsearch_breakers_tripped", NODE, "breaker='parent'"), "2x9 3x20"));
        for (int days : List.of(20, 5)) {
            fault(
                    61,
                    days > 7 ? "CertificateEnds warning" : "CertificateEnds critical, CertificateEnds warning",
                    Map.of(
                            "shardwright_certificate_expiration_timestamp_seconds"
                                    + "{namespace='prod',cluster='es',certificate='http'}",
                            days * 86400 + "x90"));
        }
        fault(61, "LicenseEnds warning", Map.of(license("platinum", ""), 20 * 86400 + "x90"));
        fault(61, "LicenseEnds warning", Map.of(license("trial", "refused"), 20 * 86400 + "x90"));
        for (int days : List.of(5, 0)) {
            fault(
                    61,
                    "LicenseEnds critical, LicenseEnds warning",
                    Map.of(license("gold", "paid"), days * 86400 + "x90"));
        }
        fault(
                75,
                "BackupTooOld critical",
                Map.of(
                        "shardwright_snapshot_schedule_overdue_timestamp_seconds"
                                + "{namespace='prod',name='nightly',what='drill'}",
                        "600x90"));
        fault(
                61,
                "BackupTooOld critical",
                Map.of(
                        condition("SnapshotRepository", "Ready", "True", "Verified"), "stale",
                        condition("SnapshotRepository", "Ready", "False", "WrongKey"), "1x90"));
        fault(
                2,
                "BackupInDoubt critical",
                Map.of("shardwright_snapshot_repository_in_doubt{namespace='prod',name='backups'}", "1x60"));
        fault(31, "RecoveryAtRisk warning", Map.of("shardwright_recovery_point_action_needed" + CLUSTER, "1x60"));
        fault(11, "OperatorStuck warning", Map.of(condition("Kibana", "Stalled", "True", "SecretMissing"), "1x60"));
        fault(
                125,
                "OperatorStuck warning",
                Map.of(plan("es-data-1", "Restart", "Member", "ClusterNotHealthy"), "1x200"));
        fault(11, "OperatorStuck warning", Map.of("shardwright_namespace_reconciled{namespace='logs'}", "0x60"));
        fault(11, "OperatorStuck warning", Map.of("shardwright_leader{}", "stale"));
        fault(
                481,
                "OperatorStuck warning",
                Map.of(condition("ElasticCluster", "Reconciling", "False", "Paused"), "1x600"));
        fault(
                31,
                "StandbyBehind warning",
                Map.of(condition("ElasticCluster", "Stalled", "True", "RefreshBlocked"), "1x60"));
        fault(
                31,
                "StandbyBehind warning",
                Map.of(condition("ElasticCluster", "Stalled", "True", "BackupOverdue"), "1x60"));
        fault(
                12,
                "DataWouldBeLost critical",
                Map.of(condition("ElasticCluster", "Stalled", "True", "DataWouldBeLost"), "1x60"));
        run();
        assertThat(fired)
                .as("faults for all alerts")
                .containsExactlyInAnyOrderElementsOf(Monitoring.rules().stream()
                        .map(rule -> rule.path("alert").asText() + " "
                                + rule.path("labels").path("severity").asText())
                        .collect(toCollection(TreeSet::new)));
    }

    @Test
    void endOfACertificateFollowsItsLifetime() throws IOException, InterruptedException {
        for (int[] days : new int[][] {{30, 29}, {30, 5}, {90, 14}, {3650, 31}}) {
            Map<String, String> series = new TreeMap<>(HEALTHY);
            series.putAll(certificate(days[0] * 24, days[1] * 24));
            expect(test("has time", series), 61, List.of());
        }
        fault(10, "CertificateEnds warning", certificate(30 * 24, 48));
        fault(10, "CertificateEnds warning", certificate(365 * 24, 29 * 24));
        fault(10, "CertificateEnds warning", certificate(24, 2));
        fault(10, "CertificateEnds critical, CertificateEnds warning", certificate(30 * 24, 20));
        run();
    }

    private static Map<String, String> certificate(int hoursInAll, int hoursLeft) {
        String labels = "{namespace='prod',cluster='es',certificate='http'}";
        return Map.of(
                "shardwright_certificate_lifetime_seconds" + labels, hoursInAll * 3600 + "x90",
                "shardwright_certificate_expiration_timestamp_seconds" + labels, hoursLeft * 3600 + "x90");
    }

    @Test
    void unreadableBucketOfAStandbyFiresOneAlert() throws IOException, InterruptedException {
        Map<String, String> unreadable = new TreeMap<>(Map.of(
                condition("SnapshotRepository", "Ready", "False", "VerificationFailed"), "1x90",
                condition("SnapshotRepository", "Stalled", "True", "VerificationFailed"), "1x90",
                condition("ElasticCluster", "Stalled", "True", "RefreshBlocked"), "1x90"));
        String followed = "shardwright_blocked_standby_resource{kind='SnapshotRepository',namespace='prod',name='%s'}";

        unreadable.put(followed.formatted("other"), "1x90");
        fault(70, "BackupTooOld critical, OperatorStuck warning, StandbyBehind warning", unreadable);
        unreadable.put(followed.formatted("es"), "1x90");
        fault(70, "StandbyBehind warning", unreadable);
        run();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void contentAndUsersFireWhenTheyAreStalled() throws IOException, InterruptedException {
        for (String kind : List.of("ClusterContent", "ElasticUser")) {
            Map<String, String> stalled = Map.of(
                    condition(kind, "Ready", "False", "NameTaken"), "1x90",
                    condition(kind, "Stalled", "True", "NameTaken"), "1x90");
            fault(11, "OperatorStuck warning", stalled);
            fault(70, "OperatorStuck warning", stalled);
        }
        run();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void theAlertAboutKeysEndsWithThem() throws IOException, InterruptedException {
        Map<String, String> ended = new TreeMap<>(HEALTHY);
        ended.put("shardwright_api_keys_overdue" + CLUSTER, "1x20 0x9");
        expect(test("ended", ended), 21, List.of());
        run();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void twoFailedChecksOfTheRecoveryPointFireNoAlert() throws IOException, InterruptedException {
        Map<String, String> brief = new TreeMap<>(HEALTHY);
        brief.put("shardwright_recovery_point_action_needed" + CLUSTER, "1x22 0x20");
        ObjectNode test = test("brief", brief);
        expect(test, 22, List.of());
        expect(test, 35, List.of());
        run();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void recoveryIsAtRiskOnlyIfTheNextRunDoesNotEndIt() throws IOException, InterruptedException {
        expectOfPoint("outcome: StartsEmpty, action: take a Snapshot, untilNextRun: true", List.of());
        expectOfPoint("outcome: Stops, snapshot: a, untilNextRun: true", List.of());
        expectOfPoint("outcome: Restores, snapshot: a, fuller: b", List.of());
        expectOfPoint("outcome: StartsEmpty, action: take a Snapshot", List.of("RecoveryAtRisk warning"));
        expectOfPoint("outcome: Restores, snapshot: a, action: is overdue", List.of("RecoveryAtRisk warning"));
        run();
    }

    private void expectOfPoint(String point, List<String> alerts) {
        Map<String, String> series = new TreeMap<>(HEALTHY);
        RecoveryPointMetrics.of(point).forEach((name, value) -> series.put(name.replace('"', '\''), value + "x60"));
        expect(test(point, series), 31, alerts);
    }

    @Tag(SuiteShare.FULL)
    @Test
    void resourcesOfAHibernatedClusterFireNoAlert() throws IOException, InterruptedException {
        Map<String, String> hibernated = new TreeMap<>(HEALTHY);
        for (String kind : List.of("SnapshotRepository", "SnapshotSchedule", "ElasticUser", "Kibana")) {
            hibernated.put(condition(kind, "Ready", "False", "ClusterHibernated"), "1x600");
        }
        expect(test("hibernated", hibernated), 130, List.of());
        run();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aFailedOneTimeResourceIsNotStuck() throws IOException, InterruptedException {
        Map<String, String> failed = new TreeMap<>(HEALTHY);
        for (String kind : List.of("Snapshot", "Restore", "Migration")) {
            failed.put(condition(kind, "Succeeded", "False", "IndexMissing"), "1x600");
            failed.put(condition(kind, "Stalled", "True", "IndexMissing"), "1x600");
        }
        expect(test("failed", failed), 60, List.of());
        // These have not ended: one still runs, and the API server refuses a request for the deletion of the other.
        for (String[] result : List.of(new String[] {"Unknown", "Rejected"}, new String[] {"False", "CountMismatch"})) {
            fault(
                    11,
                    "OperatorStuck warning",
                    Map.of(
                            condition("Restore", "Succeeded", result[0], result[1]), "1x60",
                            condition("Restore", "Stalled", "True", "Rejected"), "1x60"));
        }
        run();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void noneFiresWhileARestartWaitsForMachineLearning() throws IOException, InterruptedException {
        Map<String, String> series = new TreeMap<>(HEALTHY);
        series.put(plan("es-data-0", "Restart", "Joining", "ShutdownInProgress"), "1x10 stale");
        series.put(plan("es-data-0", "Keep", "Starting", "none"), "_x11 1x2 stale");
        series.put(PROGRESSING, "1x13 0x9");
        ObjectNode test = test("long shutdown", series);
        for (int minute = 0; minute <= 15; minute++) {
            expect(test, minute, List.of());
        }
        run();
    }

    /** With one upgraded node, the replicas of its new primary shards have no place. So the cluster is yellow. */
    @Tag(SuiteShare.FULL)
    @Test
    void longWaitsFireOnlyAfterTheirProgressHasEnded() throws IOException, InterruptedException {
        for (String rule : List.of("MinReadyNotReached", "SnapshotNotTaken", "SnapshotRunning", "ClusterNotHealthy")) {
            Map<String, String> series = new TreeMap<>(HEALTHY);
            series.put(plan("es-data-0", "Restart", "Member", rule), "1x400");
            series.put(of("elasticsearch_cluster_health_status", CLUSTER, "color='yellow'"), "1x400");
            series.put("elasticsearch_cluster_health_unassigned_shards" + CLUSTER, "1x400");
            series.put(PROGRESSING, "1x200 0x200");
            series.put(RETURNING, "1x200 0x200");
            ObjectNode test = test(rule, series);
            expect(test, 200, List.of());
            expect(test, 232, List.of("ClusterYellow warning", "ShardsStuck warning"));
            expect(test, 322, List.of("ClusterYellow warning", "ShardsStuck warning", "OperatorStuck warning"));
        }
        run();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void nodeThatStartsIsMissingOnlyAfterItsProgressHasEnded() throws IOException, InterruptedException {
        Map<String, String> series = new TreeMap<>(HEALTHY);
        series.put(plan("es-data-1", "Keep", "Joining", "none"), "1x60");
        series.put(PROGRESSING, "1x30 0x30");
        ObjectNode test = test("slow start", series);
        expect(test, 30, List.of());
        expect(test, 33, List.of("NodesMissing warning"));

        series.put(plan("es-data-1", "Keep", "Joining", "none"), "1x15 stale");
        series.put(PROGRESSING, "1x11 0 1x2 0x30");
        ObjectNode ended = test("start during which the operator restarts", series);
        for (int minute = 0; minute <= 30; minute++) {
            expect(ended, minute, List.of());
        }
        run();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void changeThatProgressesHidesNoOtherReplica() throws IOException, InterruptedException {
        Map<String, String> series = lackingAReplica();
        series.put(plan("es-data-0", "Restart", "Member", "SnapshotNotTaken"), "1x200");
        series.put(PROGRESSING, "1x200");
        fault(31, "ClusterYellow warning, ShardsStuck warning", series);
        series.put("elasticsearch_cluster_health_relocating_shards" + CLUSTER, "2x200");
        fault(31, "ClusterYellow warning", series);
        run();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void shortRecoveriesHideNoOtherReplica() throws IOException, InterruptedException {
        for (String cycle : List.of("0x27 1 ", "0x8 1 ", "0x19 1x9 ")) {
            Map<String, String> series = lackingAReplica();
            for (String metric :
                    List.of(PROGRESSING, RETURNING, "elasticsearch_cluster_health_initializing_shards" + CLUSTER)) {
                series.put(metric, cycle.repeat(12).strip());
            }
            fault(45, "ClusterYellow warning, ShardsStuck warning", series);
            fault(87, "ClusterYellow warning, ShardsStuck warning", series);
        }
        run();
    }

    private static Map<String, String> lackingAReplica() {
        Map<String, String> series = new TreeMap<>();
        series.put(of("elasticsearch_cluster_health_status", CLUSTER, "color='yellow'"), "1x200");
        series.put("elasticsearch_cluster_health_unassigned_shards" + CLUSTER, "1x200");
        return series;
    }

    /**
     * Restarts twenty nodes one after the other, one every four minutes. This is the worst case: Prometheus never
     * scrapes at a time when all shards are assigned.
     */
    @Test
    void noneFiresDuringAPlannedRestart() throws IOException, InterruptedException {
        int nodes = 20;
        int end = 4 * nodes + 1;
        Map<String, String> series = new TreeMap<>(HEALTHY);
        series.put(of("elasticsearch_cluster_health_status", CLUSTER, "color='green'"), "0x" + end + " 1x60");
        series.put(of("elasticsearch_cluster_health_status", CLUSTER, "color='yellow'"), "1x" + end + " 0x60");
        series.put("elasticsearch_cluster_health_unassigned_shards" + CLUSTER, "40x" + end + " 0x60");
        for (int i = 0; i < nodes; i++) {
            String node = "es-data-" + i;
            int start = 4 * i + 1;
            series.put(plan(node, "Restart", "Member", "ClusterNotHealthy"), "1x" + start + " stale");
            series.put(plan(node, "Restart", "Leaving", "none"), "_x" + start + " 1 stale");
            series.put(plan(node, "Keep", "Joining", "none"), "_x" + (start + 1) + " 1 1 stale");
            series.put(plan(node, "Keep", "Member", "none"), "_x" + (start + 3) + " 1x200");
            restartedProcess(series, node, start);
        }
        series.put(PROGRESSING, "1x" + end + " 0x60");
        series.put(RETURNING, "1x" + end + " 0x60");
        ObjectNode test = test("planned restart", series);
        for (int minute = 0; minute <= end + 50; minute++) {
            expect(test, minute, List.of());
        }
        run();
    }

    /** The pod gets another address, and the new process counts from zero. */
    private static void restartedProcess(Map<String, String> series, String node, int start) {
        String labels = "{namespace='prod',cluster='es',name='%s',es_data_node='true',host='%s'}";
        for (String host : List.of("10.0.0.1", "10.0.0.2")) {
            boolean isNew = host.endsWith("2");
            String of = labels.formatted(node, host);
            String when = isNew ? "_x" + (start + 3) + " " : "";
            String until = isNew ? "x200" : "x" + start + " stale";
            series.put(of("elasticsearch_breakers_tripped", of, "breaker='parent'"), when + (isNew ? 0 : 9) + until);
            series.put(
                    of("elasticsearch_thread_pool_rejected_count", of, "type='write'"),
                    when + (isNew ? 0 : 80) + until);
            series.put("elasticsearch_filesystem_data_available_bytes" + of, when + (isNew ? 350 : 360) + until);
            series.put("elasticsearch_filesystem_data_size_bytes" + of, when + "1000" + until);
            series.put(of("elasticsearch_jvm_gc_collection_seconds_sum", of, "gc='old'"), when + "0+2" + until);
        }
    }
}
