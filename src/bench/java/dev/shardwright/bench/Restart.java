package dev.shardwright.bench;

import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Requests;
import dev.shardwright.e2e.harness.Waiting;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Deletes the operator's pod while many idle clusters exist, and measures how long the new pod takes to reconcile all
 * of them.
 */
final class Restart {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final int SECONDS = 60;

    private Restart() {}

    static List<Line> measure(Installation installation, int clusters) {
        Pod old = installation.operatorPod();
        Instant began = Instant.now();
        installation
                .client()
                .pods()
                .inNamespace(Operator.NAMESPACE)
                .withName(old.getMetadata().getName())
                .delete();
        long[] seen = {0};
        Waiting.until("every cluster seen again", TIMEOUT, () -> seen[0] + " of " + clusters, () -> {
            Pod now = installation.operatorPod();
            boolean another =
                    !now.getMetadata().getUid().equals(old.getMetadata().getUid());
            seen[0] = another ? OperatorEndpoint.of(now.getStatus().getPodIP()).clustersSeen() : 0;
            return seen[0] >= clusters;
        });
        Instant again = Instant.now();
        NoMoreWrites.await(installation);
        Requests made = installation.requests(began, Instant.now());
        Requests children = RequestSummary.toChildren(made);
        int others = made.writes().size() - children.size();
        return List.of(
                Line.of(
                        "restart-seconds",
                        "operator's pod deleted: until every cluster was seen again",
                        Duration.between(began, again).toMillis() / 1000.0,
                        "s",
                        Goal.atMost(SECONDS)),
                Line.of("restart-writes", "writes to what belongs to clusters", children.size(), "", Goal.exactly(0))
                        .detail(children.toString()),
                Line.of("restart-other-writes", "writes of their status and of events", others, "")
                        .detail(made.writes().toString()));
    }
}
