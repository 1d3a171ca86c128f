package dev.shardwright.cli.takeover;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.base.elasticsearch.cluster.ClusterView;
import dev.shardwright.base.elasticsearch.cluster.ShardCopy;
import dev.shardwright.base.elasticsearch.cluster.Shutdowns;
import dev.shardwright.base.elasticsearch.settings.PartialResults;
import dev.shardwright.base.util.Json;
import dev.shardwright.cli.takeover.objects.Kind;
import dev.shardwright.cli.takeover.plan.TakeoverRecord;
import dev.shardwright.times.SuiteShare;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("a takeover in a simulated Kubernetes")
class TakeoverSimulationTest {
    static Stream<Arguments> ways() {
        return Stream.of(
                Arguments.of(Fixture.ECK, false),
                Arguments.of(Fixture.ELASTIC_CHART, false),
                Arguments.of(Fixture.TWO_RELEASES, false),
                Arguments.of(Fixture.ECK, true),
                Arguments.of(Fixture.ELASTIC_CHART, true),
                Arguments.of(Fixture.BITNAMI, true));
    }

    /** A share has one way with a full stop, and one without. */
    static Stream<Arguments> shareOfWays() {
        return SuiteShare.oneIn(4, ways().toList()).stream();
    }

    @ParameterizedTest(name = "{0}, full stop: {1}")
    @MethodSource("ways")
    @DisplayName("it is killed after each write, and still ends; one more run writes nothing")
    void killedAfterEachWrite(Fixture fixture, boolean fullStop) {
        World world = new World(fixture, fullStop, 1);
        assertThat(world.runInSingleWrites(false)).as(world::output).isEqualTo(ExitCode.DONE);
        assertMoved(world);
        assertThat(world.nodes.copiedInFull).isEmpty();

        int writes = world.writes;
        assertThat(world.forwards()).isEqualTo(ExitCode.DONE);
        assertThat(world.backwards()).isEqualTo(ExitCode.REFUSED);
        assertThat(world.writes).isEqualTo(writes);
    }

    @ParameterizedTest(name = "{0}, full stop: {1}")
    @MethodSource("ways")
    @DisplayName("no search is partial while a node moves, unless the user has chosen that")
    void searchesAreComplete(Fixture fixture, boolean fullStop) {
        World world = new World(fixture, fullStop, 1);
        assertThat(world.forwards()).isEqualTo(ExitCode.DONE);
        assertThat(world.output())
                .containsSubsequence("Turn partial search results off", "Stop ", "Allow partial search results again");
        assertThat(world.nodes.updates)
                .hasSize(2)
                .allMatch(update -> update.persistent().keySet().containsAll(PartialResults.SETTINGS));

        World chosen = new World(fixture, fullStop, 1);
        chosen.nodes.settings.put("search.default_allow_partial_results", "true");
        assertThat(chosen.forwards()).isEqualTo(ExitCode.DONE);
        assertThat(chosen.nodes.settings).isEqualTo(Map.of("search.default_allow_partial_results", "true"));
    }

