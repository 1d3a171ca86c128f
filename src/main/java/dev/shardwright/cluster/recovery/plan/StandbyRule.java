package dev.shardwright.cluster.recovery.plan;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpecBuilder;
import dev.shardwright.api.RecoveryStatus;
import dev.shardwright.api.RecoveryStatus.Paused;
import dev.shardwright.api.RecoveryStatus.State;
import dev.shardwright.api.Remedy;
import dev.shardwright.api.RestoreFrom;
import dev.shardwright.api.StandbyStatus;
import dev.shardwright.api.StandbyStatus.Stage;
import dev.shardwright.api.snapshot.RecoveryChoice;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.util.Digest;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.cluster.plan.bootstrap.AwaitedData;
import dev.shardwright.cluster.plan.bootstrap.BootstrapView;
import dev.shardwright.cluster.recovery.plan.RecoveryRule.Step;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The next step of a standby, which is a recovery that has not ended. Each refresh is the first attempt that the
 * {@link RecoveryRule} would start now. The promotion is that rule itself, over the data of the last refresh. It has no side
 * effects.
 */
public final class StandbyRule implements RecoverySteps {
    /** How many refreshes must fail in a row. One also fails if a node stops, or if retention deletes its snapshot. */
    private static final int FAILURES_UNTIL_STALLED = 3;

    private static final int MOST_UNUSABLE = 10;

    private final ElasticCluster cluster;
    private final Stage stage;
    private final Refreshes refreshes;
    private final RecoveryRule recovery;
    private final StandbyStatus data;
    private final Instant now;

    private StandbyRule(RecoveryRule all, Stage stage, Refreshes refreshes, List<String> withoutPrimary, Instant now) {
        this.cluster = all.cluster();
        this.stage = stage;
        this.refreshes = refreshes;
        this.now = now;
        this.recovery = all.forStandby(stage == Stage.Following ? AttemptKind.REFRESH : AttemptKind.PROMOTION);
        this.data = refreshes
                .status(stage)
                .withUnusable(withoutPrimary.stream().limit(MOST_UNUSABLE).toList());
    }

    /**
     * The rule for a standby; that of the recovery for any other cluster. The status, the volume claims and the Restores each
     * show that a promotion has begun, and one of them is enough.
     *
     * @param withoutPrimary the indices that lack a primary shard
     */
    public static RecoverySteps orElse(
            RecoveryRule rule, List<PersistentVolumeClaim> claims, List<String> withoutPrimary, Instant now) {
        ElasticCluster cluster = rule.cluster();
        Optional<RestoreFrom> from = Optional.ofNullable(cluster.getSpec().restoreFrom());
        Optional<StandbyStatus> recorded = AwaitedData.recorded(cluster).map(RecoveryStatus::standby);
        List<String> stages = Stream.of(
                        recorded.map(StandbyStatus::stage).map(Stage::name).stream(),
                        claims.stream().flatMap(claim -> Labels.annotation(claim, AwaitedData.ANNOTATION).stream()),
                        rule.restores().stream()
                                .flatMap(restore -> Labels.annotation(restore, Restore.STANDBY).stream()))
                .flatMap(names -> names)
                .toList();
        boolean follows = from.filter(RestoreFrom::follows).isPresent();
        boolean hasBegun = stages.contains(Stage.Promoting.name());
        if (!hasBegun
                && !stages.contains(Stage.Following.name())
                && !(follows && rule.restores().isEmpty())) {
            return rule;
        }
        // The removal of all of spec.restoreFrom is no promotion, because a revert in Git removes it too.
        boolean promotes = hasBegun
                || isAskedAsIs(cluster)
                || hasNamedSnapshot(rule.forStandby(AttemptKind.REFRESH))
                || (from.isPresent() && !follows);
        return new StandbyRule(
                rule,
                promotes ? Stage.Promoting : Stage.Following,
                new Refreshes(rule.restores(), recorded),
                withoutPrimary,
                now);
    }

