package dev.shardwright.cluster.observation;

import dev.shardwright.base.elasticsearch.answer.ErrorResponse;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.answer.ServerState;
import dev.shardwright.base.elasticsearch.cluster.AllocationExplanation;
import dev.shardwright.base.elasticsearch.cluster.ClusterHealth;
import dev.shardwright.base.elasticsearch.cluster.ClusterSettings;
import dev.shardwright.base.elasticsearch.cluster.ClusterView.Member;
import dev.shardwright.base.elasticsearch.cluster.ClusterView.VotingExclusion;
import dev.shardwright.base.elasticsearch.cluster.ElasticsearchStep;
import dev.shardwright.base.elasticsearch.cluster.IndexInfo;
import dev.shardwright.base.elasticsearch.cluster.NodeDisk;
import dev.shardwright.base.elasticsearch.cluster.NodeSetup;
import dev.shardwright.base.elasticsearch.cluster.ShardCopy;
import dev.shardwright.base.elasticsearch.cluster.Shutdowns;
import dev.shardwright.base.elasticsearch.cluster.SnapshotActivity;
import dev.shardwright.base.elasticsearch.cluster.WriteBlocks;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The facts about an Elasticsearch cluster, and whether they are current.
 *
 * @param known the last complete facts. They are kept after a failed poll, but then only for display
 * @param pollFailure the error of the last poll; empty if it succeeded
 * @param stepFailure why a change that the operator requested failed; empty after the next change that succeeds,
 *     and when no such change is requested any more
 * @param ownAnswers what the nodes of {@link NodeProcess#toAsk} have answered at their own addresses
 */
public record ElasticsearchFacts(
        Optional<Known> known,
        Optional<PollFailure> pollFailure,
        Optional<StepFailure> stepFailure,
        Map<NodeProcess, NodeProbeResult> ownAnswers) {
    /** For how long missing answers count as a short interruption. Two polls fail within this time. */
    public static final Duration SHORT_OUTAGE = Duration.ofSeconds(15);

    /** The cluster was never asked. */
    public static final ElasticsearchFacts NONE = new ElasticsearchFacts(Optional.empty(), Optional.empty());

    /** The facts of polls alone. */
    public ElasticsearchFacts(
            Optional<Known> known, Optional<PollFailure> pollFailure, Optional<StepFailure> stepFailure) {
        this(known, pollFailure, stepFailure, Map.of());
    }

    /** Facts without a failed change. */
    public ElasticsearchFacts(Optional<Known> known, Optional<PollFailure> pollFailure) {
        this(known, pollFailure, Optional.empty());
    }

    /**
     * The facts about one cluster.
     *
     * @param at when the oldest part of them was requested
     * @param clusterUuid its UUID; empty until it has formed
     * @param masterNode the name of the elected master
     * @param nodes the nodes in the cluster, by name
     * @param votes the voting configuration
     * @param health status and counters
     * @param details shards and settings; empty if no change is planned, and if a change that the operator has just
     *     requested may have made them invalid
     * @param writeBlocks why writes are refused
     * @param explanation why a shard copy has not moved for some time; empty if there is none, or if it is not known
     * @param snapshots the snapshots and restores that run
     * @param recoveriesStandStill whether shards recover or move, but none has copied anything in the last minute
     * @param polledAt when the last poll ended that has read the nodes and the snapshots
     * @param disks how full the disks of the data nodes are, by node name; empty until they were first requested
     * @param keptCopies the bytes of each copy of a replaced index; empty until they were first read
     */
    public record Known(
            Instant at,
            String clusterName,
            Optional<String> clusterUuid,
            boolean uuidCommitted,
            Optional<String> masterNode,
            List<Node> nodes,
            Votes votes,
            ClusterHealth health,
            Optional<Details> details,
            WriteBlocks writeBlocks,
            Optional<AllocationExplanation> explanation,
            List<SnapshotActivity> snapshots,
            boolean recoveriesStandStill,
            Pace pace,
            Instant polledAt,
            Optional<Map<String, DiskUse>> disks,
            Optional<Map<String, Long>> keptCopies) {
        public Known {
            nodes = List.copyOf(nodes);
        }

        /** The facts about a cluster that answers quickly, and in which no recovery stands still. */
        public Known(
                Instant at,
                String clusterName,
                Optional<String> clusterUuid,
                boolean uuidCommitted,
                Optional<String> masterNode,
                List<Node> nodes,
                Votes votes,
                ClusterHealth health,
                Optional<Details> details,
                WriteBlocks writeBlocks,
                Optional<AllocationExplanation> explanation,
                List<SnapshotActivity> snapshots) {
            this(
                    at,
                    clusterName,
                    clusterUuid,
                    uuidCommitted,
                    masterNode,
                    nodes,
                    votes,
                    health,
                    details,
                    writeBlocks,
                    explanation,
                    snapshots,
                    false,
                    Pace.QUICK,
                    at,
                    Optional.empty(),
                    Optional.empty());
        }

        private Known with(Optional<Details> otherDetails, Pace otherPace) {
            return new Known(
                    at,
                    clusterName,
                    clusterUuid,
                    uuidCommitted,
                    masterNode,
                    nodes,
                    votes,
                    health,
                    otherDetails,
                    writeBlocks,
                    explanation,
                    snapshots,
                    recoveriesStandStill,
                    otherPace,
                    polledAt,
                    disks,
                    keptCopies);
        }

        private boolean meansTheSameAs(Known other) {
            return clusterName.equals(other.clusterName)
                    && clusterUuid.equals(other.clusterUuid)
                    && uuidCommitted == other.uuidCommitted
                    && masterNode.equals(other.masterNode)
                    && nodes.equals(other.nodes)
                    && votes.equals(other.votes)
                    && writeBlocks.equals(other.writeBlocks)
                    && explanation.equals(other.explanation)
                    && snapshots.equals(other.snapshots)
                    && disks.equals(other.disks)
                    && keptCopies.orElse(Map.of()).equals(other.keptCopies.orElse(Map.of()))
                    && recoveriesStandStill == other.recoveriesStandStill
                    && pace.isMasterSlow() == other.pace.isMasterSlow()
                    && details.isPresent() == other.details.isPresent()
                    && (details.isEmpty() || details.get().meansTheSameAs(other.details.orElseThrow()))
                    && health.clusterName().equals(other.health.clusterName())
                    && health.status() == other.health.status()
                    && (health.initializingShards() > 0) == (other.health.initializingShards() > 0)
                    && health.timedOut() == other.health.timedOut()
                    && health.numberOfNodes() == other.health.numberOfNodes()
                    && health.numberOfDataNodes() == other.health.numberOfDataNodes();
        }
    }

    /**
     * A node in the cluster.
     *
     * @param name node.name
     * @param id the node ID, which stays with the data of the node
     * @param version the version that it runs; empty if it did not report one
     * @param roles its Elasticsearch roles, sorted
     * @param attributes its attributes; empty if they are not known, because every node has some
     * @param setup with what it was started; empty if it did not report that
     * @param overridden those of its settings that a persistent or transient setting replaces, with that value
     */
    public record Node(
            String name,
            String id,
            Optional<String> version,
            List<String> roles,
            Map<String, String> attributes,
            Optional<NodeSetup> setup,
            Map<String, String> overridden) {
        public Node {
            roles = List.copyOf(roles);
            attributes = Map.copyOf(attributes);
        }

        /** A node whose setup is not known. */
        public Node(
                String name, String id, Optional<String> version, List<String> roles, Map<String, String> attributes) {
            this(name, id, version, roles, attributes, Optional.empty(), Map.of());
        }

        /** The UID of its pod; empty if it did not report one. */
        public Optional<String> podUid() {
            return Optional.ofNullable(attributes.get(Member.POD_ATTRIBUTE));
        }
    }

    /**
     * The nodes that elect a master.
     *
     * @param voters the IDs of the nodes in the last committed voting configuration
     * @param exclusions the nodes that are excluded from voting
     */
    public record Votes(List<String> voters, List<VotingExclusion> exclusions) {
        public Votes {
            voters = List.copyOf(voters);
            exclusions = List.copyOf(exclusions);
        }
    }

    /**
     * Additional facts that are needed for a change. Settings were read before shards: if the settings drain a node and
     * it holds no shard, it cannot get one.
     *
     * @param at when the oldest part of them was requested
     * @param table all copies of all shards, from the same cluster state as the nodes
     * @param indices indices by name. An index with a shard may be missing: then its settings are unknown
     * @param settings the settings for the allocation of shards
     * @param disks the disks of the data nodes that reported them, by node name
     * @param shutdowns the nodes whose shutdown is registered
     * @param sized whether disks and the sizes of shards were read. Restarts need neither
     * @param took the time that it took to read them: seconds in large clusters
     */
    public record Details(
            Instant at,
            ShardTable table,
            Map<String, IndexInfo> indices,
            ClusterSettings settings,
            Map<String, NodeDisk> disks,
            Shutdowns shutdowns,
            boolean sized,
            Duration took) {
        public Details {
            indices = Map.copyOf(indices);
            disks = Map.copyOf(disks);
        }

        public List<ShardCopy> shards() {
            return table.all();
        }

        /** Compares all values except those that change continuously: times, sizes, free space. */
        private boolean meansTheSameAs(Details other) {
            return sized == other.sized
                    && settings.equals(other.settings)
                    && shutdowns.equals(other.shutdowns)
                    && table.hasPlacesOf(other.table)
                    && indices.equals(other.indices);
        }
    }

    /**
     * Why the last poll failed.
     *
     * @param problem the kind of problem
     * @param message one sentence for users, without secrets
     * @param serverState the state that the server has named as the cause
     * @param since when the first of these successive failures happened, of whatever kind
     * @param at when the last failure happened
     */
    public record PollFailure(
            FailureKind problem, String message, Optional<ServerState> serverState, Instant since, Instant at) {
        public PollFailure(FailureKind problem, String message, Instant since, Instant at) {
            this(problem, message, Optional.empty(), since, at);
        }

        public static PollFailure of(Reply.Failure<?> failure, Instant since, Instant at) {
            return new PollFailure(failure.problem(), failure.message(), failure.serverState(), since, at);
        }
    }

    /**
     * Why a change failed.
     *
     * @param message one sentence for users, without secrets
     * @param at when it was tried
     * @param refusal the answer of Elasticsearch, if it will refuse the same request again
     */
    public record StepFailure(ElasticsearchStep step, String message, Instant at, Optional<ErrorResponse> refusal) {
        /** Whether one of these steps is of the same kind. */
        public boolean isOfOneOf(List<ElasticsearchStep> steps) {
            return steps.stream().anyMatch(step.getClass()::isInstance);
        }
    }

    /**
     * Facts that decisions may use: the last poll succeeded, and no part of them is older than {@code maxAge}, apart from
     * the time that a slow cluster needs for its answers.
     */
    public Optional<Known> fresh(Instant now, Duration maxAge) {
        return pollFailure.isPresent()
                ? Optional.empty()
                : known.filter(facts -> !facts.at()
                        .isBefore(now.minus(maxAge).minus(facts.pace().extraAge())));
    }

    /**
     * Whether the polls have failed only for a short time: too early to report it, but the old facts must not be used
     * for decisions.
     */
    public boolean isShortOutage(Instant now) {
        return known.isPresent()
                && pollFailure
                        .filter(t -> t.since().isAfter(now.minus(SHORT_OUTAGE)))
                        .isPresent();
    }

    /** The error of the last poll, if it says that no master is elected. */
    public Optional<PollFailure> noMaster() {
        return pollFailure.filter(failure -> failure.problem() == FailureKind.NO_MASTER);
    }

    /** Whether the last poll has succeeded, and has the node of this pod as a member. */
    public boolean lists(Pod pod) {
        return pollFailure.isEmpty()
                && known.stream().flatMap(facts -> facts.nodes().stream()).anyMatch(node -> node.name()
                        .equals(pod.getMetadata().getName()));
    }

    /** The last answer of the process that now runs in this pod; empty if it was not asked. */
    public Optional<NodeProbeResult> ownAnswerOf(Pod pod) {
        return NodeProcess.of(pod).map(ownAnswers::get);
    }

    public ElasticsearchFacts withOwnAnswers(Map<NodeProcess, NodeProbeResult> answers) {
        return new ElasticsearchFacts(known, pollFailure, stepFailure, answers);
    }

    public ElasticsearchFacts with(Optional<StepFailure> failure) {
        return new ElasticsearchFacts(known, pollFailure, failure, ownAnswers);
    }

    public ElasticsearchFacts with(Pace pace) {
        return new ElasticsearchFacts(known.map(k -> k.with(k.details, pace)), pollFailure, stepFailure, ownAnswers);
    }

    /** A copy of these facts without shards and settings. */
    public ElasticsearchFacts withoutDetails() {
        return new ElasticsearchFacts(
                known.map(k -> k.with(Optional.empty(), k.pace)), pollFailure, stepFailure, ownAnswers);
    }

    /** Whether both lead to the same decisions: times, messages and the numbers of shards are ignored. */
    public boolean meansTheSameAs(ElasticsearchFacts other) {
        boolean sameFailure =
                Objects.equals(pollFailure.map(PollFailure::problem), other.pollFailure.map(PollFailure::problem));
        boolean sameKnown = (known.isPresent() && other.known.isPresent())
                ? known.get().meansTheSameAs(other.known.get())
                : (known.isEmpty() && other.known.isEmpty());
        boolean sameStepFailure = stepFailure.isPresent() == other.stepFailure.isPresent()
                && stepFailure.flatMap(StepFailure::refusal).equals(other.stepFailure.flatMap(StepFailure::refusal));
        return sameFailure && sameKnown && sameStepFailure;
    }
}
