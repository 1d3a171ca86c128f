package dev.shardwright.e2e.endurance;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.e2e.harness.Api;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.observe.ShardFiles;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Damages the files of a new index, to which no client writes. No damage is left for a later round, where a loss could
 * take the good copy. Each method returns what it has done.
 */
record CorruptFiles(Installation shop, Backups backups, String index) {

    private static final int DOCUMENTS = 200;
    private static final Duration SOON = Duration.ofMinutes(2);

    /** A run can have just begun, and the next one must end. */
    private static final Duration NEXT_SNAPSHOT = Duration.ofMinutes(2);

    /** In the primary. A Snapshot must blame the node, and the cure is that of docs/repositories.md#damaged-backups. */
    String segment() {
        create();
        String file = copies().getFirst().corruptSegment();
        Instant damaged = Instant.now();
        Pattern advice =
                Pattern.compile("shard 0 of " + index + " on node ([a-z0-9-]+):.*#a-file-on-a-node-is-corrupt");
        Optional<MatchResult> named = new Diagnosis(shop, "a corrupt segment", NEXT_SNAPSHOT, advice)
                .await(
                        () -> shop.api().list("snapshots").stream().map(run -> Api.condition(run, "Succeeded")),
                        () -> backups.lastGood().isAfter(damaged));
        String node = named.orElseThrow(this::discard).group(1);
        shop.observer().ask("POST /_cluster/reroute", """
                {"commands": [{"cancel": {"index": "%s", "shard": 0, "node": "%s", "allow_primary": true}}]}
                """.formatted(index, node));
        awaitDocuments();
        return file + " of " + index + " on " + node + ", replaced from the replica";
    }

    /** In each copy, so that the index is red. The cure is step 2 of docs/runbooks/ClusterRed.md. */
    String translog() {
        create();
        send("POST /" + index + "/_close?wait_for_active_shards=all");
        awaitCopies();
        List<Runnable> repairs =
                copies().stream().map(ShardFiles::corruptTranslog).toList();
        send("POST /" + index + "/_open?wait_for_active_shards=0");
        Pattern advice = Pattern.compile("^ShardsNotAllocated .*" + index + "\\[0] is damaged on ");
        try {
            if (new Diagnosis(shop, "a corrupt translog", Duration.ZERO, advice)
                    .awaitInCluster(this::hasDocuments)
                    .isEmpty()) {
                throw discard();
            }
        } finally {
            repairs.forEach(Runnable::run);
            send("POST /_cluster/reroute?retry_failed=true");
        }
        awaitDocuments();
        return "of " + index + ", put back and retried";
    }

    private void create() {
        shop.observer().ask("PUT /" + index, """
                {"settings": {"number_of_replicas": 1, "routing.rebalance.enable": "none"}}""");
        awaitCopies();
        new Documents(shop.observer()).fill(index, DOCUMENTS);
        send("POST /" + index + "/_flush");
    }

    private NotPossible discard() {
        send("DELETE /" + index + "?ignore_unavailable=true");
        return new NotPossible("Elasticsearch did not need the damaged file of " + index);
    }

    /** The primary is the first. */
    private List<ShardFiles> copies() {
        String uuid = shop.observer()
                .ask("GET /_cat/indices/" + index + "?format=json&h=uuid")
                .at("/0/uuid")
                .asText();
        return shards().findValuesAsText("node").stream()
                .map(node -> ShardFiles.withUuid(shop.git().namespace(), node, uuid, 0))
                .toList();
    }

    private JsonNode shards() {
        return shop.observer().ask("GET /_cat/shards/" + index + "?format=json&h=prirep,state,node&s=prirep");
    }

    private void awaitCopies() {
        Waiting.until("each copy of " + index, SOON, () -> shards().toString(), () -> shards().findValuesAsText("state")
                .equals(List.of("STARTED", "STARTED")));
    }

    private void awaitDocuments() {
        Waiting.until("the documents of " + index, SOON, () -> shards().toString(), this::hasDocuments);
    }

    /** A refresh would wait for a missing primary. */
    private boolean hasDocuments() {
        return shards().at("/0/state").asText().equals("STARTED")
                && new Documents(shop.observer()).in(index).size() == DOCUMENTS;
    }

    /** A running snapshot refuses some requests. */
    private void send(String request) {
        Waiting.until(request, SOON, () -> "", () -> shop.observer()
                .ask(request)
                .path("acknowledged")
                .asBoolean(true));
    }
}