    /** Whether the repository lists the snapshot that a user has named for the promotion. Until then, the user can take it back. */
    private static boolean hasNamedSnapshot(RecoveryRule rule) {
        return PromotedSnapshot.of(rule.cluster()).isPresent()
                && rule.choice().map(RecoveryChoice::snapshot).isPresent();
    }

    /** Whether a user has asked to serve what is there. The UUID keeps that from applying to a later cluster. */
    private static boolean isAskedAsIs(ElasticCluster cluster) {
        return Labels.annotation(cluster, StandbyStatus.PROMOTE_AS_IS)
                .filter(uuid -> cluster.getStatus() != null
                        && uuid.equals(cluster.getStatus().clusterUUID()))
                .isPresent();
    }

    @Override
    public Step next() {
        if (servesAsIs()) {
            return described(asIs());
        }
        return described(refreshes
                .running()
                .map(recovery::progress)
                .map(step ->
                        new Step(step.status(), step.message(), step.isBlocked() || keepsFailing(), Optional.empty()))
                .or(this::withoutSnapshot)
                .orElseGet(() -> stage == Stage.Following && !isCancelled() ? follow() : promote()));
    }

    /** Whether it is promoted without a restore. That needs one complete refresh, because a standby never starts empty. */
    private boolean servesAsIs() {
        return isAskedAsIs(cluster)
                && data.snapshot() != null
                && refreshes.others().stream().noneMatch(RecoveryRule::hasSucceeded);
    }

    /** Whether the removal of spec.restoreFrom ends the recovery. It does only in a promotion, or before there is data. */
    private boolean isCancelled() {
        return cluster.getSpec().restoreFrom() == null && (stage != Stage.Following || data.snapshot() == null);
    }

    private boolean keepsFailing() {
        return stage == Stage.Following && refreshes.failures() >= FAILURES_UNTIL_STALLED;
    }

    /** The stop if the repository is empty, or a fact speaks against its newest backup. An attempt that has begun goes on. */
    private Optional<Step> withoutSnapshot() {
        if (refreshes.others().stream()
                .anyMatch(attempt -> !attempt.hasFinished() || RecoveryRule.hasSucceeded(attempt))) {
            return Optional.empty();
        }
        return recovery.choice()
                .filter(choice -> choice.snapshot() == null)
                .map(choice -> RecoveryRule.isEmpty(choice)
                        ? "SnapshotRepository "
                                + cluster.getSpec()
                                        .restoreFrom()
                                        .repositoryRef()
                                        .name()
                                + " has no snapshot. Check its bucket and path, or take a backup of the first site"
                        : choice.message())
                .map(why -> recovery.waiting(
                        RecoveryRule.quoting(recovery.repository().orElseThrow(), why), true));
    }

    private Step follow() {
        if (cluster.getSpec().restoreFrom() == null) {
            return recovery.waiting(
                    withData(Message.of(
                            "spec.restoreFrom was removed",
                            "To go on following, put it back with follow: true",
                            promoteAsIs("To serve clients with this data, which cannot be taken back"))),
                    true);
        }
        Step first = recovery.next();
        if (first.create().isEmpty()) {
            return recovery.waiting(withData(first.message()), first.isBlocked() || keepsFailing());
        }
        Restore wanted = first.create().get();
        Optional<Restore> same = repeatedBy(wanted);
        if (same.filter(last -> RecoveryRule.hasSucceeded(last) && !hasLostShardsSince(last))
                        .isPresent()
                && data.unfinished() == null) {
            return recovery.waiting(withData(Message.of("it serves no client until it is promoted")), false);
        }
        return same.filter(last -> !RecoveryRule.hasSucceeded(last) && now.isBefore(refreshes.retryAt(last)))
                .map(failed -> recovery.waiting(failure(failed), keepsFailing()))
                .orElseGet(() -> start(
                        wanted, refreshes.nextName(cluster.getMetadata().getName()), first.status(), keepsFailing()));
    }

