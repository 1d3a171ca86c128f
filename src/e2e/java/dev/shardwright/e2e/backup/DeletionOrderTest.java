package dev.shardwright.e2e.backup;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.HeldRestores;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.SharedFolder;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import io.fabric8.kubernetes.client.CustomResource;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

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

    static Stream<List<Class<? extends CustomResource<?, ?>>>> orders() {
        return Stream.of(KINDS, List.of());
    }

    static Stream<List<Class<? extends CustomResource<?, ?>>>> otherOrders() {
        return Stream.of(
                List.of(SnapshotRepository.class, ElasticCluster.class, Restore.class, Snapshot.class),
                List.of(Snapshot.class, SnapshotRepository.class, Restore.class, ElasticCluster.class),
                List.of(Restore.class, Snapshot.class, SnapshotRepository.class, ElasticCluster.class));
    }

    @ParameterizedTest(name = "deletion in any order: {0}")
    @MethodSource("otherOrders")
    void noFinalizerHangsInOtherOrders(
            List<Class<? extends CustomResource<?, ?>>> order, TestNamespaces namespaces, Operator operator) {
        noFinalizerHangs(order, namespaces, operator);
    }

    @ParameterizedTest(name = "deletion in any order: {0} (an empty list deletes the namespace)")
    @MethodSource("orders")
    void noFinalizerHangs(
            List<Class<? extends CustomResource<?, ?>>> order, TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        TestNamespace namespace = namespaces.open("deletion");
        ClusterManifest manifest = SharedFolder.in(namespace)
                .mountedBy(ClusterManifest.load("single").named("es"));
        Resources resources = new Resources(namespace);
        resources.apply("SnapshotRepository", "es", """
                clusterRef: {name: es}
                fs: {location: %s/deletion}
                deletionPolicy: Deregister
                """.formatted(SharedFolder.PATH));
        Elastic api = namespace.apply(manifest).awaitGreen().elastic();
        api.index("logs", 1_000);
        resources.apply("Snapshot", "es", "repositoryRef: {name: es}\ndeletionPolicy: Delete\n");
        resources.await(Snapshot.class, "es", "Succeeded", "True", "Completed", SOON);
        HeldRestores.in(api);
        resources.apply("Restore", "es", """
                snapshotRef: {name: es}
                rename: {pattern: (.+), replacement: copy-$1}
                """);
        resources.await(Restore.class, "es", "Succeeded", "Unknown", "Restoring", SOON);

        if (order.isEmpty()) {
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
        } else {
            order.forEach(kind -> resources.delete(kind, "es", DELETION_TIMEOUT));
        }
    }
}
