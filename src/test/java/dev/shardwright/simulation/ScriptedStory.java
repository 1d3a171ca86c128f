package dev.shardwright.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.cluster.observation.VolumeClaims;
import dev.shardwright.cluster.wordlists.WordListScene;
import dev.shardwright.simulation.elasticsearch.Copy;
import dev.shardwright.simulation.elasticsearch.EsNode;
import dev.shardwright.simulation.elasticsearch.Index;
import dev.shardwright.simulation.elasticsearch.Volume;
import dev.shardwright.simulation.guarantee.WordListsLoad;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Stories for situations that random stories rarely produce. In many of them, a single rule prevents a violation. */
enum ScriptedStory {
    /**
     * Two of the three initial masters cannot start yet, and the user scales down to one. The first master cannot form
     * a cluster without them.
     */
    INITIAL_MASTERS_REMOVED(spec("master: 3, data: 1"), d -> {
        d.await("master 1 scheduled", world -> ScriptRunner.host(world, "es-master-1")
                .isPresent());
        d.loseHostOf("es-master-1");
        d.await("master 2 scheduled", world -> ScriptRunner.host(world, "es-master-2")
                .isPresent());
        d.loseHostOf("es-master-2");
        d.advance(10_000);
        d.apply(spec("master: 1, data: 1"));
        d.advance(120_000);
        d.bringHostsBack();
    }),
    /**
     * The user removes a restarted node just when it rejoins the cluster and recovers its shards. Another removal cannot
     * start, so the operator already has the sizes of shards, and does not read them first.
     */
    NODE_REMOVED_WHILE_JOINING(spec("master: 1, data: 3, datas: 1"), d -> {
        d.settle();
        d.index(2, 3);
        d.settle();
        d.apply(spec("master: 1, data: 3", "update: {restartTrigger: now}"));
        d.await("data 2 gone", world -> world.member("es-data-2").isEmpty());
        d.await("data 2 back", world -> world.member("es-data-2").isPresent());
        d.apply(spec("master: 1, data: 2", "update: {restartTrigger: now}"));
        d.advance(60_000);
        d.apply(spec("master: 1, data: 3, datas: 1", "update: {restartTrigger: now}"));
    }),
    /** Both master nodes with the earlier version crash when the first one is upgraded, which then refuses them. */
    OLDER_MASTERS_CRASH(spec("master+data: 3"), d -> {
        d.world().operator().askNodes();
        d.settle();
        d.advance(60_000);
        d.apply(spec("master+data: 3").replaceFirst("version: [0-9.]+", "version: 8.19.21"));
        Predicate<EsNode> isUpgraded = node -> node.version().toString().equals("8.19.21");
        d.await("an upgraded node", world -> world.elasticsearch().liveMembers().stream()
                .anyMatch(isUpgraded));
        d.stopOperator();
        d.world().elasticsearch().liveMembers().stream()
                .filter(isUpgraded.negate())
                .forEach(node -> d.crash(node.name()));
        d.advance(60_000);
        d.startOperator();
    }),
    /** A node pauses for four minutes while its restart is pending. The cluster is green without it. */
    NODE_PAUSES(spec("master: 1, data: 3"), d -> {
        d.world().operator().askNodes();
        d.world().kubelets().reportTimes();
        d.settle();
        d.apply(spec("master: 1, data: 3", "update: {restartTrigger: now, maxUnavailable: 2, minReadySeconds: 120}"));
        d.await("data 2 gone", world -> world.member("es-data-2").isEmpty());
        d.await("data 2 back", world -> world.member("es-data-2").isPresent());
        d.advance(30_000);
        d.pause("es-data-0", 240_000);
    }),
    /** The user sets a setting with which Elasticsearch does not start, and takes it back. */
    MISTAKE_TAKEN_BACK(spec("master+data: 1", "update: {trial: Auto}"), d -> {
        d.settle();
        d.advance(60_000);
        d.apply(spec("master+data: 1", "config: {simulated.invalid: true}"));
        d.advance(120_000);
        d.apply(spec("master+data: 1"));
    }),
    /** The user adds a node in an upgrade whose snapshot cannot be taken, and then upgrades without one. */
    UPGRADE_WITHOUT_REPOSITORY(spec("master: 1, data: 1"), d -> {
        String upgraded = spec("master: 1, data: 2").replace("8.19.10", "8.19.21");
        d.settle();
        d.apply(upgraded + "update: {snapshotBeforeUpgrade: true, trial: Never}");
        d.awaitStalled("UpgradeBlocked");
        d.apply(upgraded + "update: {snapshotBeforeUpgrade: false, trial: Never}");
    }),
    /** The user adds a node while the cluster is paused. */
    SCALED_WHILE_PAUSED(spec("master: 1, data: 1"), d -> {
        d.settle();
        d.apply(spec("master: 1, data: 2", "paused: true"));
        d.advance(60_000);
        d.apply(spec("master: 1, data: 2"));
    }),
    /** A node is removed and the others are restarted, and plugins need a minute for each shutdown. */
    PLUGINS_ARE_BUSY(spec("master: 1, data: 3"), d -> {
        d.world().api().offerShutdowns();
        d.settle();
        d.world().elasticsearch().routing().registrations().letPluginsTake(60_000);
        d.apply(spec("master: 1, data: 2", "update: {restartTrigger: now}"));
    }),
    /** A restart, and then a hibernation, are requested just after a snapshot of twenty minutes has started. */
    SNAPSHOT_RUNS(spec("master: 1, data: 2"), d -> {
        d.settle();
        d.index(2, 1);
        for (String change : List.of("update: {restartTrigger: now}", "hibernate: true")) {
            d.settle();
            d.world().elasticsearch().runSnapshot(true);
            d.advance(6_000);
            d.apply(spec("master: 1, data: 2", change));
            d.advance(1_200_000);
            d.world().elasticsearch().runSnapshot(false);
        }
        d.await("the hibernation", world -> world.store().list(Pod.class).isEmpty());
        d.apply(spec("master: 1, data: 2"));
    }),
    /** Each node must run for five minutes before the next one restarts. */
    SLOW_RESTART(spec("master: 1, data: 2"), d -> {
        d.settle();
        d.index(2, 1);
        d.apply(spec("master: 1, data: 2", "update: {restartTrigger: now, minReadySeconds: 300}"));
    }),
    /** The pool of the only master is renamed, and maxSurge does not allow a second master. */
    ONLY_MASTER_RENAMED(spec("master: 1, data: 2", "update: {maxSurge: 0}"), d -> {
        d.settle();
        d.apply(spec("masters: 1, data: 2", "update: {maxSurge: 0}"));
    }),
    /** The Kubernetes node with the only copy of a shard fails, and the user removes that data node. */
    ONLY_COPY_UNAVAILABLE(spec("master: 1, data: 2"), d -> {
        d.settle();
        d.index(2, 0);
        d.settle();
        d.loseHostOf("es-data-1");
        d.advance(60_000);
        d.apply(spec("master: 1, data: 1"));
        d.advance(240_000);
        d.bringHostsBack();
    }),
    /** The user removes two nodes, and the one with the higher ordinal may be about to join the cluster. */
    HIGHER_NODE_JOINING(spec("master: 1, data: 3"), d -> {
        d.settle();
        d.deletePod("es-data-2");
        d.await("data 2 gone", world -> ScriptRunner.host(world, "es-data-2").isEmpty());
        d.await("data 2 scheduled", world -> ScriptRunner.host(world, "es-data-2")
                .isPresent());
        d.loseHostOf("es-data-2");
        d.apply(spec("master: 1, data: 1"));
        d.advance(180_000);
    }),
    /** Two nodes are drained, and the one with the higher ordinal takes longer. */
    HIGHER_NODE_SLOWER(spec("master: 1, data: 3"), d -> {
        d.settle();
        d.index(3, 0);
        d.settle();
        d.apply(spec("master: 1, data: 1"));
    }),
    /** The user renames the pool of all data nodes while the operator is stopped. */
    POOL_RENAMED(spec("master: 1, data: 2"), d -> {
        d.settle();
        d.stopOperator();
        d.apply(spec("master: 1, datas: 2"));
        d.advance(40_000);
        d.startOperator();
    }),
    /** Two pools are scaled down by one master each. */
    TWO_MASTERS_REMOVED(spec("master: 2, masters: 3, data: 1"), d -> {
        d.settle();
        d.apply(spec("master: 1, masters: 2, data: 1"));
    }),
    /** Two nodes without shards have the same role, and maxUnavailable would allow both to restart at once. */
    TIER_WITHOUT_SHARDS(spec("master: 1, data: 2, ingest: 2", "update: {maxUnavailable: 2}"), d -> {
        d.settle();
        d.stopOperator();
        d.apply(spec("master: 1, data: 2, ingest: 2", "update: {maxUnavailable: 2, restartTrigger: now}"));
        d.advance(40_000);
        d.startOperator();
    }),
    /** A shard relocates slowly to a new node, and the user requests a restart. */
    SHARD_MOVES_SLOWLY(spec("master: 1, data: 2"), d -> {
        d.settle();
        d.index(4, 1);
        d.settle();
        d.apply(spec("master: 1, data: 3"));
        d.await("a relocation", world -> isMoving(world));
        d.advance(World.MAX_FACTS_AGE + 1_000);
        d.apply(spec("master: 1, data: 3", "update: {restartTrigger: now}"));
    }),
    /** An index without replicas holds back the upgrade of the warm tier, until the user adds one. */
    COLDER_TIER_BLOCKED(spec("master: 1, data_warm: 2, data_hot+data_content: 2"), d -> {
        d.settle();
        d.index("old", 4, Map.of(Index.TIERS, "data_warm"));
        d.settle();
        d.apply(spec("master: 1, data_warm: 2, data_hot+data_content: 2").replace("8.19.10", "8.19.21"));
    }),
    /** Three nodes have a copy of a shard, and maxUnavailable would allow two of them to restart at once. */
    SHARD_ON_ALL_NODES(spec("master: 1, data: 3", "update: {maxUnavailable: 2}"), d -> {
        d.settle();
        d.index(1, 2);
        d.advance(30_000);
        d.settle();
        d.apply(spec("master: 1, data: 3", "update: {maxUnavailable: 2, restartTrigger: now}"));
    }),
    /** Nodes without shards are restarted: only maxUnavailable keeps them from restarting at once. */
    EMPTY_NODES_RESTARTED(spec("master: 1, data: 3"), d -> {
        d.settle();
        d.apply(spec("master: 1, data: 3", "update: {restartTrigger: now}"));
    }),
    /** For a minute, the StatefulSet cannot be updated: a new pod would run the old spec. */
    STATEFUL_SET_NOT_UPDATED(spec("master: 1, data: 2"), d -> {
        d.settle();
        d.failCalls("apply StatefulSet es-data");
        d.apply(spec("master: 1, data: 2", "update: {restartTrigger: now}"));
        d.advance(60_000);
        d.failCalls();
    }),
    /** Two nodes may restart at once, but each is in another zone. */
    ZONES_RESTARTED(spec("master: 1, data: 3", "placement: {zoneKey: topology.kubernetes.io/zone}"), d -> {
        d.settle();
        d.apply(spec(
                "master: 1, data: 3",
                "placement: {zoneKey: topology.kubernetes.io/zone}\nupdate: {maxUnavailable: 2, restartTrigger: now}"));
    }),
    /** The spec mounts a ConfigMap with a broken word list, and then another one. */
    WORD_LIST_BROKEN(spec("master: 1, data: 2"), d -> {
        d.settle();
        d.index(2, 1);
        d.settle();
        d.apply(withWords(WordListsLoad.BROKEN));
        assertThat(d.awaitStalled("WordListBroken")).contains("a new pod of pool data cannot open the index");
        d.apply(withWords("words"));
    }),
    /** One of three masters is removed while the others need a restart. */
    VOTERS_CHANGE_BEFORE_RESTART(spec("master+data: 3"), d -> {
        d.settle();
        d.apply(spec("master+data: 2", "update: {restartTrigger: now}"));
    }),
    /** A StatefulSet is deleted without its pods while the operator is stopped, and two of the pods must be removed. */
    PODS_ORPHANED_WHILE_SHRINKING(spec("master: 1, data: 4"), d -> {
        d.settle();
        d.index(4, 0);
        d.settle();
        d.stopOperator();
        d.apply(spec("master: 1, data: 2"));
        d.orphanPodsOf("es-data");
        d.startOperator();
    }),
    /** StatefulSets are deleted without their pods, and the spec does not change. */
    PODS_ORPHANED(spec("master: 3, data: 2"), d -> {
        d.settle();
        d.index(2, 1);
        d.settle();
        d.stopOperator();
        d.orphanPodsOf("es-master");
        d.orphanPodsOf("es-data");
        d.startOperator();
    }),
    /** A StatefulSet is deleted without its pods, and the spec no longer has its pool. */
    PODS_OF_A_DROPPED_POOL_ORPHANED(spec("master: 1, data: 2"), d -> {
        d.settle();
        d.index(2, 0);
        d.settle();
        d.stopOperator();
        d.apply(spec("master: 1, datas: 2"));
        d.orphanPodsOf("es-data");
        d.startOperator();
    }),
    /** Labels of all objects are added, changed during a rolling restart, and removed from a pool that shrinks. */
    LABELS_CHANGED(spec("master: 3, data: 3"), d -> {
        d.settle();
        d.apply(spec("master: 3, data: 3", "metadata: {labels: {team: a}}"));
        d.settle();
        d.await("label a", world -> ScriptedStory.allHave(world, "a"));
        d.apply(spec("master: 3, data: 3", "metadata: {labels: {team: b}}", "update: {restartTrigger: now}"));
        d.settle();
        d.await("label b", world -> ScriptedStory.allHave(world, "b"));
        d.apply(spec("master: 3, data: 2"));
        d.settle();
        d.await("no label", world -> ScriptedStory.allHave(world, null));
    }),
    /** A sidecar container cannot start in any pod of a new cluster, until the user corrects its image. */
    HELPER_BROKEN_FROM_THE_START(withHelper("nowhere/help:1", "master: 3, data: 2"), d -> {
        assertThat(d.awaitStalled("NodesFailing")).contains("container help cannot be pulled");
        d.advance(180_000);
        d.apply(withHelper("help:1", "master: 3, data: 2"));
    }),
    /** A change breaks the sidecar container in a running cluster. The rollout stops after one node. */
    HELPER_BROKEN_LATER(withHelper("help:1", "master: 3, data: 3"), d -> {
        d.settle();
        d.index(2, 1);
        d.settle();
        d.apply(withHelper("nowhere/help:2", "master: 3, data: 3"));
        assertThat(d.awaitStalled("NodesFailing")).contains("container help cannot be pulled");
        d.advance(300_000);
        d.await(
                "exactly one pod with the broken sidecar",
                world -> world.store().list(Pod.class).stream()
                                .filter(p -> p.getSpec().getContainers().stream()
                                        .anyMatch(c -> c.getImage().startsWith("nowhere/")))
                                .count()
                        == 1);
        d.apply(withHelper("help:3", "master: 3, data: 3"));
    }),
    /** Clusters es-ingest and es-data were deleted. Their volume claims have names that pools of this cluster need. */
    VOLUMES_OF_ANOTHER_CLUSTER(spec("master: 1, ingest+data: 1"), d -> {
        d.keepClaim("es-ingest", "data", 0);
        assertThat(d.awaitStalled("NameTaken")).contains("data-es-ingest-data-0 (of ElasticCluster es-ingest)");
        d.loseClaimOf("es-ingest-data-0");
        d.settle();
        d.keepClaim("es-data", "ingest", 1);
        d.apply(spec("master: 1, ingest+data: 1, data+ingest: 2"));
        assertThat(d.awaitStalled("NameTaken")).contains("data-es-data-ingest-1 (of ElasticCluster es-data)");
        d.apply(spec("master: 1, ingest+data: 1, data+ingest: 1"));
        d.settle();
        d.apply(spec("master: 1, ingest+data: 1, data+ingest: 2"));
        d.awaitStalled("NameTaken");
        d.apply(spec("master: 1, ingest+data: 1, data: 2"));
    }),
    /** The cluster is deleted and applied again with a renamed master pool. Then the user restores the old name. */
    MASTERS_RENAMED_OVER_KEPT_VOLUMES(spec("master: 3, data: 1"), d -> {
        d.settle();
        d.applyAnew(spec("masters: 3, data: 1"));
        assertThat(d.awaitStalled("CannotElectMaster"))
                .contains("data-es-master-0, data-es-master-1, data-es-master-2", "es-masters-0");
        d.apply(spec("master: 3, data: 1"));
    }),
    /**
     * The cluster is applied again with a renamed master pool, but a volume claim of that pool exists already, and its
     * content is unknown.
     */
    MASTERS_RENAMED_OVER_VOLUMES_OF_BOTH(spec("master: 3, data: 1"), d -> {
        d.settle();
        d.keepClaim("es", "masters", 0);
        d.applyAnew(spec("masters: 3, data: 1"));
        assertThat(d.awaitStalled("CannotElectMaster"))
                .contains("used by no node: data-es-master-0", "New, without the cluster state: data-es-masters-0");
        d.apply(spec("master: 3, data: 1"));
    }),
    /**
     * {@code kubectl delete pvc --all} while all nodes run. An index has no replica: it may be unavailable, but must
     * not be lost.
     */
    CLAIMS_DELETED(spec("master: 3, data: 3"), d -> {
        d.settle();
        d.index(2, 0);
        d.settle();
        d.apply(spec("master: 3, data: 3", "update: {ignoreRules: [OnlyCopyOfShard]}"));
        d.deleteClaims();
        assertThat(d.awaitStalled("DataWouldBeLost")).contains("it has the only started copy of index");
        d.apply(spec("master: 3, data: 3"));
        d.settle();
        d.await("new volumes", ScriptedStory::noClaimIsDeleted);
    }),
    /** Two of three masters lose their volumes at once. The user later restores the volumes. */
    MASTERS_LOST(spec("master: 3, data: 1"), d -> {
        d.settle();
        // Simulated pods do not show that they have been ready, so the first pod of a late master would count as empty.
        d.apply(spec("master: 3, data: 1", "update: {restartTrigger: once}"));
        d.settle();
        List<Volume> lost = Stream.of("es-master-1", "es-master-2")
                .flatMap(node -> d.loseClaimOf(node).stream())
                .toList();
        assertThat(d.awaitStalled("CannotElectMaster"))
                .contains(
                        "In use: data-es-master-0.",
                        "New, without the cluster state: data-es-master-1, data-es-master-2.");
        d.applyAnew(spec("master: 3, data: 1"), lost);
    }),
    /** The cluster is deleted and applied again with one of its three masters, and then with all three. */
    MASTERS_LEFT_OUT(spec("master: 3, data: 1"), d -> {
        d.settle();
        d.applyAnew(spec("master: 1, data: 1"));
        assertThat(d.awaitStalled("CannotElectMaster")).contains("used by no node: data-es-master-1, data-es-master-2");
        d.apply(spec("master: 3, data: 1"));
    }),