    /**
     * Whether a primary shard was lost after this refresh. The facts about shards can be older than its end, and what it
     * has left out can stay red.
     */
    private boolean hasLostShardsSince(Restore success) {
        return !data.unusable().isEmpty()
                && success.getStatus().leftOut().isEmpty()
                && Timestamps.parse(success.getStatus().finishedAt())
                        .filter(end -> now.isAfter(end.plus(BootstrapView.FRESH)))
                        .isPresent();
    }

    private Message withData(Message message) {
        String has = data.snapshot() == null
                ? "no complete refresh of this standby is recorded"
                : "this standby has the data of " + lastSnapshot();
        return message.withCause(cause -> has + "; " + cause);
    }

    private String lastSnapshot() {
        return "snapshot " + data.snapshot() + ", which began at " + data.startedAt();
    }

    private Message failure(Restore failed) {
        return RecoveryRule.shortResult(failed)
                .withCause(result -> "snapshot " + failed.getSpec().snapshot() + " was not restored: " + result)
                .withAdvice("The next attempt starts with a new backup, or at "
                        + Timestamps.text(refreshes.retryAt(failed)))
                .withRemedy(Remedies.kubectl(
                        failed,
                        "To start it now",
                        "delete",
                        "esrestore",
                        failed.getMetadata().getName()));
    }

    private Step promote() {
        Step step = recovery.next();
        if (step.status().state() == State.Cancelled && data.snapshot() != null) {
            return asIs();
        }
        return step.create()
                .map(wanted -> start(wanted, wanted.getMetadata().getName(), step.status(), false))
                .orElse(step);
    }

    private Step start(Restore wanted, String name, RecoveryStatus status, boolean isBlocked) {
        wanted.setMetadata(new ObjectMetaBuilder(wanted.getMetadata())
                .withName(name)
                .addToAnnotations(Restore.STANDBY, stage.name())
                .addToAnnotations(Restore.CLUSTER_DIGEST, clusterDigest())
                .addToAnnotations(continued(wanted)
                        .map(refresh ->
                                Map.of(Restore.CONTINUES, refresh.getMetadata().getName()))
                        .orElse(Map.of()))
                .build());
        return new Step(
                new RecoveryStatus(status.state(), name, status.message(), status.failedAttempts()),
                isBlocked,
                Optional.of(wanted));
    }

    /** A digest of what decides which settings a restore removes: the spec of the nodes, and whether the cluster is a copy. */
    private String clusterDigest() {
        return Digest.shortOf(List.of(
                ElasticClusterSpecBuilder.builder(cluster.getSpec())
                        .restoreFrom(null)
                        .build(),
                recovery.repository().orElseThrow().getSpec().readOnly(),
                Boolean.TRUE.equals(cluster.getSpec().restoreFrom().includeSecurity())));
    }

    /** The last refresh, if this Restore would only repeat it. */
    private Optional<Restore> repeatedBy(Restore wanted) {
        return refreshes
                .last()
                .filter(last -> last.getSpec().equals(wanted.getSpec())
                        && Labels.annotation(last, Restore.CLUSTER_DIGEST).equals(Optional.of(clusterDigest())));
    }

    /** The last refresh, if it has restored all that this attempt of the promotion would restore. */
    private Optional<Restore> continued(Restore wanted) {
        return repeatedBy(wanted)
                .filter(last -> stage == Stage.Promoting
                        && data.unfinished() == null
                        && RecoveryRule.hasSucceeded(last)
                        && last.getStatus().leftOut().isEmpty());
    }

    private Step asIs() {
        if (refreshes.restores().stream().anyMatch(restore -> !restore.hasFinished())) {
            return recovery.waiting("the operator stops the restore that runs", false);
        }
        String cause = "promoted without a last restore, with the data of " + lastSnapshot()
                + (data.unusable().isEmpty()
                        ? ""
                        : ". These indices lacked a shard: " + ShortList.of(data.unusable(), MOST_UNUSABLE))
                + (data.unfinished() == null ? "" : ". " + StandbyStatus.describeUnfinished(data.unfinished()));
        Message message = data.unfinished() == null
                ? Message.of(cause)
                : Message.of(
                        cause,
                        "ILM stays stopped, because it could delete an index whose copy is incomplete. Check the data (docs/second-site.md#if-the-bucket-cannot-be-read)",
                        Remedies.of(cluster).plugin("Then start ILM", "es", "POST", "/_ilm/start"));
        return new Step(new RecoveryStatus(State.Cancelled, null, null), message, false, Optional.empty());
    }

