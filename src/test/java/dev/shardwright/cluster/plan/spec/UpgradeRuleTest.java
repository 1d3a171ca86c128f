package dev.shardwright.cluster.plan.spec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.cluster.ClusterCapacity;
import dev.shardwright.base.elasticsearch.cluster.NodeDisk;
import dev.shardwright.base.elasticsearch.upgrade.Deprecations;
import dev.shardwright.base.elasticsearch.upgrade.Deprecations.Issue;
import dev.shardwright.base.elasticsearch.upgrade.UpgradeFacts;
import dev.shardwright.base.elasticsearch.upgrade.UpgradeFacts.Index;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.World;
import dev.shardwright.cluster.observation.UpgradeWatch.UpgradeReading;
import dev.shardwright.cluster.plan.Plan;
import dev.shardwright.cluster.plan.Planner;
import dev.shardwright.cluster.plan.objects.KubernetesAction;
import dev.shardwright.cluster.plan.problems.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The checks before the first node is upgraded to another major version. */
class UpgradeRuleTest {
    private static final Index ANCIENT = new Index("ancient", 7172999, false, false, true, List.of());
    private static final Instant NOW = Fixtures.NOW;

    /** The plan for a cluster that runs 8.19.21 and whose spec has the given version. */
    private static Plan plan(String wanted, String more, Optional<UpgradeReading> reading) {
        ElasticCluster running = Fixtures.formed(Fixtures.cluster());
        World world = World.settled(running).upgrade(reading);
        ElasticCluster changed = Fixtures.formed(Fixtures.cluster(Fixtures.SPEC.replace("8.19.21", wanted) + more));
        return Planner.plan(changed, world.observe(), NOW);
    }

    private static Plan plan(UpgradeFacts facts) {
        return plan("9.5.3", "", Optional.of(Fixtures.read(NOW, facts)));
    }

    private static String obstacle(Plan plan) {
        assertThat(plan.mayAct()).isFalse();
        assertThat(plan.problems()).extracting(Problem::reason).containsExactly(ConditionReason.UpgradeBlocked);
        assertThat(plan.actions()).isEmpty();
        return plan.problems().getFirst().message();
    }

    private static void assertWaits(Plan plan) {
        assertThat(plan.mayAct()).isFalse();
        assertThat(plan.problems()).extracting(Problem::reason).containsExactly(ConditionReason.CheckingUpgrade);
    }

    @Test
    void anUpgradeStartsWhenNothingPreventsIt() {
        assertThat(plan(Fixtures.upgradeFacts()).mayAct()).isTrue();
        assertThat(plan(Fixtures.upgradeFacts(new Index("marked", 7172999, false, true, true, List.of())))
                        .mayAct())
                .isTrue();
    }

    @Test
    void oldIndexBlocksTheUpgradeAndTheMessageNamesSolutions() {
        assertThat(obstacle(plan(Fixtures.upgradeFacts(ANCIENT))))
                .contains(
                        "cannot run Elasticsearch 9.5.3",
                        "ancient",
                        "PUT /<index>/_block/write",
                        "reindex",
                        "delete",
                        "set spec.version back");
    }

    @ParameterizedTest
    @CsvSource({
        "archived.cluster.routing.allocation.disk.include_relocations, archived.*",
        "indices.write_ack_delay_interval, indices.write_ack_delay_interval"
    })
    void clusterSettingThatIsOrWouldBeArchivedIsNamedWithTheCommand(String setting, String removed) {
        UpgradeFacts none = Fixtures.upgradeFacts();
        UpgradeFacts facts = new UpgradeFacts(
                List.of(), none.capacity(), none.deprecations(), Set.of(setting, "search.max_buckets"));
        assertThat(obstacle(plan(facts)))
                .contains(setting, "es es PUT /_cluster/settings '{\"persistent\": {\"" + removed + "\": null}")
                .doesNotContain("max_buckets");
    }

    @Test
    void archivedSettingOfAnIndexIsNamedWithTheCommand() {
        List<String> archived = List.of("archived.index.a");
        assertThat(obstacle(plan(Fixtures.upgradeFacts(new Index("books", 8537000, false, false, true, archived)))))
                .contains("books (archived.index.a)", "PUT /<index>/_settings {\"archived.*\": null}");
        assertThat(plan(Fixtures.upgradeFacts(new Index(".own", 8537000, true, false, true, archived)))
                        .mayAct())
                .isTrue();
    }

    @Test
    void withoutAnAnswerItWaits() {
        assertWaits(plan("9.5.3", "", Optional.empty()));
        assertWaits(plan(
                "9.5.3",
                "",
                Optional.of(Fixtures.read(NOW.minus(UpgradeRule.FRESH).minusSeconds(1), Fixtures.upgradeFacts()))));
        assertWaits(plan("9.5.3", "", Optional.of(failing(Duration.ofSeconds(30)))));
    }