    /** A cluster is taken over after a full stop, and some of its nodes go back in between. */
    TAKEOVER_BACK_AND_FORTH(spec(TakeoverScripts.POOLS), TakeoverScripts::backAndForth),

    /** spec.takeover is removed before a node has moved. */
    TAKEOVER_ENDED_TOO_EARLY(spec(TakeoverScripts.POOLS), TakeoverScripts::endedTooEarly),

    /** A pool of data nodes and one of master nodes get replicas: 0. */
    POOLS_EMPTIED(spec("master+data: 3, data: 2, master: 2"), d -> {
        d.settle();
        d.index(4, 1);
        d.settle();
        d.apply(spec("master+data: 3, data: 0, master: 0"));
    });

    private final String first;
    private final Consumer<ScriptRunner> script;

    ScriptedStory(String first, Consumer<ScriptRunner> script) {
        this.first = first;
        this.script = script;
    }

    /** The initial spec. */
    String first() {
        return first;
    }

    /** The steps of the story. After them, the cluster must converge to the last spec. */
    Consumer<ScriptRunner> script() {
        return script;
    }

    private static boolean allHave(World world, String team) {
        return Stream.concat(
                        world.store().list(Pod.class).stream(),
                        world.store().list(PersistentVolumeClaim.class).stream())
                .allMatch(o -> Objects.equals(o.getMetadata().getLabels().get("team"), team));
    }

