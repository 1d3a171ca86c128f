package dev.shardwright.apiserver.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpec.VolumeRetention;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.api.snapshot.SnapshotScheduleSpec;
import dev.shardwright.api.snapshot.SnapshotScheduleStatus;
import dev.shardwright.apiserver.AuditLog.Call;
import dev.shardwright.apiserver.Controllers;
import dev.shardwright.apiserver.FakeSearch;
import dev.shardwright.apiserver.operator.OperatorTest;
import dev.shardwright.base.elasticsearch.cluster.ShardRecovery;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.snapshot.TestCopies;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.ResourceQuotaBuilder;
import io.fabric8.kubernetes.api.model.ResourceQuotaStatus;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A schedule that runs once a night, with a real API server and a clock that the tests set. Night 0 is the first
 * scheduled time after the test starts.
 */
@Controllers({SnapshotRepository.class, Snapshot.class, Restore.class, SnapshotSchedule.class, ElasticCluster.class})
class ScheduleApiServerTest extends OperatorTest {
    /** At least two hours after the test starts, so the schedule does not run until the test sets the clock. */
    private final LocalDateTime first =
            LocalDateTime.now(ZoneOffset.UTC).plusHours(3).truncatedTo(ChronoUnit.HOURS);

    private final LocalDateTime drill = first.plusHours(3);
    private static final DateTimeFormatter IN_NAMES = DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss");
    private final String nightly = """
            schedule: 0 %d * * *
            template: {spec: {repositoryRef: {name: backups}}}
            """.formatted(first.getHour());
    private static final String SNAPSHOTS = "count/snapshots.shardwright.dev";

    private FakeSearch search;
    private int touches;

    @BeforeEach
    void repository() throws Exception {
        search = new FakeSearch();
        apply("SnapshotRepository", "backups", """
                external: {url: "%s"}
                fs: {location: /snap}
                """.formatted(search.url()));
        becomes(SnapshotRepository.class, "backups", "Ready", "True Verified");
    }

    @AfterEach
    void closeSearch() {
        stop();
        search.close();
    }

    @Test
    void runStartsAtTheScheduledTime() {
        clock.stop(night(0).minusSeconds(3));
        schedule("");
        becomes("Ready", "True Scheduled");
        assertThat(status().nextRun()).isEqualTo(night(0).toString());
        catchUp();
        assertThat(runs()).isEmpty();

        clock.stop(night(0)); // only the clock changes; no event triggers a reconcile
        patiently().until(() -> runs().equals(List.of(run(0))));
        clock.set(night(0));
        becomes("Protected", "True LastRunSucceeded");
        Snapshot snapshot = get(Snapshot.class, run(0));
        assertThat(snapshot.getMetadata().getLabels()).containsEntry("shardwright.dev/schedule", "nightly");
        assertThat(snapshot.getMetadata().getOwnerReferences()).isEmpty();
        assertThat(status().kept()).isEqualTo(1);
        assertThat(status().lastScheduled()).isEqualTo(night(0).toString());
    }

    @Tag(SuiteShare.FULL)
    @Test
    void onlyTheLatestMissedRunIsStarted() {
        schedule("");
        becomes("Ready", "True Scheduled");
        stop();
        clock.set(night(2).plusSeconds(3600));
        startOperator();

        patiently().until(() -> runs().equals(List.of(run(2))));
        becomes("Protected", "True LastRunSucceeded");
        assertThat(status().lastMissed().name()).isEqualTo(run(1));
        assertThat(runs()).containsExactly(run(2));
    }

    @Test
    void retentionDeletesTheOldestAndNeverTheNewestGoodOne() {
        schedule("retention: {maxAge: 24h, minCount: 0, maxCount: 2}");
        for (int night = 0; night < 3; night++) {
            runNight(night);
        }
        // The first snapshot is deleted because of its age. The newest successful one is kept at any age.
        patiently().until(() -> !runs().contains(run(0)));
        search.fail();
        for (int night = 3; night < 7; night++) {
            runNight(night);
        }

        patiently().until(() -> runs().equals(List.of(run(2), run(4), run(5), run(6))));
        becomes("Protected", "False LastRunFailed");
        assertThat(status().lastSuccess().name()).isEqualTo(run(2));
        assertThat(status().lastFailure().name()).isEqualTo(run(6));
        assertThat(status().kept()).isEqualTo(1);
    }

