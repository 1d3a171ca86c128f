package dev.shardwright.e2e.startup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The first sentence of Stalled says why a node does not start, and the rest what to do. */
@EndToEnd
@DisplayName("A node does not start")
@Tag("full")
class NodeDoesNotStartTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(4);

    /** One for each source of the cause. {@link MistakesStopNoNodeTest} checks the messages of all that end a container. */
    private static final Set<String> CRASH_LOOPS = Set.of(
            "a misspelled setting",
            "an option that Java does not know",
            "too little memory",
            "a failing init container");

    static Stream<StartMistake> mistakes() {
        return StartMistake.selected().stream()
                .filter(mistake -> !mistake.endsAContainer() || CRASH_LOOPS.contains(mistake.name()));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mistakes")
    void firstSentenceNamesTheCause(StartMistake mistake, TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        TestNamespace namespace = namespaces.open("start");
        Cluster cluster = namespace.apply(mistake.make(namespace, ClusterManifest.load("single"), "node"));

        String message = awaitReport(cluster, Pattern.compile(mistake.cause()));

        Console.print("  " + mistake + ": " + message);
        assertThat(message).startsWith("single-node-0: ");
        mistake.assertExplainedBy(message);
    }

    /** A wait for a host, a volume or an image is reported at once, but is True only after ten minutes. */
    private static String awaitReport(Cluster cluster, Pattern cause) {
        AtomicReference<Condition> found = new AtomicReference<>();
        Waiting.until("Stalled to report the node", TIMEOUT, cluster::progress, () -> {
            cluster.condition("Stalled")
                    .filter(stalled -> stalled.getStatus().equals("True")
                            || cause.matcher(stalled.getMessage()).find())
                    .ifPresent(found::set);
            return found.get() != null;
        });
        return found.get().getMessage();
    }
}
