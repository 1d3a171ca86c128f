package dev.shardwright.cluster.status;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import dev.shardwright.api.BootstrapStatus;
import dev.shardwright.base.elasticsearch.cluster.ClusterHealth;
import dev.shardwright.base.elasticsearch.cluster.DynamicSettings;
import dev.shardwright.base.elasticsearch.cluster.WriteBlocks;
import dev.shardwright.base.elasticsearch.selection.CopyName;
import dev.shardwright.base.kubernetes.ClusterCommands;
import dev.shardwright.base.util.Plural;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.base.util.ShortText;
import dev.shardwright.cluster.observation.DiskUse;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Known;
import dev.shardwright.cluster.observation.ElasticsearchFacts.PollFailure;
import dev.shardwright.cluster.observation.NodeCondition;
import dev.shardwright.cluster.observation.SizeAdvice;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import dev.shardwright.cluster.verdict.plan.Referrer;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Texts for conditions: what is wrong, and what the operator waits for. */
final class ConditionMessages {
    private static final int MOST_NODES = 6;

    private ConditionMessages() {}

    /**
     * The states of these nodes as one message, those with a problem first. For example: d: unknown setting [x].
     * Correct it; a, b: starting.
     */
    static String of(List<NodePlan> nodes) {
        Collection<List<NodePlan>> groups = nodes.stream()
                .sorted(Comparator.comparing(node -> !node.view().fails()))
                .collect(groupingBy(node -> text(node).replace(node.node(), ""), LinkedHashMap::new, toList()))
                .values();
        int left = groups.stream().skip(MOST_NODES).mapToInt(List::size).sum();
        return groups.stream()
                        .limit(MOST_NODES)
                        .map(group ->
                                ShortList.of(group.stream().map(NodePlan::node).toList(), MOST_NODES) + ": "
                                        + text(group.getFirst()))
                        .collect(joining("; "))
                + (left > 0 ? "; " + left + " more in status.plan" : "");
    }

    /** A message about the cluster with the nodes that are not in it. In a cluster that has formed, they are the cause. */
    static String withMissing(ReconcileResult report, String message) {
        if (report.nodes().missing().isEmpty()) {
            return message;
        }
        return report.plan().bootstrap().state() == BootstrapStatus.State.Complete
                        || report.nodes().missing().stream()
                                .anyMatch(node -> node.view().fails())
                ? of(report.nodes().missing()) + "; " + message
                : ShortText.clause(message) + "; " + of(report.nodes().missing());
    }