    private static boolean noClaimIsDeleted(World world) {
        return world.store().list(PersistentVolumeClaim.class).stream().noneMatch(VolumeClaims::isDeleted);
    }

    private static boolean isMoving(World world) {
        return world.elasticsearch().routing().shards().stream()
                .flatMap(s -> s.copies().stream())
                .anyMatch(Copy::isMoving);
    }

    /** A spec with a sidecar container in each pod. */
    private static String withHelper(String image, String pools) {
        return spec(pools)
                .replace(
                        "storage:",
                        "podTemplate: {spec: {containers: [{name: help, image: '" + image + "'}]}}, storage:");
    }

    /** Builds a spec from pools such as {@code master: 3} and more lines. A pool's name also gives its roles. */
    static String spec(String pools, String... more) {
        StringBuilder yaml = new StringBuilder("version: 8.19.10\nnodePools:\n");
        for (String pool : pools.split(", ", -1)) {
            String[] parts = pool.split(": ", -1);
            yaml.append("- {name: %s, replicas: %s, roles: [%s], storage: {size: 1Gi}}\n"
                    .formatted(
                            parts[0].replace('+', '-').replace('_', '-'),
                            parts[1],
                            parts[0].replaceAll("s$", "").replace('+', ',')));
        }
        return yaml.append(String.join("\n", more)).toString();
    }

    private static String withWords(String configMap) {
        return spec("master: 1, data: 2")
                .replace(
                        "roles: [data],",
                        "roles: [data], "
                                + WordListScene.mount("configMap: {name: " + configMap + ", optional: true}", "")
                                + ",");
    }
}