    @ParameterizedTest(name = "{0}, full stop: {1}")
    @MethodSource("shareOfWays")
    @DisplayName("it goes back from each write until all nodes have moved, killed after each write on the way")
    void goesBackFromEachWrite(Fixture fixture, boolean fullStop) {
        for (int count = 1; ; count += SuiteShare.step(7)) {
            World world = new World(fixture, fullStop, count);
            Map<String, JsonNode> before = oldObjects(world);
            assertThat(world.runKilledAfter(count, false)).as(world::output).isEmpty();
            if (world.output().contains("All nodes have moved") || isCleaningUp(world)) {
                assertThat(world.backwards()).isEqualTo(ExitCode.REFUSED);
                assertThat(count).isGreaterThan(15);
                return;
            }
            assertThat(world.runInSingleWrites(true)).as(world::output).isEqualTo(ExitCode.DONE);
            assertBack(world, before);
        }
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest(name = "{0}, full stop: {1}")
    @MethodSource("shareOfWays")
    @DisplayName("it turns several times at random points")
    void turns(Fixture fixture, boolean fullStop) {
        for (int seed = 0; seed < 8; seed += SuiteShare.step(4)) {
            World world = new World(fixture, fullStop, seed);
            Random random = new Random(seed);
            world.runKilledAfter(10 + random.nextInt(15), false);
            for (int turn = 0; turn < 8; turn++) {
                assertThat(world.runKilledAfter(1 + random.nextInt(9), turn % 2 == 0))
                        .as(world::output)
                        .isNotEqualTo(Optional.of(ExitCode.STOPPED));
            }
            if (world.forwards() == ExitCode.REFUSED) {
                assertThat(world.backwards()).as(world::output).isEqualTo(ExitCode.DONE);
                assertThat(world.forwards()).as(world::output).isEqualTo(ExitCode.DONE);
            }
            assertMoved(world);
        }
    }

    @ParameterizedTest(name = "{0}, full stop: {1}")
    @MethodSource("shareOfWays")
    @DisplayName("a second run makes its writes between the requests of the first")
    void twoRuns(Fixture fixture, boolean fullStop) {
        World world = new World(fixture, fullStop, 3);
        world.runKilledAfter(6, false);
        Random random = new Random(3);
        Runnable controllers = world.api.beforeRead;
        world.api.beforeRead = new Runnable() {
            @Override
            public void run() {
                world.api.beforeRead = controllers;
                if (random.nextInt(20) == 0) {
                    world.runKilledAfter(1 + random.nextInt(2), false);
                }
                world.api.beforeRead = this;
            }
        };
        assertThat(world.forwards()).as(world::output).isEqualTo(ExitCode.DONE);
        assertMoved(world);
    }

    @Test
    @DisplayName("a run stops when another one turns the takeover")
    void anotherRunTurns() {
        World world = new World(Fixture.ECK, false, 1);
        world.afterWrite = () -> {
            if (world.api.find(Kind.CLAIM, "data-shop-default-0").isPresent()) {
                world.afterWrite = () -> {};
                world.runKilledAfter(2, true);
            }
        };
        assertThat(world.forwards()).isEqualTo(ExitCode.STOPPED);
        assertThat(world.output()).contains("Another run has changed the direction");
        assertThat(world.backwards()).isEqualTo(ExitCode.DONE);
    }

    @ParameterizedTest(name = "full stop: {0}")
    @ValueSource(booleans = {false, true})
    @DisplayName("if the new nodes never join, it stops with the cause and can go back")
    void newNodesDoNotJoin(boolean fullStop) {
        World world = new World(Fixture.ECK, fullStop, 1);
        Map<String, JsonNode> before = oldObjects(world);
        world.nodes.newNodesJoin = false;
        assertThat(world.forwards()).isEqualTo(ExitCode.STOPPED);
        assertThat(world.output()).contains(fullStop ? "No master is elected" : "shop-default-0 to join the cluster");
        assertThat(world.backwards()).as(world::output).isEqualTo(ExitCode.DONE);
        assertBack(world, before);
    }

    static Stream<Arguments> dangers() {
        return Stream.<Map.Entry<String, Consumer<World>>>of(
                        Map.entry(
                                "ECK manages",
                                world -> world.api.edit(Kind.ECK, "shop", json -> json.withObject("/metadata")
                                        .remove("annotations"))),
                        Map.entry("No master is elected", world -> world.nodes.answers = false),
                        Map.entry(
                                "the only copy of a shard of late",
                                world -> world.nodes.moreShards.add(new ShardCopy(
                                        "late",
                                        0,
                                        true,
                                        ShardCopy.State.STARTED,
                                        Optional.of("shop-es-default-1"),
                                        Optional.empty(),
                                        Optional.empty()))),
                        Map.entry(
                                "the health green",
                                world -> world.nodes.moreShards.add(new ShardCopy(
                                        "orders",
                                        0,
                                        false,
                                        ShardCopy.State.UNASSIGNED,
                                        Optional.empty(),
                                        Optional.empty(),
                                        Optional.empty()))))
                .map(danger -> Arguments.of(danger.getKey(), danger.getValue()));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("dangers")
    @DisplayName("the rules are checked again before the second node")
    void rulesHoldLater(String cause, Consumer<World> danger) {
        World world = new World(Fixture.ECK, false, 1);
        moveFirstNode(world);
        danger.accept(world);
        assertThat(world.forwards()).isEqualTo(ExitCode.STOPPED);
        assertThat(world.output()).contains(cause);
        assertThat(world.api
                        .require(Kind.STATEFUL_SET, "shop-es-default")
                        .at("/spec/replicas")
                        .asInt())
                .isEqualTo(2);
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest(name = "without the operator: {0}")
    @ValueSource(booleans = {false, true})
    @DisplayName("no node stops until the operator has prepared the cluster and the old nodes have its authority")
    void waitsForTrust(boolean withoutOperator) {
        World world = new World(Fixture.ELASTIC_CHART, false, 1);
        world.nodes.reloads = false;
        world.afterWrite = () -> world.api.operatorRuns = !withoutOperator;
        assertThat(world.forwards()).isEqualTo(ExitCode.STOPPED);
        assertThat(world.output())
                .contains(withoutOperator ? "the operator to prepare" : "to have the operator's authority");
        assertThat(world.endpoints()).hasSize(3);
    }

    @Test
    @DisplayName("an old StatefulSet that is scaled up again starts no node")
    void scaledUpAgain() {
        World world = new World(Fixture.ELASTIC_CHART, false, 1);
        moveFirstNode(world);
        world.api.edit(Kind.STATEFUL_SET, "elasticsearch-master", json -> json.withObject("/spec")
                .put("replicas", 3));
        world.settle();
        assertThat(world.api.require(Kind.POD, "elasticsearch-master-2").text("/status/phase"))
                .isEqualTo("Pending");
        assertThat(world.forwards()).isEqualTo(ExitCode.STOPPED);
        assertThat(world.output()).contains("Another client has raised the first number");
    }

    @ParameterizedTest(name = "after the first node: {0}")
    @ValueSource(booleans = {false, true})
    @DisplayName("ECK's resource is deleted: no volume is lost, and after the end clients keep their objects")
    void oldOwnerIsDeleted(boolean early) {
        World world = new World(Fixture.ECK, false, 1);
        if (early) {
            moveFirstNode(world);
            world.staysAvailable = false;
        } else {
            world.forwards();
        }
        world.api.remove(world.api.require(Kind.ECK, "shop"));
        world.settle();
        assertThat(world.forwards()).as(world::output).isEqualTo(ExitCode.DONE);
        assertThat(world.nodes.members.values())
                .containsExactlyInAnyOrder("shop-default-0", "shop-default-1", "shop-default-2");
        assertThat(world.api.require(Kind.CLUSTER, "shop").at("/spec").findValuesAsText("secretName"))
                .isNotEmpty()
                .allMatch(secret -> world.api.find(Kind.SECRET, secret).isPresent());
        if (!early) {
            assertThat(world.endpoints()).hasSize(3);
            assertThat(world.api.require(Kind.SECRET, "shop-es-elastic-user").labels())
                    .doesNotContainKey("eck.k8s.elastic.co/owner-name");
        }
    }

    @Test
    @DisplayName("what ECK has left in the cluster state is removed, and the user's settings stay")
    void removesLeftovers() {
        World world = new World(Fixture.ECK, false, 1);
        world.nodes.settings.putAll(Map.of(
                "cluster.routing.allocation.exclude._name", "none_excluded",
                "cluster.routing.allocation.enable", "all",
                "xpack.ml.max_lazy_ml_nodes", "2",
                "search.max_buckets", "9"));
        world.nodes.exclusions.add(new ClusterView.VotingExclusion("gone", "shop-es-default-3"));
        world.nodes.shutdowns.put("gone", new Shutdowns.Entry("gone", "REMOVE", "4711"));
        world.nodes.hasDesiredNodes = true;
        assertThat(world.forwards()).as(world::output).isEqualTo(ExitCode.DONE);
        assertThat(world.nodes.settings).containsOnlyKeys("search.max_buckets");
        assertThat(world.nodes.exclusions).isEmpty();
        assertThat(world.nodes.shutdowns).isEmpty();
        assertThat(world.nodes.hasDesiredNodes).isFalse();
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("a node is not stopped before Elasticsearch reports its shutdown as complete")
    void waitsForPlugins() {
        World world = new World(Fixture.ECK, false, 1);
        world.nodes.pluginsBusy = true;
        assertThat(world.forwards()).as(world::output).isNotEqualTo(ExitCode.DONE);
        assertThat(world.output()).contains("Elasticsearch to report the shutdown of");

        world.nodes.pluginsBusy = false;
        world.nodes.shutdowns.replaceAll((id, entry) -> new Shutdowns.Entry(id, entry.type(), entry.reason()));
        assertThat(world.forwards()).as(world::output).isEqualTo(ExitCode.DONE);
    }

    private static void moveFirstNode(World world) {
        while (world.api.all(Kind.CLUSTER).stream()
                .noneMatch(cluster -> cluster.at("/spec/nodePools/0/replicas").asInt() == 1)) {
            assertThat(world.runKilledAfter(1, false)).as(world::output).isEmpty();
        }
        world.settle();
    }

    private static boolean isCleaningUp(World world) {
        return world.api.all(Kind.CONFIG_MAP).stream()
                .flatMap(stored -> TakeoverRecord.read(Kind.CONFIG_MAP.read(stored.json())).stream())
                .anyMatch(record -> record.phase() != TakeoverRecord.Phase.MOVING);
    }

    /** Without ECK's seed hosts, which keep the name of the old Service. */
    private static Map<String, JsonNode> oldObjects(World world) {
        Map<String, JsonNode> objects = new TreeMap<>();
        for (Kind<?> kind : List.of(Kind.STATEFUL_SET, Kind.SECRET, Kind.CLAIM, Kind.CLUSTER, Kind.POD)) {
            world.api
                    .all(kind)
                    .forEach(object -> objects.put(
                            object.toString(),
                            Json.tree(List.of(
                                    object.labels(),
                                    object.at("/spec").toString(),
                                    object.at("/data").toString()))));
        }
        world.api
                .all(Kind.SERVICE)
                .forEach(service -> objects.put(
                        service.toString(),
                        Json.tree(List.of(
                                service.at("/spec/selector"),
                                service.at("/spec/ports")
                                        .valueStream()
                                        .map(port -> port.path("targetPort")
                                                .asText(port.path("port").asText()))
                                        .toList()))));
        world.api.all(Kind.CONFIG_MAP).forEach(map -> objects.put(map.toString(), Json.tree(map.labels())));
        return objects;
    }

    private static void assertBack(World world, Map<String, JsonNode> before) {
        world.settle();
        assertThat(oldObjects(world)).as(world::output).isEqualTo(before);
        assertClean(world);
    }

    private static void assertMoved(World world) {
        world.settle();
        assertThat(world.nodes.running())
                .as(world::output)
                .hasSize(world.nodes.roles.size())
                .allMatch(FakeNodes::isNew);
        assertThat(world.api.all(Kind.CLUSTER)).singleElement().satisfies(cluster -> {
            assertThat(cluster.at("/spec").has("takeover")).isFalse();
            assertThat(cluster.at("/spec").has("transport")).isFalse();
        });
        assertThat(world.api.all(Kind.VOLUME)).allMatch(volume -> volume.text("/spec/persistentVolumeReclaimPolicy")
                .equals("Retain"));
        assertThat(world.api.require(Kind.SERVICE, world.fixture.service).text("/spec/ports/0/targetPort"))
                .isEqualTo("9200");
        assertClean(world);
    }

    private static void assertClean(World world) {
        assertThat(world.nodes.recovered).isEqualTo(world.nodes.roles.keySet());
        assertThat(world.endpoints()).hasSize(world.fixture == Fixture.BITNAMI ? 1 : 3);
        assertThat(world.nodes.shutdowns).as(world::output).isEmpty();
        assertThat(world.nodes.settings).isEmpty();
        assertThat(world.nodes.oldNodesTrustNew).isFalse();
    }
}