    /** Nodes that are in the cluster, but whose pods do not become ready. */
    static String unready(List<NodePlan> nodes, ReconcileResult report) {
        return "Elasticsearch lists these nodes, but their pods do not become ready: "
                + ShortList.of(
                        nodes.stream()
                                .map(node ->
                                        node.message().isEmpty() ? node.node() : node.node() + ": " + node.message())
                                .toList(),
                        MOST_NODES)
                + report.failedStep()
                        .map(f -> ". " + ShortText.clause(f.message()))
                        .orElse("")
                + ". For the failed probe, run "
                + report.commands().kubectl("describe pod " + nodes.getFirst().node())
                + ". Its log can have lines about readiness. Nodes also lose a master that cannot write to its volume: its log then has \"health check of\"."
                + " In that case, or if you find no cause, delete the pod of the elected master, or this pod";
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
                (RefusedRequests.isOfLicense(pollFailure)
                                ? "Elasticsearch refuses requests"
                                : "Elasticsearch does not accept the operator's user")
                        + since
                        + pollFailure.message();
            case NO_MASTER -> "the nodes answer, but no master is elected" + since + pollFailure.message();
            case BLOCKED -> "a block in Elasticsearch refuses a request" + since + pollFailure.message();
            case BUSY -> "Elasticsearch is overloaded and rejects requests" + since + pollFailure.message();
            case UNAVAILABLE, SERVER_ERROR, UNEXPECTED, MALFORMED ->
                "Elasticsearch returns an error or an unexpected answer" + since + pollFailure.message();
        };
    }

    static String of(Known known, ClusterCommands commands) {
        ClusterHealth health = known.health();
        return switch (health.status()) {
            case GREEN -> "green: all shards are assigned";
            case YELLOW -> "yellow: " + missingCopies(health);
            case RED ->
                health.lacksShards()
                        ? "red: " + missingPrimaries(known, commands)
                        : "red: Elasticsearch is recovering the cluster state after an election; no shard is known"
                                + " to be missing";
        };
    }

    /**
     * Counts the unassigned and the starting shard copies of a yellow cluster. It does not claim that all data is
     * available: Elasticsearch also reports yellow while the primary shards of a new or restored index wait or start,
     * and the health does not say which copies are primary.
     */
    private static String missingCopies(ClusterHealth health) {
        String unassigned = Plural.of(health.unassignedShards(), "shard copy is", "shard copies are") + " not assigned";
        String starting =
                Plural.of(health.initializingShards(), "shard copy is", "shard copies are") + " still starting";
        if (health.initializingShards() > 0) {
            return health.unassignedShards() == 0 ? starting : starting + ", and " + unassigned;
        }
        return unassigned + (health.numberOfDataNodes() == 1 ? "; a replica needs a second data node" : "");
    }

    /** The Restores that copy shards now, as the end of a message; an empty string if there is none. */
    static String restoring(ReconcileResult report) {
        List<String> names = report.referrers().stream()
                .filter(Referrer::isRestoring)
                .map(Referrer::resource)
                .sorted()
                .toList();
        return names.isEmpty() ? "" : "; the indices of " + ShortList.of(names, MOST_NODES) + " are being restored";
    }

    private static String fullDisks(Known known) {
        List<String> nodes = known.disks().orElse(Map.of()).entrySet().stream()
                .filter(disk -> disk.getValue().passed().compareTo(DiskUse.Mark.HIGH) >= 0)
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        return nodes.isEmpty() ? "" : " of " + ShortList.of(nodes, MOST_NODES);
    }

    private static String missingPrimaries(Known known, ClusterCommands commands) {
        String missing = "primary shards are missing (copies, with replicas: "
                + known.health().unassignedShards() + " unassigned, "
                + known.health().initializingShards() + " starting)";
        return known.explanation()
                .map(explanation -> explanation.text(commands) + ofCopy(explanation.shard(), commands) + "; " + missing)
                .orElse(missing + ": see " + commands.explainAllocation());
    }

    /**
     * A remark if the shard is of the copy of a drill or proof; else an empty string. The prefix is searched in the
     * whole name, because a backing index has it in the middle.
     */
    private static String ofCopy(String shard, ClusterCommands commands) {
        boolean isOfDrill = CopyName.DRILL.prefixes().anyMatch(shard::contains);
        return isOfDrill || CopyName.PROOF.prefixes().anyMatch(shard::contains)
                ? "; this index is the copy of a " + (isOfDrill ? "drill" : "proof")
                        + ", whose Restore deletes it at its end: see " + commands.kubectl("get esrestore")
                : "";
    }

    /** Why Elasticsearch refuses writes, and what to do; empty if it does not. */
    static Optional<String> blockedWrites(Known known, ReconcileResult report) {
        WriteBlocks blocks = known.writeBlocks();
        if (!blocks.settings().isEmpty()) {
            return Optional.of("Elasticsearch refuses writes, because " + String.join(" and ", blocks.settings())
                    + " is true. To remove the block: "
                    + DynamicSettings.removal(blocks.settings(), report.commands()));
        }
        return blocks.floodStage().isEmpty()
                ? Optional.empty()
                : Optional.of("Elasticsearch refuses writes to " + ShortList.of(blocks.floodStage(), MOST_NODES)
                        + ": a disk" + fullDisks(known)
                        + " has exceeded the flood-stage watermark (index.blocks.read_only_allow_delete). Raise"
                        + " storage.size" + otherWaysToRoom(report) + ". The block ends when the disk is below the high"
                        + " watermark"
                        + SizeAdvice.toGrow(report.cluster().getSpec().nodePools()));
    }

    /** The end of the advice to enlarge the volumes. The next refresh of a standby would bring deleted indices back. */
    static String otherWaysToRoom(ReconcileResult report) {
        return report.isStandby()
                ? ", or add nodes"
                : ", add nodes, or delete indices that a snapshot has: others are lost";
    }

    private static String text(NodePlan node) {
        if (!node.message().isEmpty()) {
            return node.message();
        }
        return switch (node.state()) {
            case Absent -> "no pod yet";
            case Scheduling -> "waiting for a host";
            case Starting -> "starting";
            case Joining ->
                node.view().pod().filter(NodeCondition::hasBeenReady).isPresent()
                        ? "running, but no longer ready"
                        : "running, but not ready yet";
            case Unready -> "another container is not ready";
            case Member -> "in the cluster";
            case Failing -> "failing";
            case Leaving -> "stopping";
        };
    }
}
