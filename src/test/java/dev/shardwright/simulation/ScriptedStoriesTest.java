package dev.shardwright.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterStatusBuilder;
import dev.shardwright.cluster.Reconciliation;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.plan.Planner;
import dev.shardwright.simulation.operator.ReconciliationFactory;
import dev.shardwright.times.SuiteShare;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs each scripted story with several seeds. Random stories rarely produce these situations. */
@ExtendWith(NoOperatorLog.class)
@Tag("simulation")
@Execution(ExecutionMode.CONCURRENT)
class ScriptedStoriesTest {
    private static final int SEEDS = SuiteShare.of(20);

    @ParameterizedTest(name = "{0}")
    @EnumSource(
            mode = EnumSource.Mode.MATCH_ANY,
            names = {"PODS_.*", "VOLUMES_.*"})
    @DisplayName("no volume of another cluster is used, and no node is stopped with shards or a vote")
    void keptVolumesAndOrphanedPods(ScriptedStory story) {
        succeeds(story);
    }

    @ParameterizedTest(name = "{0}")
    @EnumSource(mode = EnumSource.Mode.MATCH_ANY, names = "MASTERS_.*")
    @DisplayName("no master can be elected: Stalled reports it, and a corrected spec recovers the cluster")
    void mastersThatCannotElect(ScriptedStory story) {
        succeeds(story);
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest(name = "{0}")
    @EnumSource(mode = EnumSource.Mode.MATCH_ANY, names = "HELPER_.*")
    @DisplayName("a broken sidecar container: a corrected spec rolls out, one node at a time")
    void helperThatCannotStart(ScriptedStory story) {
        succeeds(story);
    }

    @ParameterizedTest(name = "{0}")
    @EnumSource(mode = EnumSource.Mode.MATCH_ANY, names = "TAKEOVER_.*")
    @DisplayName("a takeover forms no cluster, and starts and stops only the nodes that the spec names")
    void takeover(ScriptedStory story) {
        succeeds(story);
    }

    @Test
    @DisplayName("master nodes that an upgraded one refuses are upgraded without an elected master")
    void olderMastersCrash() {
        succeeds(ScriptedStory.OLDER_MASTERS_CRASH);
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("pools with replicas: 0 are drained, and keep their StatefulSets")
    void emptyPools() {
        succeeds(ScriptedStory.POOLS_EMPTIED);
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("labels of all objects change without a restart, also while nodes are restarted or removed")
    void labelsChange() {
        succeeds(ScriptedStory.LABELS_CHANGED);
    }

    @Test
    @DisplayName("all volume claims are deleted by mistake: each node gets a new volume, and no document is lost")
    void deletedClaims() {
        succeeds(ScriptedStory.CLAIMS_DELETED);
    }

    /** This rule is not a NodeRule. For that reason, mutation-seeds.txt has no line for it. */
    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("a guarantee breaks if pods without a StatefulSet are not counted")
    void orphanedPodsHaveToBeCounted() {
        ReconciliationFactory blind = steps -> new Reconciliation(
                steps,
                (cluster, seen, snapshots, known, now) ->
                        Planner.plan(withoutPlan(cluster), withoutOrphans(seen), known, now, Set.of()));
        assertThat(ScriptRunner.run(ScriptedStory.PODS_ORPHANED_WHILE_SHRINKING, 1, blind, false)
                        .failure())
                .hasValueSatisfying(e -> assertThat(e).hasMessageStartingWith("DrainedBeforeRemoval:"));
    }

    private static ElasticCluster withoutPlan(ElasticCluster cluster) {
        ElasticCluster copy = new ElasticCluster();
        copy.setMetadata(cluster.getMetadata());
        copy.setSpec(cluster.getSpec());
        Optional.ofNullable(cluster.getStatus())
                .ifPresent(s -> copy.setStatus(ElasticClusterStatusBuilder.builder()
                        .observedGeneration(s.observedGeneration())
                        .health(s.health())
                        .version(s.version())
                        .clusterUUID(s.clusterUUID())
                        .nodes(s.nodes())
                        .waitingFor(s.waitingFor())
                        .bootstrap(s.bootstrap())
                        .autoscaling(s.autoscaling())
                        .certificates(s.certificates())
                        .conditions(s.conditions())
                        .build()));
        return copy;
    }

    private static Observation withoutOrphans(Observation seen) {
        return new Observation(
                seen.statefulSets(),
                seen.pods().stream()
                        .filter(p -> !p.getMetadata().getOwnerReferences().isEmpty())
                        .toList(),
                seen.claims(),
                seen.terminatingClaims(),
                seen.configMaps(),
                seen.revisions(),
                seen.userSecrets(),
                seen.zones(),
                seen.elasticsearch(),
                seen.secureSettings(),
                seen.secureSettingsChange(),
                seen.creationFailures(),
                seen.upgrade());
    }

    private static void succeeds(ScriptedStory story) {
        Optional<String> failure = IntStream.rangeClosed(1, SEEDS)
                .parallel()
                .boxed()
                .flatMap(seed -> ScriptRunner.run(story, seed, ReconciliationFactory.REAL, false).failure().stream()
                        .map(e -> "with seed " + seed + ": " + e))
                .findFirst();
        assertThat(failure).isEmpty();
    }

    @Test
    void restartAndHibernationWaitForASnapshot() {
        succeeds(ScriptedStory.SNAPSHOT_RUNS);
    }
}
