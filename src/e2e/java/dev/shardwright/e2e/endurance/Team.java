package dev.shardwright.e2e.endurance;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.e2e.harness.Api;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Does what the status of the cluster asks for, where an action of the test explains the request. */
record Team(Installation shop, Mistakes mistakes, BlockedUpgrade upgrade) {

    private static final String RETRY = "_cluster/reroute?retry_failed=true";
    private static final Pattern MORE_NODES = Pattern.compile("^True NoRoomForShards.*maxSurge to ([0-9]+)");

    /** The second wording is that of releases up to 629cba45. */
    private static final Pattern TWO_SNAPSHOTS = Pattern.compile("^True RecoveryBlocked.*"
            + "(?:a newer snapshot has data\\. The backup is|plainly the best one\\. \\(1\\)) ([a-z0-9-]+)");

    /** A snapshot from before the last recovery also needs the time of that recovery. */
    private static final Pattern BEFORE_LAST_RECOVERY =
            Pattern.compile("^True RecoveryBlocked.*counts for one recovery.*"
                    + "set spec\\.restoreFrom\\.snapshot: [a-z0-9-]+ and before: (\"[^\"]+\")");

    /** Returns what is still open. */
    List<String> followStatus() {
        JsonNode cluster = shop.api().cluster();
        return Stream.of(
                        mistakes.open(),
                        upgrade.followStatus(cluster),
                        chooseSnapshot(cluster),
                        raiseSurge(cluster),
                        retryShards(cluster))
                .flatMap(List::stream)
                .toList();
    }

    /** A shard can use up its five attempts on a read-only volume. */
    private List<String> retryShards(JsonNode cluster) {
        List<History.Span> actions = shop.history().spans();
        if (!Api.condition(cluster, "Stalled").contains(RETRY)
                || actions.isEmpty()
                || !actions.getLast().lane().equals(Action.MAKE_VOLUME_READ_ONLY.inWords())) {
            return List.of();
        }
        shop.observer().ask("POST /" + RETRY);
        return List.of("Stalled asks for a retry of shards");
    }

    /** Faults can leave several partial runs after the newest complete one, and only the last of them is no stop. */
    private List<String> chooseSnapshot(JsonNode cluster) {
        Matcher advice = TWO_SNAPSHOTS.matcher(Api.condition(cluster, "Stalled"));
        Matcher time = BEFORE_LAST_RECOVERY.matcher(Api.condition(cluster, "Stalled"));
        if (time.find()) {
            shop.git().change(manifest -> manifest.put("/restoreFrom/before", time.group(1)));
        } else if (advice.find()) {
            shop.git().change(manifest -> manifest.put("/restoreFrom/snapshot", advice.group(1)));
            shop.history().count("recoveries that asked for a choice", 1);
        } else if (cluster.at("/spec/restoreFrom/snapshot").isMissingNode()) {
            return List.of();
        } else if (Api.is(cluster, "Ready")) {
            shop.git().change(manifest -> manifest.put("/restoreFrom", "{}"));
        }
        return List.of("restoreFrom names a snapshot");
    }

    /** A pool that is replaced in an upgrade can need more new nodes at once. Without such an upgrade, that advice is false. */
    private List<String> raiseSurge(JsonNode cluster) {
        Matcher advice = MORE_NODES.matcher(Api.condition(cluster, "Stalled"));
        if (!advice.find()) {
            return List.of();
        }
        List<String> versions =
                shop.observer().ask("GET /_cat/nodes?format=json&h=version").findValuesAsText("version");
        if (Set.copyOf(versions).size() > 1) {
            shop.git().change(manifest -> manifest.put("/update/maxSurge", advice.group(1)));
        }
        return List.of("Stalled asks for a maxSurge of " + advice.group(1));
    }
}
