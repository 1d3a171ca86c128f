package dev.shardwright.e2e.restart;

import static dev.shardwright.e2e.harness.Changes.EVERY_NODE;
import static dev.shardwright.e2e.harness.Changes.applyAndWait;
import static dev.shardwright.e2e.harness.Changes.podNames;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.clients.WrittenIndex;
import dev.shardwright.e2e.harness.observe.ChangeMonitor;
import dev.shardwright.e2e.harness.run.Figures;
import dev.shardwright.e2e.harness.run.Leftovers;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A user reverts the spec in the middle of an operation. */
@EndToEnd
@DisplayName("Spec reverted in the middle")
@Tag("full")
class RevertedSpecTest {
    private static final Duration BEGINNING = Duration.ofMinutes(3);

    private static Cluster cluster;
    private static Leftovers before;
    private static int runs;

    @BeforeAll
    static void runningCluster(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        cluster = namespaces.open("reverted").apply(Operation.START).awaitSettled(Cluster.FORMATION);
        Leftovers.addForeignExclusions(cluster);
        before = Leftovers.before(cluster);
    }

    static List<Operation> operations() {
        return SuiteShare.rotating(Operation.all().toList(), 2);
    }

    @ParameterizedTest(name = "{0}, reverted in the middle")
    @MethodSource("operations")
    @DisplayName("reverted in the middle: ends at the reverted spec, nothing left over:")
    void revert(Operation operation, Figures figures) {
        Set<String> nodes = podNames(cluster);
        Map<String, String> incarnations = cluster.incarnations();
        String index = "run-" + ++runs;

        try (ChangeMonitor monitor = ChangeMonitor.of(cluster, WrittenIndex.replicated(index))) {
            cluster.namespace().apply(operation.wanted());
            Waiting.until(operation + ", half done", BEGINNING, cluster::progress, () -> operation
                    .inProgress()
                    .test(cluster, incarnations));
            Console.print("  reverted when: " + cluster.progress());

            applyAndWait(cluster, Operation.START, EVERY_NODE);

            assertThat(podNames(cluster)).isEqualTo(nodes);
            assertThat(revisionsOfPods()).isEqualTo(revisionsWanted());
            before.awaitUnchanged(cluster);
            monitor.finishAndVerify(figures, "reverted-" + operation.name().replace(' ', '-'));
        }
        cluster.elastic().send("DELETE", "/" + index, null);
    }

    private static Set<String> revisionsOfPods() {
        return cluster.pods().stream()
                .map(Pod::getMetadata)
                .map(m -> m.getAnnotations().get(Labels.REVISION))
                .collect(Collectors.toSet());
    }

    private static Set<String> revisionsWanted() {
        return cluster.statefulSets().stream()
                .map(StatefulSet::getSpec)
                .map(s -> s.getTemplate().getMetadata().getAnnotations().get(Labels.REVISION))
                .collect(Collectors.toSet());
    }
}
