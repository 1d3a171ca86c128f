package dev.shardwright.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.base.elasticsearch.settings.PartialResults;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.cluster.Reconciliation;
import dev.shardwright.cluster.plan.rules.NodeRule;
import dev.shardwright.simulation.elasticsearch.EsNode;
import dev.shardwright.simulation.elasticsearch.Index;
import dev.shardwright.simulation.elasticsearch.Volume;
import dev.shardwright.simulation.elasticsearch.Volumes;
import dev.shardwright.simulation.guarantee.ForeignStateKept;
import dev.shardwright.simulation.operator.ReconciliationFactory;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** Each guarantee detects an operator that violates it. */
class GuaranteesTest {
    private static final String SPEC = """
            version: 8.19.4
            nodePools:
            - {name: master, replicas: 3, roles: [master], storage: {size: 1Gi}}
            - {name: data, replicas: 3, roles: [data], storage: {size: 1Gi}}
            """;

    private World world = settled(SPEC, false, ReconciliationFactory.REAL);

    @Test
    void aMemberThatMatchesTheSpecIsNotRestarted() {
        assertBroken("RestartHasReason", () -> restart("es-data-0"));
    }

    @Test
    void aRestartIsRegisteredInElasticsearch() {
        world = settled(SPEC, true, ReconciliationFactory.REAL);
        change("config: {a.b: 1}");
        assertBroken("RestartAnnounced", () -> restart("es-data-0"));
    }

    @Test
    void partialResultsAreOffBeforeARestart() {
        change("config: {a.b: 1}");
        assertBroken("SearchesComplete", () -> deletePod("es-data-0"));
    }

    @Test
    void mastersAreRestartedLast() {
        change("config: {a.b: 1}");
        advance(60_000);
        assertBroken("MastersLast", () -> restart("es-master-0"));
    }

    @Test
    void nothingIsWrittenWhileTheClusterIsPaused() {
        change("config: {a.b: 1}");
        world.edit(Serialization.unmarshal(SPEC + "paused: true", ElasticClusterSpec.class));
        advance(10_000);
        assertBroken("NoWritesWhilePaused", () -> restart("es-data-0"));
    }

    @Test
    void twoMastersAreNotExcludedFromVotingAtOnce() {
        world.operator().stop();
        world.api().ask(List.of("es-data-1"));
        world.api().excludeFromVoting("es-master-0");
        world.guarantees().check();
        world.api().excludeFromVoting("es-master-1");
        assertBroken("OneVotingExclusionAtATime", () -> world.guarantees().check());
    }

    @Test
    void aNodeThatIsStillNeededIsNotDrained() {
        world.operator().stop();
        advance(60_000);
        world.api().ask(List.of("es-data-1"));
        assertBroken("ReplacedBeforeLeaving", () -> {
            world.api().drain(Set.of("es-data-0", "es-data-1"));
            world.guarantees().check();
        });
    }

    @Test
    void noMemberIsRestartedWhileAShardIsMissing() {
        index("twice", 1);
        change("config: {a.b: 1}");
        advance(60_000);
        List<String> holders = holders("twice");
        String spare = Stream.of("es-data-0", "es-data-1", "es-data-2")
                .filter(n -> !holders.contains(n))
                .findFirst()
                .orElseThrow();
        world.elasticsearch()
                .vanish(world.elasticsearch().process(holders.getFirst()).orElseThrow());
        advance(60_000);
        assertBroken("HealthyBeforeRestart", () -> restart(spare));
    }

    @Test
    void aTierIsNotLeftWithoutANode() {
        change("config: {a.b: 1}");
        advance(60_000);
        for (String other : List.of("es-data-1", "es-data-2")) {
            world.elasticsearch().vanish(world.elasticsearch().process(other).orElseThrow());
        }
        advance(60_000);
        assertBroken("RoleStaysAvailable", () -> restart("es-data-0"));
    }

    @Test
    void aMajorityOfVotersStaysUp() {
        changeTo(SPEC.replace("roles: [master],", "roles: [master], config: {a.b: 1},"));
        restart("es-master-0");
        assertBroken("QuorumKept", () -> restart("es-master-1"));
    }

    @Test
    void twoHoldersOfAShardAreNotDownAtOnce() {
        index("twice", 1);
        change("config: {a.b: 1}");
        List<String> holders = holders("twice");
        restart(holders.getFirst());
        assertBroken("CopiesKept", () -> restart(holders.getLast()));
    }

    @Test
    void theOnlyCopyStaysUp() {
        index("once", 0);
        change("config: {a.b: 1}");
        assertBroken("CopiesKept", () -> restart(holders("once").getFirst()));
    }