    @Test
    void persistentFailureIsAProblemAndTheMessageNamesASolution() {
        assertThat(obstacle(plan("9.5.3", "", Optional.of(failing(Duration.ofMinutes(2))))))
                .contains("it is not known", "es answered with status 500.", "update.ignoreRules: [UpgradeBlocked]");
    }

    /** Its nodes cannot start until the upgrade is allowed, so waiting does not help. */
    @Test
    void hibernatedClusterGetsADifferentSolution() {
        ElasticCluster changed = Fixtures.formed(Fixtures.cluster(Fixtures.SPEC.replace("8.19.21", "9.5.3")));
        World world = new World(Fixtures.formed(Fixtures.cluster())).statefulSets();
        world.claims(Optional.of(Fixtures.UUID)).upgrade(Optional.of(failing(Duration.ofMinutes(2))));
        assertThat(obstacle(Planner.plan(changed, world.observe(), NOW)))
                .contains("Set spec.version back to 8.19.21, start the nodes (spec.hibernate: false), and then upgrade")
                .doesNotContain("tries again");
    }

    /** There is an answer every minute. It must be valid until the next one, or the status changes twice a minute. */
    @Test
    void anAnswerIsValidUntilTheNextOne() {
        assertThat(plan("9.5.3", "", Optional.of(Fixtures.read(NOW.minusSeconds(90), Fixtures.upgradeFacts())))
                        .mayAct())
                .isTrue();
    }

    @Test
    void volumesGrowWhileTheUpgradeWaitsForThem() {
        World world = World.settled(Fixtures.formed(Fixtures.cluster()))
                .upgrade(Optional.of(Fixtures.read(NOW, Fixtures.upgradeFacts(ANCIENT))));
        String larger = Fixtures.SPEC.replace("8.19.21", "9.5.3").replace("1Gi", "2Gi");
        Plan plan = Planner.plan(Fixtures.formed(Fixtures.cluster(larger)), world.observe(), NOW);
        assertThat(plan.mayAct()).isFalse();
        assertThat(plan.actions()).hasSize(5).allMatch(KubernetesAction.UpdateClaim.class::isInstance);
    }

    private static UpgradeReading failing(Duration lasting) {
        return new UpgradeReading(
                NOW, NOW.minus(lasting), Reply.failure(FailureKind.SERVER_ERROR, "es answered with status 500."));
    }

    @Test
    void anObstacleStaysKnownWhenTheAnswerIsOld() {
        obstacle(plan("9.5.3", "", Optional.of(Fixtures.read(NOW.minusSeconds(300), Fixtures.upgradeFacts(ANCIENT)))));
    }

    @Test
    void aUserCanIgnoreIt() {
        assertThat(plan("9.5.3", "update: {ignoreRules: [UpgradeBlocked]}\n", Optional.empty())
                        .mayAct())
                .isTrue();
    }

    @Test
    void onlyAnotherMajorVersionIsChecked() {
        assertThat(plan("8.19.22", "", Optional.empty()).mayAct()).isTrue();
        assertThat(plan("8.19.21", "", Optional.empty()).mayAct()).isTrue();
    }

    /** A started upgrade is never blocked, because a cluster must not stay half upgraded. */
    @Test
    void startedUpgradeIsNotBlocked() {
        ElasticCluster old = Fixtures.formed(Fixtures.cluster());
        ElasticCluster wanted = Fixtures.formed(Fixtures.cluster(Fixtures.SPEC.replace("8.19.21", "9.5.3")));
        World world = World.settled(old).upgrade(Optional.empty());
        assertWaits(Planner.plan(wanted, world.observe(), NOW));
        world.statefulSet(wanted, wanted.getSpec().nodePools().getLast(), 2, set -> {});
        assertThat(Planner.plan(wanted, world.observe(), NOW).mayAct()).isTrue();
    }

    @Test
    void aClusterThatHasNotFormedHasNothingToCheck() {
        ElasticCluster young = Fixtures.cluster(Fixtures.SPEC.replace("8.19.21", "9.5.3"));
        World world = new World(young).statefulSets().upgrade(Optional.empty());
        assertThat(Planner.plan(young, world.observe(), NOW).problems()).isEmpty();
    }

    @Test
    void removedSettingsAreNamedWithTheirField() {
        String config = "config: {tracing: {apm.enabled: true}, indices.query.bool.max_clause_count: 2000}\n";
        assertThat(obstacle(plan("9.5.3", config, Optional.of(Fixtures.read(NOW, Fixtures.upgradeFacts())))))
                .contains("spec.config: ", "tracing.apm.enabled", "Remove them")
                .doesNotContain("max_clause_count");
    }

