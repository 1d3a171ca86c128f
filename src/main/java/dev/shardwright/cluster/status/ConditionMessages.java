package dev.shardwright.cluster.status;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import dev.shardwright.cluster.observation.ElasticsearchFacts.Known;
import dev.shardwright.cluster.observation.ElasticsearchFacts.PollFailure;
import dev.shardwright.cluster.observation.NodeCondition.State;
import dev.shardwright.cluster.plan.NodePlan;
import dev.shardwright.elasticsearch.cluster.ClusterHealth;
import dev.shardwright.elasticsearch.cluster.WriteBlocks;
import dev.shardwright.kubernetes.ShortList;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Texts for conditions: what is wrong, and what the operator waits for. */
final class ConditionMessages {
    private static final int MOST_NODES = 6;

    private ConditionMessages() {}

    /** For example: 3 starting (a, b, c), 1 failing (d: container elasticsearch: ...). */
    static String of(List<NodePlan> nodes) {
        TreeMap<State, List<NodePlan>> byState =
                nodes.stream().collect(groupingBy(NodePlan::state, TreeMap::new, Collectors.toList()));
        return byState.entrySet().stream()
                .map(e -> e.getValue().size() + " " + e.getKey().name().toLowerCase(Locale.ROOT) + " ("
                        + ShortList.of(
                                e.getValue().stream().map(ConditionMessages::of).toList(), MOST_NODES)
                        + ")")
                .collect(joining(", "));
    }

    /** The nodes that are not in the cluster, to be added to another message; empty if there are none. */
    static String missing(ReconcileResult report) {
        return report.missing().isEmpty() ? "" : "; nodes: " + of(report.missing());
    }

    /** Nodes that are in the cluster, but whose pods do not become ready. */
    static String unready(List<NodePlan> nodes, ReconcileResult report) {
        return "Elasticsearch lists these nodes, but their pods do not become ready: "
                + ShortList.of(nodes.stream().map(ConditionMessages::of).toList(), MOST_NODES)
                + report.seen()
                        .elasticsearch()
                        .stepFailure()
                        .map(f -> ". " + f.message().replaceAll("\\.$", ""))
                        .orElse("")
                + ". See the failed probe in kubectl describe pod "
                + nodes.getFirst().node()
                + ", the lines about readiness in its log, and GET /_nodes/shutdown. If they show no cause, delete the pod of the elected master, or this pod";
    }

    /** Why there are no current facts from Elasticsearch. */
    static String of(PollFailure pollFailure) {
        String since = " since " + pollFailure.since().truncatedTo(ChronoUnit.SECONDS) + ": ";
        return switch (pollFailure.problem()) {
            case NO_ENDPOINT -> "no node is running that the operator can connect to";
            case UNREACHABLE -> "Elasticsearch cannot be reached" + since + pollFailure.message();
            case TIMED_OUT ->
                "Elasticsearch does not answer in time (it hangs or is overloaded)" + since + pollFailure.message();
            case TLS -> "the TLS connection to Elasticsearch fails" + since + pollFailure.message();
            case UNAUTHORIZED, FORBIDDEN ->
                "Elasticsearch does not accept the operator's user" + since + pollFailure.message();
            case NO_MASTER -> "the nodes answer, but no master is elected" + since + pollFailure.message();
            case BUSY -> "Elasticsearch is overloaded and rejects requests" + since + pollFailure.message();
            case UNAVAILABLE, SERVER_ERROR, UNEXPECTED, MALFORMED ->
                "Elasticsearch returns an error or an unexpected answer" + since + pollFailure.message();
        };
    }

    static String of(Known known) {
        ClusterHealth health = known.health();
        return switch (health.status()) {
            case GREEN -> "green: all shards are assigned";
            case YELLOW ->
                "yellow: all primary shards are assigned, " + health.unassignedShards() + " replicas are not ("
                        + health.initializingShards() + " initializing); no data is lost, but if another node"
                        + " fails, data may become unavailable";
            case RED ->
                health.lacksShards()
                        ? "red: primary shards are missing (" + health.unassignedShards() + " shards unassigned, "
                                + health.initializingShards() + " initializing): see GET _cluster/allocation/explain"
                        : "red: Elasticsearch is recovering the cluster state after an election; no shard is known"
                                + " to be missing";
        };
    }

    /** Why Elasticsearch refuses writes, and what to do; empty if it does not. */
    static Optional<String> blockedWrites(Known known) {
        WriteBlocks blocks = known.writeBlocks();
        if (!blocks.settings().isEmpty()) {
            return Optional.of("Elasticsearch refuses writes, because " + String.join(" and ", blocks.settings())
                    + " is true. Set it to null with PUT _cluster/settings");
        }
        return blocks.floodStage().isEmpty()
                ? Optional.empty()
                : Optional.of("Elasticsearch refuses writes to " + ShortList.of(blocks.floodStage(), MOST_NODES)
                        + ": a disk has exceeded the flood-stage watermark (index.blocks.read_only_allow_delete). Raise"
                        + " storage.size, add nodes, or delete indices. The block ends when the disk is below the high"
                        + " watermark");
    }

    private static String of(NodePlan node) {
        return node.message().isEmpty() ? node.node() : node.node() + ": " + node.message();
    }
}
