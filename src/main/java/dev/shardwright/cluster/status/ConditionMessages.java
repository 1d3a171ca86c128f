package dev.shardwright.cluster.status;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import dev.shardwright.api.BootstrapStatus;
import dev.shardwright.base.elasticsearch.cluster.AllocationExplanation;
import dev.shardwright.base.elasticsearch.cluster.ClusterHealth;
import dev.shardwright.base.elasticsearch.cluster.DynamicSettings;
import dev.shardwright.base.elasticsearch.cluster.WriteBlocks;
import dev.shardwright.base.elasticsearch.selection.CopyName;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Remedies;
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
    static Message of(List<NodePlan> nodes) {
        Collection<List<NodePlan>> groups = nodes.stream()
                .sorted(Comparator.comparing(node -> !node.view().fails()))
                .collect(groupingBy(node -> state(node).text().replace(node.node(), ""), LinkedHashMap::new, toList()))
                .values();
        int left = groups.stream().skip(MOST_NODES).mapToInt(List::size).sum();
        List<Message> states = groups.stream()
                .limit(MOST_NODES)
                .map(group -> state(group.getFirst())
                        .withCause(cause ->
                                ShortList.of(group.stream().map(NodePlan::node).toList(), MOST_NODES) + ": " + cause))
                .toList();
        return Message.join("; ", states)
                .withCause(cause -> cause + (left > 0 ? "; " + left + " more in status.plan" : ""));
    }

    /** A message about the cluster with the nodes that are not in it. In a cluster that has formed, they are the cause. */
    static Message withMissing(ReconcileResult report, Message message) {
        if (report.nodes().missing().isEmpty()) {
            return message;
        }
        return report.plan().bootstrap().state() == BootstrapStatus.State.Complete
                        || report.nodes().missing().stream()
                                .anyMatch(node -> node.view().fails())
                ? Message.join("; ", List.of(of(report.nodes().missing()), message))
                : Message.join(
                        "; ",
                        List.of(
                                message.withCause(ShortText::clause),
                                of(report.nodes().missing())));
    }

    /** Nodes that are in the cluster, but whose pods do not become ready. */
    static Message unready(List<NodePlan> nodes, ReconcileResult report) {
        List<String> states = nodes.stream()
                .map(node -> node.message().isEmpty()
                        ? node.node()
                        : node.node() + ": " + node.content().cause())
                .toList();
        return new Message(
                        "Elasticsearch lists these nodes, but their pods do not become ready: "
                                + ShortList.of(states, MOST_NODES)
                                + report.failedStep()
                                        .map(f -> ". " + ShortText.clause(f.message()))
                                        .orElse(""),
                        "The log of a node can have lines about readiness. Nodes also lose a master that cannot write to its volume: its log then has \"health check of\"."
                                + " In that case, or if you find no cause, delete the pod of the elected master, or this pod",
                        nodes.stream()
                                .limit(MOST_NODES)
                                .flatMap(node -> node.content().remedies().stream())
                                .toList())
                .withRemedy(report.remedies()
                        .kubectl(
                                "To see the failed probe",
                                "describe",
                                "pod",
                                nodes.getFirst().node()));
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

    static Message of(Known known, Remedies remedies) {
        ClusterHealth health = known.health();
        return switch (health.status()) {
            case GREEN -> Message.of("green: all shards are assigned");
            case YELLOW -> Message.of("yellow: " + missingCopies(health));
            case RED ->
                health.lacksShards()
                        ? missingPrimaries(known, remedies).withCause("red: "::concat)
                        : Message.of(
                                "red: Elasticsearch is recovering the cluster state after an election; no shard is known"
                                        + " to be missing");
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

    private static Message missingPrimaries(Known known, Remedies remedies) {
        String missing = "primary shards are missing (copies, with replicas: "
                + known.health().unassignedShards() + " unassigned, "
                + known.health().initializingShards() + " starting)";
        return known.explanation()
                .map(explanation -> withOrigin(explanation, remedies).withCause(cause -> cause + "; " + missing))
                .orElse(Message.of(missing, AllocationExplanation.command(remedies)));
    }

    /**
     * The explanation, with a remark if the shard is of the copy of a drill or proof. The prefix is searched in the
     * whole name, because a backing index has it in the middle.
     */
    private static Message withOrigin(AllocationExplanation explanation, Remedies remedies) {
        Message message = explanation.message(remedies);
        boolean isOfDrill = CopyName.DRILL.prefixes().anyMatch(explanation.shard()::contains);
        if (!isOfDrill && CopyName.PROOF.prefixes().noneMatch(explanation.shard()::contains)) {
            return message;
        }
        return message.withCause(cause -> cause + "; this index is the copy of a " + (isOfDrill ? "drill" : "proof")
                        + ", whose Restore deletes it at its end")
                .withRemedy(remedies.kubectl("To see that Restore", "get", "esrestore"));
    }

    /** Why Elasticsearch refuses writes, and what to do; empty if it does not, or if a handover has asked for that. */
    static Optional<Message> blockedWrites(Known known, ReconcileResult report) {
        if (report.blockingHandover().isPresent()) {
            return Optional.empty();
        }
        WriteBlocks blocks = known.writeBlocks();
        if (!blocks.settings().isEmpty()) {
            return Optional.of(Message.of(
                    "Elasticsearch refuses writes, because " + String.join(" and ", blocks.settings()) + " is true",
                    DynamicSettings.removal("To remove the block", blocks.settings(), report.remedies())));
        }
        return blocks.floodStage().isEmpty()
                ? Optional.empty()
                : Optional.of(Message.of("Elasticsearch refuses writes to "
                        + ShortList.of(blocks.floodStage(), MOST_NODES)
                        + ": a disk" + fullDisks(known)
                        + " has exceeded the flood-stage watermark (index.blocks.read_only_allow_delete). Raise"
                        + " storage.size" + otherWaysToRoom(report) + ". The block ends when the disk is below the high"
                        + " watermark"
                        + SizeAdvice.toGrow(report.cluster().getSpec().nodePools())));
    }

    /** The end of the advice to enlarge the volumes. The next refresh of a standby would bring deleted indices back. */
    static String otherWaysToRoom(ReconcileResult report) {
        return report.isStandby()
                ? ", or add nodes"
                : ", add nodes, or delete indices that a snapshot has: others are lost";
    }

    private static Message state(NodePlan node) {
        return node.message().isEmpty() ? Message.of(withoutMessage(node)) : node.content();
    }

    private static String withoutMessage(NodePlan node) {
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