    @Tag(SuiteShare.FULL)
    @Test
    void suspendedScheduleStartsNoRun() {
        schedule("suspend: true");
        becomes("Ready", "True Suspended");
        assertThat(status().nextRun()).isNull();
        clock.set(night(0).plusSeconds(5));
        triggerReconcile();
        assertThat(runs()).isEmpty();

        edit(s -> s.setSpec(spec("suspend: false")));
        patiently().until(() -> runs().equals(List.of(run(0))));
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "schedule: '0 25 * * *' | spec.schedule",
                "timeZone: Mars/Olympus | Mars/Olympus",
            })
    void invalidScheduleIsReportedAndChangesNothing(String fields, String message) {
        schedule(fields);
        Condition ready = becomes("Ready", "False InvalidSchedule");
        assertThat(ready.getMessage()).contains(message);
        becomes("Protected", "False InvalidSchedule");
        clock.set(night(3));
        triggerReconcile();
        assertThat(runs()).isEmpty();
    }

    @Test
    void snapshotsOutliveTheirSchedule() {
        schedule("");
        runNight(0);
        client.resource(get(SnapshotSchedule.class, "nightly")).delete();
        patiently().until(() -> get(SnapshotSchedule.class, "nightly") == null);

        assertThat(get(Snapshot.class, run(0)).getMetadata().getDeletionTimestamp())
                .isNull();
        assertThat(search.snapshots()).singleElement().asString().startsWith(run(0));
        schedule("");
        patiently().until(() -> Integer.valueOf(1).equals(status().kept()));
    }

    @Test
    void twoOperatorsCreateOneSnapshotPerScheduledTime() {
        startOperator();
        schedule("");
        becomes("Ready", "True Scheduled");
        long mark = server.auditLog().mark();
        runNight(0);
        runNight(1);
        becomes("Protected", "True LastRunSucceeded");

        assertThat(runs()).containsExactly(run(0), run(1));
        assertThat(requests(mark))
                .filteredOn(c -> c.verb().equals("create") && c.resource().equals("snapshots") && c.code() == 201)
                .extracting(Call::namespace)
                .hasSize(2);
    }

    @Tag(SuiteShare.FULL)
    @Test
    void reconcileWithNothingToDoWritesNothing() {
        schedule("retention: {maxCount: 3}");
        runNight(0);
        becomes("Protected", "True LastRunSucceeded");
        settle();
        long mark = server.auditLog().mark();
        triggerReconcile();
        triggerReconcile();

        assertThat(requests(mark)).filteredOn(c -> c.isWrite() || c.isRead()).isEmpty();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void snapshotOfSomebodyElseIsLeftAlone() {
        schedule("");
        becomes("Ready", "True Scheduled");
        apply("Snapshot", run(0), "repositoryRef: {name: other}");
        clock.set(night(0).plusSeconds(5));
        triggerReconcile();

        patiently().until(() -> status().lastMissed() != null);
        assertThat(status().lastMissed().message()).contains("that this schedule did not create");
        assertThat(get(Snapshot.class, run(0)).getSpec().repositoryRef().name()).isEqualTo("other");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void refusalOfTheApiServerIsReported() {
        ResourceQuota none = client.resource(new ResourceQuotaBuilder()
                        .withNewMetadata()
                        .withName("none")
                        .withNamespace(namespace)
                        .endMetadata()
                        .withNewSpec()
                        .addToHard(SNAPSHOTS, new Quantity("0"))
                        .endSpec()
                        .build())
                .create();
        none.setStatus(
                new ResourceQuotaStatus(Map.of(SNAPSHOTS, new Quantity("0")), Map.of(SNAPSHOTS, new Quantity("0"))));
        client.resource(none).updateStatus(); // the quota controller does not run here
        awaitQuotaRefuses("apiVersion: shardwright.dev/v1alpha1\nkind: Snapshot\nmetadata: {name: probe}\n"
                + "spec: {repositoryRef: {name: backups}}");
        schedule("");
        becomes("Ready", "True Scheduled");
        clock.set(night(0).plusSeconds(5));
        triggerReconcile();
        assertThat(becomes("Ready", "False Rejected").getMessage()).contains("quota");

        client.resourceQuotas().inNamespace(namespace).withName("none").delete();
        clock.set(clock.instant().plusSeconds(30)); // The operator repeats a refused request after this time.
        patiently().pollInterval(Duration.ofSeconds(1)).until(() -> {
            triggerReconcile();
            return runs().equals(List.of(run(0)));
        });
        becomes("Ready", "True Scheduled");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void onlyTheIndicesThatADrillRestoredAreDeleted() {
        schedule("drill: {schedule: 0 " + drill.getHour() + " * * *, indices: [logs], scratchIndices: {}}");
        runNight(0);
        search.change(cluster -> {
            FakeIndex theirs = cluster.add(new FakeIndex("drill-orders", "theirs", 1, Map.of()));
            theirs.source = Optional.of(new ShardRecovery.Source("backups", "somebody-elses", "orders"));
            theirs.remembered = true;
        });
        clock.set(night(0).plus(Duration.ofHours(3)).plusSeconds(5));
        triggerReconcile();
        String name = drill();
        patiently().until(() -> get(Restore.class, name) != null);
        assertThat(get(Restore.class, name).getSpec().rename().replacement())
                .isEqualTo(TestCopies.ofDrill("drill-") + "$1.copy");

        patiently().until(() -> status().lastProof() != null);
        assertThat(search.restored()).containsOnlyKeys("drill-orders");
        assertThat(search.changes())
                .filteredOn(c -> c.startsWith("DELETE"))
                .containsExactly("DELETE /" + TestCopies.ofDrill("drill-") + "logs.copy");
        assertThat(status().lastProof().name()).isEqualTo(name);
    }

    /** No pods run here: the cluster never forms, and the test writes the status of the Snapshot and the Restore. */
    @Tag(SuiteShare.FULL)
    @Test
    void drillClusterIsDeletedWhenTheDrillEnds() {
        create("es", SMALL);
        apply("SnapshotRepository", "managed", "clusterRef: {name: es}\nfs: {location: /snap}");
        schedule("""
                template: {spec: {repositoryRef: {name: managed}}}
                drill: {schedule: 0 %d * * *, throwAwayCluster: {storage: {size: 3Gi}}}
                """.formatted(drill.getHour()));
        patiently().until(() -> status().nextRun() != null);
        clock.set(night(0).plusSeconds(5));
        triggerReconcile("managed");
        patiently().until(() -> get(Snapshot.class, run(0)) != null);
        markSucceeded(Snapshot.class, run(0), "Completed", "snapshot: taken");
        patiently().until(() -> status().kept() == 1);
        clock.set(night(0).plus(Duration.ofHours(3)).plusSeconds(5));
        triggerReconcile("managed");

        String place = "nightly-drill";
        patiently()
                .until(() -> get(SnapshotRepository.class, place) != null
                        && live(place) != null
                        && get(Restore.class, drill()) != null);
        assertThat(get(SnapshotRepository.class, place).getSpec().readOnly()).isTrue();
        ElasticCluster cluster = live(place);
        assertThat(cluster.getSpec().volumeRetention()).isEqualTo(VolumeRetention.Delete);
        assertThat(cluster.getMetadata().getOwnerReferences()).singleElement().satisfies(o -> assertThat(o.getKind())
                .isEqualTo("SnapshotSchedule"));
        Restore restore = get(Restore.class, drill());
        assertThat(restore.getSpec().clusterRef().name()).isEqualTo(place);
        assertThat(restore.getSpec().repositoryRef().name()).isEqualTo(place);

        assertThat(cluster.getSpec().restoreFrom().snapshot()).isEqualTo("taken");
        patiently().until(() -> Conditions.find(get(Restore.class, drill()), "Succeeded")
                .filter(ConnectionReason.ClusterRestoring::isOf)
                .isPresent());

        markSucceeded(Restore.class, drill(), "Verified", "repository: nightly-drill");
        patiently().until(() -> live(place) == null && get(SnapshotRepository.class, place) == null);
        patiently().until(() -> drill().equals(status().lastProof().name()));
        assertThat(live("es").getMetadata().getDeletionTimestamp()).isNull();
        assertThat(get(SnapshotRepository.class, "managed").getMetadata().getDeletionTimestamp())
                .isNull();
    }

    /** Writes the status of a Snapshot or Restore that has succeeded. */
    private <R extends HasMetadata> void markSucceeded(Class<R> kind, String name, String reason, String fields) {
        String now = clock.instant().truncatedTo(ChronoUnit.SECONDS).toString();
        String status = """
                startedAt: "%1$s"
                finishedAt: "%1$s"
                conditions:
                - {type: Succeeded, status: "True", reason: %2$s, message: all there, lastTransitionTime: "%1$s"}
                %3$s
                """.formatted(now, reason, fields);
        patiently().until(() -> {
            client.genericKubernetesResources("shardwright.dev/v1alpha1", kind.getSimpleName())
                    .inNamespace(namespace)
                    .withName(name)
                    .editStatus(r -> {
                        r.setAdditionalProperty("status", parse(status));
                        return r;
                    });
            return true;
        });
    }

    private String drill() {
        return "nightly-drill-" + IN_NAMES.format(drill);
    }

    /** Sets the clock to the given night and waits until its snapshot has ended. */
    private void runNight(int night) {
        becomes("Ready", "True Scheduled");
        clock.set(night(night).plusSeconds(5));
        triggerReconcile();
        patiently().until(() -> {
            Snapshot snapshot = get(Snapshot.class, run(night));
            return snapshot != null
                    && snapshot.getStatus() != null
                    && snapshot.getStatus().finishedAt() != null;
        });
        patiently().until(() -> night(night).toString().equals(status().lastScheduled()));
    }

    /** Triggers a reconcile by changing an annotation of the repository. */
    private void triggerReconcile() {
        triggerReconcile("backups");
    }

    private void triggerReconcile(String repository) {
        touch(get(SnapshotRepository.class, repository), touches++);
        catchUp();
    }

    private Instant night(int number) {
        return first.plusDays(number).toInstant(ZoneOffset.UTC);
    }

    private String run(int number) {
        return "nightly-" + IN_NAMES.format(first.plusDays(number));
    }

    private List<String> runs() {
        return client.resources(Snapshot.class).inNamespace(namespace).list().getItems().stream()
                .map(s -> s.getMetadata().getName())
                .sorted()
                .toList();
    }

    private void schedule(String fields) {
        client.resource(resource(fields)).create();
    }

    private SnapshotSchedule resource(String fields) {
        SnapshotSchedule schedule = new SnapshotSchedule();
        schedule.getMetadata().setName("nightly");
        schedule.getMetadata().setNamespace(namespace);
        schedule.setSpec(spec(fields));
        return schedule;
    }

    private SnapshotScheduleSpec spec(String fields) {
        Map<String, Object> spec = new LinkedHashMap<>(parse(nightly));
        spec.putAll(parse(fields));
        return Serialization.unmarshal(Serialization.asJson(spec), SnapshotScheduleSpec.class);
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> parse(String yaml) {
        return yaml.isEmpty() ? Map.of() : Serialization.unmarshal(yaml, Map.class);
    }

    private void edit(Consumer<SnapshotSchedule> change) {
        patiently().until(() -> {
            client.resources(SnapshotSchedule.class)
                    .inNamespace(namespace)
                    .withName("nightly")
                    .edit(s -> {
                        change.accept(s);
                        return s;
                    });
            return true;
        });
    }

    private void apply(String kind, String name, String spec) {
        client.load(new ByteArrayInputStream(("apiVersion: shardwright.dev/v1alpha1\nkind: " + kind
                                + "\nmetadata: {name: " + name + ", namespace: " + namespace + "}\nspec:\n"
                                + spec.indent(2))
                        .getBytes(UTF_8)))
                .create();
    }

    private <R extends HasMetadata> R get(Class<R> kind, String name) {
        return client.resources(kind).inNamespace(namespace).withName(name).get();
    }

    private SnapshotScheduleStatus status() {
        return get(SnapshotSchedule.class, "nightly").getStatus();
    }

    private Condition becomes(String type, String wanted) {
        return becomes(SnapshotSchedule.class, "nightly", type, wanted);
    }

    private Condition becomes(Class<? extends HasMetadata> kind, String name, String type, String wanted) {
        patiently().untilAsserted(() -> {
            Condition condition =
                    Conditions.find(conditions(get(kind, name)), type).orElseThrow();
            assertThat(condition.getStatus() + " " + condition.getReason())
                    .as(condition.getMessage())
                    .isEqualTo(wanted);
        });
        return Conditions.find(conditions(get(kind, name)), type).orElseThrow();
    }

    private static List<Condition> conditions(HasMetadata resource) {
        return switch (resource) {
            case SnapshotSchedule s when s.getStatus() != null -> s.getStatus().conditions();
            case SnapshotRepository r
            when r.getStatus() != null -> r.getStatus().conditions();
            default -> List.of();
        };
    }
}
