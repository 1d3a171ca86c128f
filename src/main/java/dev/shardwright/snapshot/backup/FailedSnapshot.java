package dev.shardwright.snapshot.backup;

import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotReason;
import dev.shardwright.api.snapshot.SnapshotStatus;
import dev.shardwright.base.connection.ErrorText;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.answer.ErrorOrigin;
import dev.shardwright.base.elasticsearch.answer.ErrorResponse;
import dev.shardwright.base.elasticsearch.answer.JavaError;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.base.integrity.DoubtRule;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.util.ShortText;
import dev.shardwright.base.workflow.FailedException;
import dev.shardwright.base.workflow.WorkflowRun;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.backup.plan.SnapshotStatusFactory;
import dev.shardwright.snapshot.repository.Evidence;
import dev.shardwright.snapshot.repository.plan.Diagnosis;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds the cause of a failed snapshot, and passes it on to the repository. */
record FailedSnapshot(WorkflowRun<Snapshot, SnapshotStatus> run, SnapshotReferences references, TargetCluster cluster) {
    private static final int LONGEST_ERROR = 500;

    /**
     * The failure of a snapshot that has started and is no longer listed. Elasticsearch forgets a snapshot whose result
     * it cannot write, and only logs the cause, so the repository is tested to find it.
     */
    FailedException unfinished(String repository) {
        evidence().ifPresent(evidence -> evidence.requestCheck(run.resource()));
        String unfinished = "Elasticsearch could not finish writing snapshot "
                + run.resource().getStatus().snapshot();
        return refusal(cluster.ask(
                        api -> Reply.answer(api.verifyRepository(repository).asOptional())))
                .or(() -> refusal(cluster.ask(
                        api -> Reply.answer(api.snapshotUuids(repository).asOptional()))))
                .map(why -> new FailedException(
                        SnapshotReason.Failed, Diagnosis.of(why).message() + ". " + unfinished))
                .orElseGet(() -> new FailedException(
                        SnapshotReason.SnapshotMissing,
                        unfinished + ", and does not list it any more. The storage was full or not"
                                + " reachable, all master nodes were restarted, or another client has deleted it. The log of the"
                                + " elected master has the cause"));
    }

    /**
     * Reports the failed shards of a snapshot to the repository. Taking a snapshot reads what earlier ones have written
     * about each shard, so its failure can show that their files are missing.
     */
    void ended(SnapshotInfo info) {
        List<SnapshotInfo.FailedShard> damaged = info.failures().stream()
                .filter(shard -> shard.origin() == ErrorOrigin.REPOSITORY)
                .toList();
        evidence().ifPresent(evidence -> {
            if (damaged.isEmpty()) {
                evidence.requestCheck(run.resource());
            } else {
                evidence.add(new DoubtRule.Damage(
                        Names.withKind(run.resource()),
                        run.now(),
                        SnapshotMetadata.source(info, run.now()),
                        damaged.stream().map(SnapshotInfo.FailedShard::index).collect(Collectors.toSet()),
                        ErrorText.steady(damaged.getFirst().reason())));
            }
        });
    }

    /** The origin of a failure of a shard, its place and the way out; empty if no origin is known. */
    Optional<String> cause(SnapshotInfo info) {
        Optional<SnapshotInfo.FailedShard> first = info.failures().stream()
                .filter(shard -> shard.origin() != ErrorOrigin.UNKNOWN)
                .min(Comparator.comparing(SnapshotInfo.FailedShard::origin));
        if (first.isEmpty()) {
            return Optional.empty();
        }
        SnapshotInfo.FailedShard shard = first.get();
        String node =
                shard.node().isPresent() ? " on node " + nodeName(shard.node().get()) : "";
        String error = JavaError.in(List.of(shard.reason())).orElse(shard.reason());
        return Optional.of(shard.origin()
                .explain("shard " + shard.shard() + " of " + shard.index() + node + ": "
                        + ShortText.of(ErrorText.steady(error), LONGEST_ERROR)));
    }

    /**
     * The name of a node, or its ID if the name is not known. The node can have left, so the result does not wait for
     * its name.
     */
    private String nodeName(String id) {
        return cluster.ask(api -> Reply.answer(api.featuresOfNodes().asOptional())).stream()
                .flatMap(features -> features.dataNodes().stream())
                .filter(node -> id.equals(node.attributes().get("_id")))
                .map(node -> node.attributes().getOrDefault("_name", id))
                .findFirst()
                .orElse(id);
    }

    /**
     * Requests a check of the repository after it has refused a snapshot. The Snapshot tries again and again, so only
     * the first refusal does this.
     */
    void refused(ErrorResponse why) {
        boolean isKnown = Conditions.find(run.resource(), SnapshotStatusFactory.SUCCEEDED)
                .filter(SnapshotReason.RepositoryUnreadable::isOf)
                .isPresent();
        if (Refusals.isOfRepository(why) && !isKnown) {
            evidence().ifPresent(evidence -> evidence.requestCheck(run.resource()));
        }
    }

    private Optional<Evidence> evidence() {
        return references
                .repository(run.resource())
                .map(used -> new Evidence(references.repositoryStatuses(), used, Optional.empty()));
    }

    private static <T> Optional<ErrorResponse> refusal(Optional<Outcome<T>> answer) {
        return answer.orElse(null) instanceof Outcome.Refused<T>(var why) ? Optional.of(why) : Optional.empty();
    }
}
