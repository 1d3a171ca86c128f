package dev.shardwright.e2e.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.HandoverStatus;
import dev.shardwright.api.HandoverStatus.Stage;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.Disturbs;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.run.Disturbance;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Moves the work from site to site under writers. -Dswitches=10 sets the number of switches. */
@EndToEnd
@Tag("full")
@Isolated
@Order(EndToEnd.LONGEST)
@Disturbs({Disturbance.OPERATOR, Disturbance.HOSTS})
@DisplayName("A planned switch")
class PlannedSwitchTest {
    private static final Duration SOON = Duration.ofMinutes(4);

    private final Set<String> confirmed = new HashSet<>();
    private long confirmedUnderTheBlock;

    @Test
    @DisplayName("each confirmed write is on the new site, also of a slow bulk request, and if the operator is killed")
    void eachConfirmedWriteIsOnTheNewSite(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        SitePair sites = new SitePair(namespaces.open("switch"), 3);
        sites.serving().elastic().send("PUT", "/app-unrefreshed", "{\"settings\": {\"refresh_interval\": -1}}");

        sites.handOver();
        assertThat(sites.serving().elastic().refusal("POST", "/app-orders/_doc", "{}"))
                .contains("cluster read-only");
        sites.giveUp();
        sites.serving().elastic().send("POST", "/app-orders/_doc", "{}");
        sites.serving().await("Ready", "True", SOON);

        for (int round = 1; round <= Integer.getInteger("switches", 2); round++) {
            switchOnce(sites, operator, round);
        }
        assertThat(confirmedUnderTheBlock)
                .as("writes that were running at a block")
                .isPositive();
    }

    private void switchOnce(SitePair sites, Operator operator, int round) {
        Cluster old = sites.serving();
        // Only the slow documents of the last round are kept, so that each round takes the same time.
        old.elastic().send("DELETE", "/app-slow?ignore_unavailable=true", null);
        confirmed.removeIf(id -> id.startsWith("app-slow/"));
        old.elastic().send("PUT", "/app-slow", SwitchWriters.SLOW_INDEX);
        sites.refreshStandby();

        SwitchWriters writers = new SwitchWriters(old, round);
        String snapshot;
        long beforeTheBlock;
        try (writers) {
            Waiting.until(
                    "some writes",
                    SOON,
                    old::progress,
                    () -> writers.confirmed().size() >= 5);
            writers.startSlowBulk();
            Waiting.until("the slow request", SOON, old::progress, () -> hasBegunSlowBulk(old));
            CompletableFuture<String> command = CompletableFuture.supplyAsync(sites::handOver);
            Waiting.until("the block", SOON, old::progress, () -> isBlocked(old));
            beforeTheBlock = writers.confirmedOfSlowBulk();
            if (round % 2 == 0) {
                awaitHandover(old, status -> round % 4 == 2 || status.backup() != null);
                operator.killAndAwaitNext();
            }
            snapshot = command.join();
        }
        confirmed.addAll(writers.confirmed());

        Cluster promoted = sites.promote(snapshot);
        promoted.elastic().send("POST", "/app-orders/_doc", "{}");
        Set<String> missing = new HashSet<>(confirmed);
        missing.removeAll(documents(promoted));
        long late = writers.confirmedOfSlowBulk() - beforeTheBlock;
        confirmedUnderTheBlock += late;
        Console.print("  switch %d: %d of %d confirmed writes are missing; %d were confirmed under the block"
                .formatted(round, missing.size(), confirmed.size(), late));
        assertThat(missing).isEmpty();
        assertThat(promoted.resource().get().getSpec().restoreFrom().snapshot()).isNull();
        assertThat(handover(old).orElseThrow().stage()).isEqualTo(Stage.Done);
        sites.finishSwitch();
    }

    private static boolean isBlocked(Cluster cluster) {
        return cluster.elastic()
                .get("/_cluster/settings")
                .at("/persistent/cluster/blocks/read_only")
                .asBoolean();
    }

    private static boolean hasBegunSlowBulk(Cluster cluster) {
        return cluster.elastic()
                        .get("/app-slow/_stats/indexing")
                        .at("/_all/primaries/indexing/index_total")
                        .asLong()
                > 0;
    }

    private static void awaitHandover(Cluster cluster, Predicate<HandoverStatus> wanted) {
        Waiting.until("the handover", SOON, cluster::progress, () -> handover(cluster)
                .filter(wanted)
                .isPresent());
    }

    private static Optional<HandoverStatus> handover(Cluster cluster) {
        return cluster.status().map(ElasticClusterStatus::handover);
    }

    private static Set<String> documents(Cluster cluster) {
        Set<String> all = new HashSet<>();
        try (Elastic elastic = cluster.elastic()) {
            elastic.send("POST", "/app-*/_refresh", null);
            JsonNode page =
                    elastic.get("/app-*/_search?size=5000&_source=false&scroll=1m&allow_partial_search_results=false");
            while (!page.at("/hits/hits").isEmpty()) {
                all.addAll(page.at("/hits/hits")
                        .valueStream()
                        .map(hit -> hit.required("_index").asText() + "/"
                                + hit.required("_id").asText())
                        .collect(Collectors.toSet()));
                page = elastic.send(
                        "POST",
                        "/_search/scroll",
                        "{\"scroll\": \"1m\", \"scroll_id\": " + page.required("_scroll_id") + "}");
            }
        }
        return all;
    }
}