    @Test
    void imageAndPluginsOfTheRunningVersionAreNamedWithoutPasswords() {
        String more = """
                image: registry.example/es:8.19.21
                plugins: ["https://me:secret@repo.example/p-8.19.21.zip?key=1", analysis-icu]
                """;
        assertThat(obstacle(plan("9.5.3", more, Optional.of(Fixtures.read(NOW, Fixtures.upgradeFacts())))))
                .contains("(1) spec.image is an image of 8.19.21", "(2) spec.plugins", "p-8.19.21.zip")
                .doesNotContain("secret", "key=1", "analysis-icu");
    }

    @Test
    void fullDisksAreNamed() {
        ClusterCapacity room = new ClusterCapacity(
                List.of(new NodeDisk("es-data-0", 1000, 100), new NodeDisk("es-data-1", 1000, 500)),
                new ClusterCapacity.Watermark.Used(0.85, Optional.empty()),
                new ClusterCapacity.Watermark.None(),
                1000,
                0,
                "all");
        assertThat(obstacle(plan(new UpgradeFacts(List.of(), room, new Deprecations.Unsupported(), Set.of()))))
                .contains("low disk watermark: es-data-0. ", "storage.size");
    }

    private static UpgradeFacts reporting(Issue... issues) {
        return new UpgradeFacts(
                List.of(ANCIENT),
                Fixtures.upgradeFacts().capacity(),
                new Deprecations.Reported(List.of(issues)),
                Set.of());
    }

    @Test
    void eachDeprecationIsQuotedOnceWithAllAffectedObjects() {
        String message = obstacle(plan(reporting(
                new Issue("index_settings", Optional.of("ancient"), "Old index with a compatibility version < 8.0", ""),
                new Issue("templates", Optional.of("t1"), "Uses tiers", "Change it"),
                new Issue("templates", Optional.of("t2"), "Uses tiers", "Change it"))));
        assertThat(message)
                .contains("(1) ", "(2) Elasticsearch reports: Uses tiers. Change it (t1, t2)")
                .doesNotContain("(3)", "Old index");
    }

    /** Upgraded nodes get their settings from the spec. A current setting matters only if it is still in the spec. */
    @Test
    void reportsAboutSettingsOfNodesCountOnlyIfTheSpecHasThem() {
        UpgradeFacts facts = new UpgradeFacts(
                List.of(),
                Fixtures.upgradeFacts().capacity(),
                new Deprecations.Reported(List.of(
                        new Issue("node_settings", Optional.empty(), "Setting [a.b] is deprecated", "Remove it"))),
                Set.of());
        Optional<UpgradeReading> reading = Optional.of(Fixtures.read(NOW, facts));
        assertThat(plan("9.5.3", "", reading).mayAct()).isTrue();
        assertThat(obstacle(plan("9.5.3", "config: {a: {b: 1}}\n", reading))).contains("Setting [a.b]");
    }

    private static UpgradeRule.CheckResult requested(String version, Optional<UpgradeReading> reading) {
        ElasticCluster cluster = Fixtures.formed(
                Fixtures.cluster(Fixtures.SPEC + "update: {check: " + version + "}\nimage: es:8.19.21\n"));
        World world = World.settled(cluster).upgrade(reading);
        assertThat(Planner.plan(cluster, world.observe(), NOW).mayAct()).isTrue();
        return UpgradeRule.requested(cluster, world.observe()).orElseThrow();
    }

    @Test
    void requestedCheckChangesNothingAndReportsItsResult() {
        Optional<UpgradeReading> good = Optional.of(Fixtures.read(NOW, Fixtures.upgradeFacts()));
        Optional<UpgradeReading> bad = Optional.of(Fixtures.read(NOW, Fixtures.upgradeFacts(ANCIENT)));
        assertThat(requested("9.5.3", good))
                .isEqualTo(new UpgradeRule.CheckResult(
                        ConditionReason.NoObstacles,
                        "Elasticsearch 9.5.3: no obstacles found. Note: spec.image is an image of 8.19.21. Change it to one"
                                + " of 9.5.3 together with spec.version"));
        assertThat(requested("9.5.3", bad).reason()).isEqualTo(ConditionReason.ObstaclesFound);
        assertThat(requested("9.5.3", bad).content().text()).contains("ancient", "_block/write");
        assertThat(requested("8.19.22", bad).reason()).isEqualTo(ConditionReason.NoObstacles);
        assertThat(requested("8.18.0", good).content().text()).contains("cannot go back to 8.18.0");
        assertThat(requested("9.5.3", Optional.empty()).reason()).isEqualTo(ConditionReason.CheckPending);
        assertThat(requested("9.5.3", Optional.of(failing(Duration.ofHours(1)))))
                .isEqualTo(new UpgradeRule.CheckResult(
                        ConditionReason.CheckPending,
                        "Elasticsearch 9.5.3: not known yet. es answered with status 500."));
    }
}