    /**
     * Adds the status of the standby. Its pause can have begun at any time, so all parts of it must be ended. But only a
     * restore that succeeds repairs the actions of ILM that its snapshot has interrupted.
     */
    private Step described(Step step) {
        RecoveryStatus status = step.status();
        if (status.state() != State.Restored) {
            boolean holdsIlm = !status.state().isOpen() && data.snapshot() != null && data.unfinished() != null;
            status = status.withPaused(Stream.of(Paused.values())
                    .filter(part -> !holdsIlm || part != Paused.Lifecycles)
                    .toList());
        }
        Message message = step.message();
        if (step.isBlocked() && stage == Stage.Promoting && data.snapshot() != null) {
            message = message.withRemedy(promoteAsIs("To serve the data that this standby has"));
        } else if (keepsFailing() && status.state() == State.Restoring) {
            Message failure = RecoveryRule.shortResult(refreshes.lastFailure().orElseThrow());
            message = Message.join(
                    ". Now: ", List.of(failure.withCause("the last refresh has failed: "::concat), message));
        }
        return new Step(
                status.withStandby(
                        status.state().isOpen()
                                ? data
                                : refreshes
                                        .status(Stage.Promoted)
                                        .withUnusable(status.state() == State.Restored ? List.of() : data.unusable())),
                message,
                step.isBlocked(),
                step.create());
    }

    private Remedy promoteAsIs(String description) {
        return Remedies.of(cluster).plugin(description, "promote", "--as-is");
    }

    /**
     * Stops the step if released volumes have newer data. A refresh serves no client, so only the end of the
     * recovery can pass over such data. A volume that the standby itself has released has none.
     */
    @Override
    public Step unlessVolumesAreNewer(Step step, Supplier<List<PersistentVolume>> volumes) {
        if (servesAsIs() || (stage == Stage.Following && !isCancelled())) {
            return step;
        }
        Step checked = recovery.unlessVolumesAreNewer(step, () -> volumes.get().stream()
                .filter(volume -> !new ReleasedVolumeRule(cluster).isReleasedSinceCreation(volume))
                .toList());
        return checked.equals(step) ? step : described(checked);
    }

    /**
     * The Restores to delete. Elasticsearch goes on with the copy of a deleted one, and the next would wait for that. So
     * a running refresh is deleted only if no restore follows, or if it needs a user and another snapshot is wanted.
     */
    @Override
    public List<Restore> obsolete() {
        if (servesAsIs()) {
            return unlessDeleted(refreshes.restores().stream().filter(restore -> !RecoveryRule.hasSucceeded(restore)));
        }
        Stream<Restore> running = refreshes.running().stream()
                .filter(refresh -> isCancelled()
                        || (recovery.progress(refresh).isBlocked()
                                && recovery.choice()
                                        .filter(choice ->
                                                !refresh.getSpec().snapshot().equals(choice.snapshot()))
                                        .isPresent()));
        boolean isPromoted = refreshes.others().stream().anyMatch(RecoveryRule::hasSucceeded);
        return unlessDeleted(Stream.of(
                        isPromoted ? refreshes.unneededAfterPromotion() : refreshes.superseded(),
                        running,
                        recovery.obsolete().stream())
                .flatMap(restores -> restores));
    }

    private static List<Restore> unlessDeleted(Stream<Restore> restores) {
        return restores.filter(restore -> !restore.isMarkedForDeletion()).toList();
    }

    @Override
    public Step waiting(Message message, boolean isBlocked) {
        return described(recovery.waiting(message, isBlocked));
    }
}
