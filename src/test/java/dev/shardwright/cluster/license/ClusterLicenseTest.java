package dev.shardwright.cluster.license;

import static dev.shardwright.cluster.Fixtures.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.LicenseStatus;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.ServerState;
import dev.shardwright.base.elasticsearch.cluster.ClusterHealth;
import dev.shardwright.base.kubernetes.secrets.SecretData;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.World;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.observation.polls.ElasticsearchMonitor.PollMode;
import dev.shardwright.cluster.plan.Planner;
import dev.shardwright.cluster.status.ClusterStatusFactory;
import dev.shardwright.cluster.status.ReconcileResult;
import dev.shardwright.times.SuiteShare;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** From the Secret to the requests and the status. It reconciles only when the operator would. */
class ClusterLicenseTest {
    private static final String FIELD = "license: {secretName: paid}";
    private static final String AUDIT = "config: {xpack.security.audit.enabled: true}";
    private static final Duration HOUR = Duration.ofHours(1);

    private Instant now = NOW;
    private final FakeLicenses server = new FakeLicenses(() -> now);
    private final Queue<Runnable> background = new ArrayDeque<>();
    private final ElasticCluster cluster = Fixtures.formed(Fixtures.clusterWith(FIELD));
    private final List<ElasticClusterStatus> written = new ArrayList<>();
    private Optional<String> file = Optional.empty();
    private Optional<ElasticsearchFacts> facts = Optional.empty();
    private ClusterLicense license = start();
    private ReconcileResult last;
    private boolean isWoken;

    @ParameterizedTest
    @CsvSource({
        "basic,",
        "trial,20",
        "trial,900",
        "trial,-1",
        "enterprise,-1",
        "platinum,20",
        "platinum,365",
        "gold,900"
    })
    void signedLicenseReplacesAnotherOnce(String type, Integer daysLeft) {
        if (daysLeft != null) {
            server.has("earlier", type, day(daysLeft));
        }
        put(paid("first", "platinum", -1, 365));
        run(HOUR);
        license = start();
        run(HOUR);

        assertThat(server.sent).containsExactly("first");
        assertThat(cluster.getStatus().license()).isEqualTo(new LicenseStatus("platinum", day(365).toString(), false));
        assertThat(warning()).isEmpty();
    }

    @Test
    void changedSecretIsInstalledAtOnceAlsoWithFewerFeatures() {
        put(paid("first", "enterprise", -1, 20));
        run(HOUR);
        put(paid("second", "gold", -1, 385));
        run(Duration.ofSeconds(1));

        assertThat(server.sent).containsExactly("first", "second");
        assertThat(cluster.getStatus().license().type()).isEqualTo("gold");
    }

    @Test
    void licenseThatWasRenewedWithTheApiIsNotShortened() {
        put(paid("first", "platinum", -1, 20));
        run(HOUR);
        server.has("renewed", "platinum", day(385));
        run(HOUR);

        assertThat(server.sent).containsExactly("first");
        assertThat(warning()).contains("LicenseNotInstalled", "Secret paid", "Put the newer file");
        put(paid("renewed", "platinum", -1, 385));
        run(HOUR);
        assertThat(server.sent).containsExactly("first");
        assertThat(warning()).isEmpty();
    }