    @Test
    void maxUnavailableIsRespected() {
        change("config: {a.b: 1}");
        restart("es-data-0");
        assertBroken("MaxUnavailableRespected", () -> restart("es-master-0"));
    }

    @Test
    void mastersAreUpgradedLast() {
        world.operator().stop();
        world.resource().edit(Serialization.unmarshal(SPEC.replace("8.19.4", "8.19.21"), ElasticClusterSpec.class));
        world.store().update(world.store().get(StatefulSet.class, "es-master").orElseThrow(), set -> set.getSpec()
                .getTemplate()
                .getSpec()
                .getContainers()
                .getFirst()
                .setImage("elasticsearch:8.19.21"));
        assertBroken("MastersLast", () -> restart("es-master-0"));
    }

    @Test
    void aNodeThatHoldsAShardIsNotRemoved() {
        index("everywhere", 2);
        assertBroken("DrainedBeforeRemoval", () -> scale("es-data", 2));
    }

    /** The new StatefulSet adopts the orphaned pods, and Kubernetes deletes the pods above its replica count. */
    @Test
    void aNewStatefulSetStopsNoNodeThatHoldsAShard() {
        index("everywhere", 2);
        world.operator().stop();
        StatefulSet set = world.store().get(StatefulSet.class, "es-data").orElseThrow();
        world.deletions().delete(set, true);
        advance(5_000);
        assertBroken("DrainedBeforeRemoval", () -> world.kubernetes()
                .apply(new StatefulSetBuilder(set)
                        .editMetadata()
                        .withUid(null)
                        .withResourceVersion(null)
                        .endMetadata()
                        .editSpec()
                        .withReplicas(2)
                        .endSpec()
                        .build()));
    }

    @Test
    void noNodeGetsTheVolumeOfAnotherCluster() {
        world.store()
                .create(new PersistentVolumeClaimBuilder()
                        .withNewMetadata()
                        .withName("data-es-data-3")
                        .withLabels(Labels.of("e"))
                        .endMetadata()
                        .build());
        assertBroken("ForeignStateKept", () -> scale("es-data", 4));
    }

    @Test
    void aMasterThatVotesIsNotRemoved() {
        assertBroken("ExcludedBeforeRemoval", () -> scale("es-master", 2));
    }

    @Test
    void aNodeThatIsDrainedIsNotRestarted() {
        change("config: {a.b: 1}");
        world.api().ask(List.of("es-data-1"));
        world.api().drain(Set.of("es-data-0"));
        assertBroken("OneIntent", () -> restart("es-data-0"));
    }

    @Test
    void claimsAreNotDeleted() {
        PersistentVolumeClaim claim =
                world.store().get(PersistentVolumeClaim.class, "data-es-data-0").orElseThrow();
        assertBroken("OnlyLostVolumesDeleted", () -> world.kubernetes().delete(claim));
    }

    @Test
    void aLostDocumentIsDetected() {
        index("once", 0);
        advance(5_000);
        assertThat(world.writer().lost()).isEmpty();
        String holder = holders("once").getFirst();
        world.volumes()
                .lose(world.store()
                        .get(PersistentVolumeClaim.class, "data-" + holder)
                        .orElseThrow());
        assertThat(world.writer().lost()).isPresent();
        change("config: {a.b: 1}", "NothingLost");
    }

    @Test
    void aSecondClusterIsNoticed() {
        List.copyOf(world.elasticsearch().members()).forEach(world.elasticsearch()::stop);
        advance(5_000);
        Volume empty = new Volumes()
                .of(world.store()
                        .get(PersistentVolumeClaim.class, "data-es-master-0")
                        .orElseThrow());
        world.elasticsearch()
                .start(new EsNode(
                        "es-master-0",
                        empty.startedBy("8.19.4"),
                        "another",
                        "8.19.4",
                        List.of("master"),
                        empty,
                        false,
                        List.of("es-master-0"),
                        Optional.empty(),
                        Map.of()));
        assertBroken("OneBootstrap", () -> advance(5_000));
    }

    @Test
    void anAdministratorsFilterStays() {
        Map<String, String> settings =
                world.elasticsearch().routing().allocation().settings();
        settings.put("exclude._name", ForeignStateKept.FOREIGN_NODE);
        advance(5_000);
        settings.remove("exclude._name");
        assertBroken("ForeignStateKept", () -> advance(5_000));
    }

