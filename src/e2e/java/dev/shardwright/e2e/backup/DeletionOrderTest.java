package dev.shardwright.e2e.backup;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.external.SharedFolder;
import dev.shardwright.server.HeldRestores;
import io.fabric8.kubernetes.client.CustomResource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Resources can be deleted in any order, and no finalizer blocks the deletion. */
@EndToEnd
@Tag("full")
@Order(EndToEnd.LONG + 5)
@DisplayName("Deletion in any order")
class DeletionOrderTest {
    private static final Duration SOON = Duration.ofMinutes(3);
    private static final Duration DELETION_TIMEOUT = Duration.ofSeconds(30);

    private static final List<Class<? extends CustomResource<?, ?>>> KINDS =
            List.of(ElasticCluster.class, SnapshotRepository.class, Snapshot.class, Restore.class);

    /** By the name of the resources that are deleted in this order. All orders share one cluster. */
    private static final Map<String, List<Class<? extends CustomResource<?, ?>>>> ORDERS = Map.of(
            "cluster-first", KINDS,
            "repository-first", List.of(SnapshotRepository.class, ElasticCluster.class, Restore.class, Snapshot.class),
            "snapshot-first", List.of(Snapshot.class, SnapshotRepository.class, Restore.class, ElasticCluster.class),
            "restore-first", List.of(Restore.class, Snapshot.class, SnapshotRepository.class, ElasticCluster.class));

    @Test
    @DisplayName("deletion in any order: the cluster, the repository, the Snapshot or the Restore first")
    void noFinalizerHangs(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        Resources resources = startRestores(namespaces.open("deletion"), ORDERS.keySet());

        ORDERS.forEach((name, order) -> order.subList(0, order.indexOf(ElasticCluster.class))
                .forEach(kind -> resources.delete(kind, name, DELETION_TIMEOUT)));
        resources.delete(ElasticCluster.class, "es", DELETION_TIMEOUT);
        ORDERS.forEach((name, order) -> order.subList(order.indexOf(ElasticCluster.class) + 1, order.size())
                .forEach(kind -> resources.delete(kind, name, DELETION_TIMEOUT)));
    }

    @Test
    @DisplayName("deletion in any order: the whole namespace")
    void noFinalizerHoldsTheNamespace(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        TestNamespace namespace = namespaces.open("deletion");
        Resources resources = startRestores(namespace, Set.of("es"));

        namespace.client().namespaces().withName(namespace.name()).delete();

        // Kubernetes deletes the pods first, and marks the other objects for deletion afterwards.
        KINDS.forEach(kind -> {
            Waiting.until(
                    kind.getSimpleName() + " marked for deletion",
                    SOON,
                    () -> resources.state(kind, "es", ""),
                    () -> resources.find(kind, "es").stream().allMatch(CustomResource::isMarkedForDeletion));
            resources.awaitGone(kind, "es", DELETION_TIMEOUT);
        });
    }

    /** Creates the cluster "es", and for each name a repository, a Snapshot and a Restore that does not end. */
    private static Resources startRestores(TestNamespace namespace, Set<String> names) {
        ClusterManifest manifest = SharedFolder.in(namespace)
                .mountedBy(ClusterManifest.load("single").named("es"));
        Resources resources = new Resources(namespace);
        for (String name : names) {
            resources.apply("SnapshotRepository", name, """
                    clusterRef: {name: es}
                    fs: {location: %s/%s}
                    deletionPolicy: Deregister
                    """.formatted(SharedFolder.PATH, name));
        }
        Elastic api = namespace.apply(manifest).awaitGreen().elastic();
        api.index("logs", 1_000);
        for (String name : names) {
            resources.apply("Snapshot", name, "repositoryRef: {name: %s}\ndeletionPolicy: Delete".formatted(name));
        }
        names.forEach(name -> resources.await(Snapshot.class, name, "Succeeded", "True", "Completed", SOON));
        HeldRestores.in(api);
        for (String name : names) {
            resources.apply("Restore", name, """
                    snapshotRef: {name: %s}
                    rename: {pattern: (.+), replacement: %s-$1}
                    """.formatted(name, name));
            resources.await(Restore.class, name, "Succeeded", "Unknown", "Restoring", SOON);
        }
        return resources;
    }
}