    @Test
    void renewalWaitsForItsStartWithoutAWarning() {
        Instant start = NOW.plus(HOUR);
        server.has("first", "gold", start.minusMillis(1));
        put(LicenseFiles.license("second", "gold", start, day(365)));
        run(Duration.ofMinutes(59));
        assertThat(server.sent).isEmpty();
        run(Duration.ofMinutes(3));

        assertThat(server.sent).containsExactly("second");
        assertThat(written).noneMatch(status -> Conditions.find(status.conditions(), "CredentialsValid")
                .isPresent());
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @CsvSource({"-9, -1, expired on 2026-04-30", "2, 9, begins only on 2026-05-03"})
    void licenseOfAnotherTimeIsNamedAndNotSent(int start, int end, String text) {
        put(paid("first", "gold", start, end));
        run(HOUR);

        assertThat(server.sent).isEmpty();
        assertThat(warning()).contains("LicenseNotInstalled", text);
    }

    @Test
    void fileForEckGivesItsBestLicenseAndThenTheNext() {
        file = Optional.of(LicenseFiles.fileForEck(
                paid("past", "enterprise", -400, -1),
                paid("lower", "platinum", -1, 900),
                paid("current", "enterprise", -1, 30),
                LicenseFiles.license("next", "enterprise", NOW.plus(HOUR), day(395))));
        run(HOUR.multipliedBy(2));

        assertThat(server.sent).containsExactly("current", "next");
        assertThat(warning()).isEmpty();
    }

    @Test
    void refusedFileIsNamedWithoutItsContentAndBlocksNothing() {
        server.verifies = false;
        server.has("own", "trial", day(20));
        put(paid("confidential-uid", "gold", -1, 365));
        run(Duration.ofMinutes(59));

        assertThat(server.sent).hasSize(1);
        assertThat(warning()).contains("LicenseNotInstalled", "Secret paid", "refuses");
        assertThat(cluster.getStatus().toString()).doesNotContainIgnoringCase("confidential");
        assertThat(cluster.getStatus().license().type()).isEqualTo("trial");
        assertThat(Conditions.isTrue(cluster, "Stalled")).isFalse();
        assertThat(last.plan().mayAct()).isTrue();
        assertThat(last.credentials().license().isPending()).isFalse();
        server.verifies = true;
        run(Duration.ofMinutes(3));
        assertThat(warning()).isEmpty();
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void restartOfTheOperatorWritesNothing(boolean verifies) {
        spec(FIELD + "\n" + AUDIT);
        server.verifies = verifies;
        put(paid("first", "gold", -1, 365));
        run(Duration.ofMinutes(5));
        written.clear();
        license = start();
        run(HOUR.multipliedBy(2));

        assertThat(written).isEmpty();
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @CsvSource({"basic, 5", "trial, 240", "platinum, 240"})
    void withoutTheFieldALicenseIsOnlyRead(String type, int mostReads) {
        spec("");
        if (!type.equals("basic")) {
            server.has("own", type, day(20));
        }
        run(Duration.ofMinutes(5));
        written.clear();
        server.reads = 0;
        run(HOUR.multipliedBy(4));

        assertThat(server.reads).isBetween(4, mostReads);
        assertThat(server.sent).isEmpty();
        assertThat(written).isEmpty();
        assertThat(cluster.getStatus().license().type()).isEqualTo(type);
        assertThat(warning()).isEmpty();
    }

    @Test
    void licenseStaysWithoutItsSecretAndWithoutTheField() {
        put(paid("first", "gold", -1, 365));
        run(HOUR);
        file = Optional.empty();
        run(HOUR);
        assertThat(warning()).contains("Secret paid does not exist", "kubectl create secret generic paid --from-file=");
        spec("");
        run(HOUR);

        assertThat(warning()).isEmpty();
        assertThat(server.sent).containsExactly("first");
        assertThat(cluster.getStatus().license().type()).isEqualTo("gold");
    }

    @ParameterizedTest
    @ValueSource(strings = {"paused: true", "takeover: {clusterUUID: " + Fixtures.UUID + "}"})
    void nothingIsInstalledInAClusterThatTheOperatorMustLeaveAlone(String field) {
        spec(FIELD + "\n" + field);
        put(paid("first", "gold", -1, 365));
        run(HOUR);
        assertThat(server.sent).isEmpty();
        spec(FIELD);
        run(Duration.ofSeconds(1));

        assertThat(server.sent).containsExactly("first");
    }

    @Test
    void nothingIsInstalledInAnotherCluster() {
        facts = Optional.of(
                Fixtures.facts(Fixtures.known(Fixtures.OTHER_UUID, Fixtures.NODES, ClusterHealth.Status.GREEN)));
        put(paid("first", "gold", -1, 365));
        run(HOUR);

        assertThat(server.sent).isEmpty();
    }

    @Test
    void expiredLicenseIsReplacedAlthoughEachPollFails() {
        server.has("first", "gold", day(-1));
        facts = Optional.of(new ElasticsearchFacts(
                Optional.empty(),
                Optional.of(new ElasticsearchFacts.PollFailure(
                        FailureKind.FORBIDDEN, "refused", Optional.of(ServerState.LicenseExpired), NOW, NOW))));
        put(paid("second", "gold", -1, 365));
        run(Duration.ofSeconds(1));

        assertThat(server.sent).containsExactly("second");
    }

    @Test
    void newClusterGetsItsLicenseBeforeItHasGeneratedOne() {
        server.license = Optional.empty();
        put(paid("first", "gold", -1, 365));
        reconcile();
        assertThat(last.credentials().license().isPending()).isTrue();
        run(Duration.ofSeconds(1));

        assertThat(last.credentials().license().isPending()).isFalse();
        assertThat(cluster.getStatus().license().type()).isEqualTo("gold");
    }

    @ParameterizedTest
    @EnumSource(FailureKind.class)
    void nothingIsSentWhileTheLicenseIsNotKnown(FailureKind kind) {
        server.readFailure = Optional.of(kind);
        put(paid("first", "gold", -1, 365));
        run(Duration.ofMinutes(1));
        assertThat(server.sent).isEmpty();
        assertThat(cluster.getStatus().license()).isNull();
        server.readFailure = Optional.empty();
        run(Duration.ofSeconds(15));

        assertThat(server.sent).containsExactly("first");
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @CsvSource({"TIMED_OUT, false", "NO_MASTER, false", "BUSY, false", "BLOCKED, true", "FORBIDDEN, true"})
    void failedUploadIsRepeatedAndNamedUnlessItEndsByItself(FailureKind kind, boolean isNamed) {
        server.uploadFailure = Optional.of(kind);
        put(paid("first", "gold", -1, 365));
        run(Duration.ofMinutes(5));
        assertThat(warning().contains("could not be installed: The node has failed"))
                .isEqualTo(isNamed);
        server.uploadFailure = Optional.empty();
        run(Duration.ofMinutes(2));

        assertThat(cluster.getStatus().license().type()).isEqualTo("gold");
        assertThat(warning()).isEmpty();
    }

    @Test
    void settingIsNamedWhileTheLicenseTurnsItOff() {
        spec(AUDIT);
        run(Duration.ofMinutes(5));
        assertThat(warning())
                .contains("NotLicensed: the basic license turns off audit logging", "spec.license.secretName")
                .contains("kubectl shardwright es es POST '/_license/start_trial?acknowledge=true'");
        assertThat(Conditions.isTrue(cluster, "Stalled")).isFalse();
        assertThat(Conditions.isTrue(cluster, "Ready")).isTrue();
        server.has("own", "trial", now.plus(HOUR));
        run(Duration.ofSeconds(65));
        assertThat(warning()).isEmpty();
        run(HOUR.plusSeconds(65));

        assertThat(warning())
                .contains("the expired trial license turns off audit")
                .doesNotContain("start_trial");
    }

    private ClusterLicense start() {
        return new ClusterLicense(new LicenseWatch(() -> now, background::add, id -> isWoken = true), target -> server);
    }

    private void spec(String fields) {
        cluster.setSpec(Fixtures.clusterWith(fields).getSpec());
    }

    private void put(ObjectNode signed) {
        file = Optional.of(LicenseFiles.file(signed));
    }

    private static ObjectNode paid(String uid, String type, int start, int end) {
        return LicenseFiles.license(uid, type, day(start), day(end));
    }

    private static Instant day(int number) {
        return NOW.plus(Duration.ofDays(number));
    }

    private String warning() {
        return Conditions.find(cluster, "CredentialsValid")
                .map(condition -> condition.getReason() + ": " + condition.getMessage())
                .orElse("");
    }

    private void run(Duration time) {
        Instant end = now.plus(time);
        while (now.isBefore(end)) {
            isWoken = false;
            Duration pause = reconcile().orElse(HOUR);
            assertThat(pause).isPositive();
            while (!background.isEmpty()) {
                background.remove().run();
            }
            Instant next = now.plus(isWoken ? Duration.ofMillis(100) : pause);
            now = next.isBefore(end) ? next : end;
        }
    }

    /** Only the license has a clock that advances, so that the other facts stay fresh. */
    private Optional<Duration> reconcile() {
        World world = World.settled(cluster)
                .secret("paid", file.map(text -> SecretData.of(cluster, "paid", Map.of("license", text))));
        facts.ifPresent(world::facts);
        Observation seen = world.observe();
        last = new ReconcileResult(
                cluster,
                seen,
                Planner.plan(cluster, seen, NOW),
                List.of(),
                license.addTo(Fixtures.noCredentials(), cluster, seen),
                List.of(),
                PollMode.STEADY,
                Optional.empty(),
                Map.of(),
                NOW);
        Optional<Duration> pause = license.follow(cluster, last);
        ElasticClusterStatus status = ClusterStatusFactory.of(last);
        if (!status.equals(cluster.getStatus())) {
            written.add(status);
            cluster.setStatus(status);
        }
        return pause;
    }
}
