package dev.shardwright.e2e.combinations;

import static dev.shardwright.e2e.combinations.Shop.NAME;
import static dev.shardwright.e2e.harness.versions.ElasticsearchVersions.AVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.KibanaResource;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Permissions;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each kind works with each situation of its cluster, or says why it cannot. The witness checks each green status. */
@EndToEnd
@Tag("full")
@DisplayName("Combinations")
@Order(EndToEnd.LONGEST)
class CombinationsTest {
    /** A run of the schedule is due in this time. */
    private static final Duration ONE_RUN = Duration.ofSeconds(70);

    static List<Combination> table() {
        return SuiteShare.rotating(Combination.TABLE, 2);
    }

    @Execution(ExecutionMode.CONCURRENT)
    @ParameterizedTest(name = "{0}")
    @MethodSource("table")
    @DisplayName("each kind works with")
    void eachKindWorks(Combination row, TestNamespaces namespaces, Operator operator) {
        TestNamespace namespace = namespaces.open("combination");
        new Permissions(operator.awaitReady(), namespace).grant("drill-clusters");
        KibanaResource.provideImages(AVAILABLE.newest());
        Cluster cluster = Clusters.create(namespace, row);
        ClusterManifest manifest = ClusterManifest.of(cluster);
        Shop shop = new Shop(cluster, row);

        if (row.has(Situation.PAUSED)) {
            applyWhilePaused(cluster, manifest, shop);
        } else {
            shop.apply();
        }

        if (row.has(Situation.PAUSED)) {
            shop.useEachKindWithoutDrill();
            pause(cluster, manifest);
        }
        if (row.has(Situation.HIBERNATED)) {
            shop.useEachKindWithoutDrill();
            hibernateAndStart(cluster, manifest, shop);
        }
        if (row.has(Situation.KEPT_VOLUMES)) {
            shop.useEachKindWithoutDrill();
            deleteAndApply(cluster, manifest, shop);
        }
        shop.useEachKind();
    }

    /** A paused cluster gets no new logins and roles, so a new resource may have to wait. */
    private static void applyWhilePaused(Cluster cluster, ClusterManifest manifest, Shop shop) {
        pause(cluster, manifest);
        shop.apply();
        awaitEachKind(
                cluster,
                "to work or to name the pause",
                ready -> ready.getStatus().equals("True") || ready.getMessage().contains("paused"));
        cluster.namespace().apply(manifest.put("/paused", "false"));
    }

    private static void pause(Cluster cluster, ClusterManifest manifest) {
        cluster.namespace().apply(manifest.put("/paused", "true"));
        cluster.await("Reconciling", "False", Shop.SOON);
    }

    private static void hibernateAndStart(Cluster cluster, ClusterManifest manifest, Shop shop) {
        Resources resources = new Resources(cluster.namespace());
        cluster.namespace().apply(manifest.put("/hibernate", "true"));
        awaitEachKind(
                cluster, "to name the hibernation", ready -> ready.getReason().equals("ClusterHibernated"));
        shop.applyRestore("waiting");
        resources.await(Restore.class, "waiting", "Succeeded", "Unknown", "ClusterHibernated", Shop.SOON);

        List<String> runs = runs(resources);
        Waiting.during(
                "no run starts", ONE_RUN, () -> runs(resources).toString(), () -> runs.containsAll(runs(resources)));
        assertThat(Shop.KINDS).allSatisfy(kind -> assertThat(resources.state(kind, NAME, "Stalled"))
                .doesNotContain("Stalled=True"));

        cluster.namespace().apply(manifest.put("/hibernate", "false")).awaitGreen();
        shop.awaitRestored("waiting");
    }

    /** The new resource adopts the volume, and has other passwords and certificates. */
    private static void deleteAndApply(Cluster cluster, ClusterManifest manifest, Shop shop) {
        String uuid = cluster.uuid();
        cluster.delete();
        awaitEachKind(cluster, "not to be ready", ready -> !ready.getStatus().equals("True"));
        shop.applyRestore("waiting");

        assertThat(cluster.namespace().apply(manifest).awaitGreen().uuid()).isEqualTo(uuid);
        shop.awaitRestored("waiting");
    }

    private static void awaitEachKind(Cluster cluster, String what, Predicate<Condition> wanted) {
        Resources resources = new Resources(cluster.namespace());
        for (var kind : Shop.KINDS) {
            Waiting.until(
                    kind.getSimpleName() + " " + what, Shop.SOON, () -> resources.state(kind, NAME, ""), () -> resources
                            .condition(kind, NAME, "Ready")
                            .filter(wanted)
                            .isPresent());
            Console.print("  " + kind.getSimpleName() + " " + resources.state(kind, NAME, "Ready"));
            resources.checkClaims(kind, NAME);
        }
    }

    private static List<String> runs(Resources resources) {
        return resources.all(Snapshot.class).stream()
                .map(snapshot -> snapshot.getMetadata().getName())
                .toList();
    }
}
