package dev.shardwright.e2e.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;

/** The restart of all nodes that a takeover is compared with. */
public final class RollingRestart {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private RollingRestart() {}

    /** Changes a setting of all nodes, and returns the time until the cluster is green with it. */
    public static double seconds(Cluster cluster) {
        Collection<String> before = cluster.awaitSettled(TIMEOUT).incarnations().values();
        Instant began = Instant.now();
        cluster.resource().patch(PatchContext.of(PatchType.JSON_MERGE), """
                {"spec": {"config": {"node.attr.restarted": "once"}}}""");
        cluster.awaitSettled(TIMEOUT);
        double seconds = Duration.between(began, Instant.now()).toMillis() / 1000.0;
        assertThat(cluster.incarnations().values()).hasSameSizeAs(before).doesNotContainAnyElementsOf(before);
        return seconds;
    }
}