    @Test
    void nodesOfTwoZonesAreNotDownAtOnce() {
        String more = "placement: {zoneKey: topology.kubernetes.io/zone}\nupdate: {maxUnavailable: 2}\n";
        world = settled(SPEC + more, false, ReconciliationFactory.REAL);
        change(more + "config: {a.b: 1}");
        restart("es-data-0");
        String elsewhere = Stream.of("es-data-1", "es-data-2")
                .filter(n -> !zone(n).equals(zone("es-data-0")))
                .findFirst()
                .orElseThrow();
        assertBroken("OneZoneDown", () -> restart(elsewhere));
    }

    @Test
    void aNodeThatNoRuleBlocksIsHandled() {
        world = settled(SPEC, false, ReconciliationFactory.without(Set.of(NodeRule.Paused)));
        world.edit(Serialization.unmarshal(
                SPEC.replace("data, replicas: 3", "data, replicas: 4") + "paused: true", ElasticClusterSpec.class));
        assertBroken("WaitingHasReason", () -> advance(60_000));
    }

    @Test
    void aReconcileDoesNotThrow() {
        world = world(
                SPEC,
                false,
                steps -> new Reconciliation(steps, (cluster, seen, snapshots, known, now) -> {
                    throw new IllegalStateException("simulated");
                }));
        world.operator().start();
        assertBroken("ReconcileSucceeds", () -> advance(10_000));
    }

    private static World world(String spec, boolean knowsShutdowns, ReconciliationFactory factory) {
        return new World(
                new SeededRandom(1),
                Serialization.unmarshal(spec, ElasticClusterSpec.class),
                knowsShutdowns,
                factory,
                false);
    }

    private static World settled(String spec, boolean knowsShutdowns, ReconciliationFactory factory) {
        World world = world(spec, knowsShutdowns, factory);
        world.operator().start();
        for (int i = 0; i < 600 && !Convergence.differences(world).isEmpty(); i++) {
            advance(world, 1_000);
        }
        assertThat(Convergence.differences(world)).isEmpty();
        return world;
    }

    private void index(String name, int replicas) {
        index(name, 1, replicas);
    }

    private void index(String name, int primaries, int replicas) {
        world.elasticsearch().routing().create(new Index(name, primaries, replicas, false, 8_190_499, 1_000, Map.of()));
        for (int i = 0;
                i < 120 && world.elasticsearch().routing().unsettledShard().isPresent();
                i++) {
            advance(1_000);
        }
        assertThat(world.elasticsearch().routing().unsettledShard()).isEmpty();
    }

    private String zone(String node) {
        return world.store()
                .get(Pod.class, node)
                .map(p -> world.hosts().zones().get(p.getSpec().getNodeName()))
                .orElseThrow();
    }

    private List<String> holders(String index) {
        return world.elasticsearch().routing().shards().stream()
                .filter(s -> s.index().name().equals(index))
                .flatMap(s -> s.active().flatMap(c -> c.node().stream()))
                .map(EsNode::name)
                .toList();
    }

    /** Adds one line to the spec, and stops the operator as soon as it has updated the StatefulSets. */
    private void change(String line) {
        changeTo(SPEC + line);
    }

    private void changeTo(String spec) {
        world.resource().edit(Serialization.unmarshal(spec, ElasticClusterSpec.class));
        world.operator().specChanged();
        long generation = generation();
        for (int i = 0; i < 100 && generation() == generation; i++) {
            advance(10);
        }
        world.operator().stop();
    }

    private void change(String line, String broken) {
        assertBroken(broken, () -> change(line));
    }

    private long generation() {
        return world.store()
                .get(StatefulSet.class, "es-master")
                .orElseThrow()
                .getMetadata()
                .getGeneration();
    }

    private void restart(String node) {
        world.elasticsearch().routing().allocation().search().temporary().put(PartialResults.SEARCH, "false");
        deletePod(node);
    }

    private void deletePod(String node) {
        world.kubernetes().delete(world.store().get(Pod.class, node).orElseThrow());
    }

    private void scale(String name, int replicas) {
        StatefulSet set = world.store().get(StatefulSet.class, name).orElseThrow();
        world.kubernetes()
                .apply(new StatefulSetBuilder(set)
                        .editSpec()
                        .withReplicas(replicas)
                        .endSpec()
                        .build());
    }

    private void advance(long time) {
        advance(world, time);
    }

    private static void advance(World world, long time) {
        long end = world.clock().now() + time;
        while (world.clock().next(end)) {
            world.guarantees().check();
        }
    }

    private static void assertBroken(String guarantee, ThrowingCallable doing) {
        assertThatThrownBy(doing).isInstanceOf(Violation.class).hasMessageStartingWith(guarantee + ":");
    }
}
