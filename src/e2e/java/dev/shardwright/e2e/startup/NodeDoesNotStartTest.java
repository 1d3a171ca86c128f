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
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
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
    private static final Pattern END_OF_SENTENCE = Pattern.compile("\\. (?=[A-Z])");

    @ParameterizedTest(name = "{0}")
    @MethodSource("dev.shardwright.e2e.startup.StartMistake#selected")
    void firstSentenceNamesTheCause(StartMistake mistake, TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        TestNamespace namespace = namespaces.open("start");
        Cluster cluster = namespace.apply(mistake.make(namespace, ClusterManifest.load("single"), "node"));

        String message = awaitReport(cluster, Pattern.compile(mistake.cause()));

        Console.print("  " + mistake + ": " + message);
        List<String> sentences = List.of(END_OF_SENTENCE.split(message, 2));
        assertThat(sentences).as(message).hasSize(2);
        assertThat(sentences.getFirst()).startsWith("single-node-0: ").containsPattern(mistake.cause());
        assertThat(sentences.getLast()).contains(mistake.advice());
        assertThat(message).doesNotContain(".java:", "fatal exception", "CrashLoopBackOff");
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
