package dev.shardwright.snapshot.restore.plan;

import dev.shardwright.api.Reason;
import dev.shardwright.api.snapshot.ByteProgress;
import dev.shardwright.api.snapshot.Preflight;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.api.snapshot.RestoreRefusal;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.api.snapshot.RestoreStatus.Step;
import dev.shardwright.api.snapshot.RestoreStatusBuilder;
import dev.shardwright.api.snapshot.ShardProgress;
import dev.shardwright.api.snapshot.Verification;
import dev.shardwright.api.snapshot.VerificationResult;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.kubernetes.status.StalledRule;
import dev.shardwright.base.util.Plural;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.snapshot.restore.plan.lifecycle.LifecycleReport;
import dev.shardwright.snapshot.restore.plan.preflight.MountCheck;
import dev.shardwright.snapshot.restore.plan.preflight.Obstacle;
import dev.shardwright.snapshot.restore.plan.preflight.PreflightCheck;
import dev.shardwright.snapshot.restore.plan.preflight.SampleComparison;
import dev.shardwright.snapshot.restore.plan.record.ClusterTuning;
import dev.shardwright.snapshot.restore.plan.record.Coverage;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord.SnapshotLocation;
import dev.shardwright.snapshot.restore.plan.select.Features;
import dev.shardwright.snapshot.steps.TransferProgress;
import dev.shardwright.snapshot.verification.Counts;
import dev.shardwright.snapshot.verification.Mount;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Creates the status of a Restore. */
public final class RestoreStatusFactory {
    public static final String SUCCEEDED = "Succeeded";
    private static final String UNKNOWN = "Unknown";
    private static final int WHOLE = 100;
    private static final int LISTED = 5;
    private static final String RUNS_ONCE =
            "This Restore has ended, so a change of its spec has no effect: apply a Restore with another name";

    private final Restore resource;
    private final RestoreTerms terms;
    private final RestoreStatus before;
    private final Optional<SnapshotLocation> place;
    private final Instant now;

    /** Creates a factory that writes this place into the status. Without one, the status keeps the place that it has. */
    public RestoreStatusFactory(Restore resource, RestoreTerms terms, Optional<SnapshotLocation> place, Instant now) {
        this.resource = resource;
        this.terms = terms;
        this.before = Optional.ofNullable(resource.getStatus()).orElseGet(RestoreStatus::none);
        this.place = place;
        this.now = now;
    }

    /** The restore waits in its current step. An earlier failure stays in the condition. */
    public RestoreStatus waiting(Reason reason, String message) {
        return waiting(reason, Message.of(message));
    }

    public RestoreStatus waiting(Reason reason, Message message) {
        Step step = before.step() == null ? Step.Waiting : before.step();
        RestoreStatusBuilder waiting = at(step).waitingFor(message.text())
                .remedies(Stream.concat(before.remedies().stream(), message.remedies().stream())
                        .toList());
        return failed().map(c -> with(waiting, c)).orElseGet(() -> with(waiting, UNKNOWN, reason, message));
    }

    /** The operator checks whether the restore is possible. */
    public RestoreStatus checking() {
        return with(at(Step.Checking), UNKNOWN, RestoreReason.Checking, "checking whether the restore is possible");
    }

    /** The restore has failed before anything was changed. */
    public RestoreStatus refused(Preflight preflight, Reason reason, Message message) {
        return refused(preflight, reason, message, refusalRule().of(reason, message.text()));
    }

    private RestoreStatus refused(Preflight preflight, Reason reason, Message message, RestoreRefusal refusal) {
        RestoreStatusBuilder ended = end().preflight(preflight).refusal(terms.isOfUser() ? refusal : null);
        return with(ended, "False", reason, beforeTheStart(message));
    }

    private RestoreRefusalRule refusalRule() {
        return new RestoreRefusalRule(resource.getSpec(), resource.getMetadata().getNamespace(), now);
    }

    /** The status after the preflight check: the Restore has finished, or the restore is about to start. */
    public RestoreStatus checked(PreflightCheck.Result result) {
        if (!result.obstacles().isEmpty()) {
            return refused(
                    result.preflight(),
                    result.obstacles().getFirst().reason(),
                    Message.join(
                            "; ",
                            result.obstacles().stream()
                                    .map(Obstacle::explanation)
                                    .toList()),
                    refusalRule().of(result.obstacles()));
        }
        return resource.getSpec().dryRun()
                ? dryRun(result.preflight())
                : aboutToStart(result.preflight(), result.record());
    }

    /** The Restore was created again, and does not restore. It only sets back what an interrupted run has left. */
    public RestoreStatus notRepeated(RepeatRule.Refusal why) {
        RestoreStatusBuilder next = why.interrupted()
                .map(record ->
                        at(Step.PuttingBack).startedAt(Timestamps.text(now)).record(record.text()))
                .orElseGet(this::end);
        return with(
                next, why.reason() == RestoreReason.AlreadyRestored ? "True" : "False", why.reason(), why.message());
    }

    /** The restore is possible, and the spec requests only the check. */
    private RestoreStatus dryRun(Preflight preflight) {
        return with(
                end().preflight(preflight),
                "True",
                RestoreReason.DryRun,
                beforeTheStart(
                        Message.of("the restore is possible. Nothing was restored, because spec.dryRun is true")));
    }

    /**
     * Tells the user of a Restore that ends before its start that a change of the spec has no effect. The API server
     * accepts such a change, because the Restore has never started.
     */
    private Message beforeTheStart(Message message) {
        return terms.isOfUser() ? message.withAdvice(RUNS_ONCE) : message;
    }

    /** The status of a finished Restore for its current spec. A dry run is no success if the spec now asks for the data. */
    public RestoreStatus finished(List<Condition> conditions) {
        boolean wasDryRun = Conditions.find(conditions, SUCCEEDED)
                .filter(result -> result.getReason().equals(RestoreReason.DryRun.name()))
                .isPresent();
        if (wasDryRun && !resource.getSpec().dryRun()) {
            return with(
                    before.toBuilder(),
                    "False",
                    RestoreReason.InvalidSpec,
                    "spec.dryRun was removed after the dry run, and nothing was restored. " + RUNS_ONCE);
        }
        return before.toBuilder()
                .observedGeneration(resource.getMetadata().getGeneration())
                .conditions(conditions)
                .build();
    }

    /** The restore is about to start. */
    private RestoreStatus aboutToStart(Preflight preflight, RestoreRecord record) {
        return with(
                at(Step.Preparing)
                        .preflight(preflight)
                        .startedAt(Timestamps.text(now))
                        .record(record.text()),
                UNKNOWN,
                RestoreReason.Preparing,
                "starting the restore of "
                        + (record.coverage().onlyState()
                                ? state()
                                : Plural.of(preflight.indices(), "index", "indices")));
    }

    /** Elasticsearch has started the restore. */
    public RestoreStatus restoring(RestoreRecord record) {
        return with(
                at(Step.Restoring).record(record.text()),
                UNKNOWN,
                RestoreReason.Restoring,
                "Elasticsearch has started the restore");
    }

    /** The Restore is being deleted before it has finished, and its changes cannot be set back now. */
    public RestoreStatus leaving(Message why) {
        Message message = why.withAdvice(
                        "This Restore is being deleted. It is kept until the settings of the restored indices are set back")
                .withRemedy(Remedies.forcedDeletion(resource, "To delete it without that"));
        return with(at(Step.PuttingBack).waitingFor(why.text()), "False", RestoreReason.DeletionPending, message);
    }

    /** Elasticsearch is restoring the shards. */
    public RestoreStatus copying(RestoreProgress copying, Optional<ClusterTuning> tuning) {
        ShardProgress shards = copying.shardProgress();
        ByteProgress bytes = copying.byteProgress().or(() -> estimate(copying)).orElse(null);
        int percent =
                Math.max(Optional.ofNullable(before.percent()).orElse(0), TransferProgress.percent(shards, bytes));
        Optional<Duration> elapsed = Timestamps.parse(before.startedAt()).map(start -> Duration.between(start, now));
        String left = elapsed.flatMap(time -> TransferProgress.timeLeft(time, percent))
                .orElse(null);
        long copied = copying.recoveries().stream()
                .mapToLong(shard -> shard.bytes().recovered())
                .sum();
        Optional<String> limit = elapsed.flatMap(time -> tuning.flatMap(known -> known.limitAfter(copied, time)));
        RestoreStatusBuilder progress = at(Step.Restoring)
                .waitingFor(copying.allocationProblem()
                        .map(problem -> copying.needsMissingNode()
                                ? problem
                                        + ". If this stays when all nodes are back, the restore was interrupted: delete this Restore, and create it again"
                                : problem)
                        .or(() -> limit)
                        .orElse(null))
                .percent(percent)
                .shards(shards)
                .bytes(bytes == null ? before.bytes() : bytes)
                .eta(left);
        return with(progress, UNKNOWN, RestoreReason.Restoring, "Elasticsearch is restoring the shards");
    }

    /**
     * Estimates the progress in bytes while the sizes of some shards are not known. The sizes in the repository stand
     * in for those of system indices, and of shards that have not begun.
     */
    private Optional<ByteProgress> estimate(RestoreProgress copying) {
        long done = Math.max(
                copying.bytesDone(), before.bytes() == null ? 0 : before.bytes().done());
        return Optional.ofNullable(before.preflight())
                .filter(preflight -> preflight.indices() > 0)
                .map(Preflight::bytes)
                .filter(total -> total > 0)
                .map(total -> new ByteProgress(total, Math.min(done, total)));
    }

    /** All primary shards are restored. */
    public RestoreStatus verifying(RestoreProgress copying, RestoreRecord record) {
        RestoreStatusBuilder progress = at(Step.Verifying)
                .record(record.text())
                .percent(WHOLE)
                .shards(copying.shardProgress())
                .eta(null);
        return with(progress, UNKNOWN, RestoreReason.Verifying, "counting the documents of each index");
    }

    /** The restore has failed. Its temporary changes must still be set back. */
    public RestoreStatus failing(Reason reason, Message message) {
        return with(at(Step.PuttingBack), "False", reason, message);
    }

    /** The documents match, and the last step follows. */
    public RestoreStatus compared(VerificationResult result, String lastStep) {
        return with(at(Step.PuttingBack).verification(result), UNKNOWN, RestoreReason.PuttingBack, lastStep);
    }

    /** The Restore takes over the result and the record of this earlier one, and does only the last step. */
    public RestoreStatus continuing(RestoreStatus earlier, String why) {
        RestoreStatusBuilder last = earlier.toBuilder()
                .step(Step.PuttingBack)
                .startedAt(Timestamps.text(now))
                .finishedAt(null)
                .duration(null);
        return with(last, UNKNOWN, RestoreReason.PuttingBack, why);
    }

    /** The documents do not match or could not be compared, and the settings are being set back. */
    public RestoreStatus differing(VerificationResult result, Reason reason, String message) {
        return with(at(Step.PuttingBack).verification(result), "False", reason, message);
    }

    /**
     * The parts of the result that depend on the workflow.
     *
     * @param indices the names by which clients find the restored indices
     * @param details sentences that follow these names
     * @param whyNotCompared why the spec asks for no comparison, if it does not
     * @param last the end of the message, also after a failure
     */
    public record ResultText(List<String> indices, String details, String whyNotCompared, Message last) {
        public static ResultText of(RestoreRecord record) {
            return new ResultText(record.targetNames(), "", "spec.verification is None", Message.NONE);
        }
    }

    /**
     * The Restore has finished. It is only verified if the status contains a successful comparison.
     *
     * @param expected the expected counts; empty if they are not known
     */
    public RestoreStatus ended(RestoreRecord record, Optional<Counts> expected, ResultText text) {
        String duration = Timestamps.parse(before.startedAt())
                .map(start -> TransferProgress.format(Duration.between(start, now)))
                .orElse(null);
        RestoreStatusBuilder ended = end().duration(duration);
        if (failed().isPresent()) {
            Condition failure = failed().get();
            return with(
                    ended,
                    "False",
                    failure::getReason,
                    withLifecycles(record, Message.of(failure).followedBy(text.last())));
        }
        if (resource.getSpec().verification() == Verification.None) {
            return with(
                    ended,
                    "True",
                    RestoreReason.NotVerified,
                    withLifecycles(
                            record,
                            Message.of("restored " + Plural.of(record.targets().size(), "index", "indices")
                                            + ". The documents were not compared, because "
                                            + text.whyNotCompared())
                                    .followedBy(remarks(record, expected, text))));
        }
        VerificationResult result = before.verification();
        if (result == null || result.differing() != 0) {
            return with(ended, "False", RestoreReason.NotCounted, "restored, but the documents were not compared");
        }
        String notCompared = notCompared(result, record);
        Message rest = remarks(record, expected, text).followedBy(text.last());
        if (record.coverage().onlyState()) {
            return with(
                    ended,
                    "True",
                    RestoreReason.StateRestored,
                    Message.of("restored " + state() + notCompared).followedBy(rest));
        }
        return with(
                ended,
                "True",
                result.notCompared().isEmpty() ? RestoreReason.Verified : RestoreReason.PartlyVerified,
                withLifecycles(
                        record,
                        Message.of(agreed(result, record, expected) + notCompared)
                                .followedBy(rest)));
    }

    /** Adds what is no longer managed. A command that is too long stays in its field of the status. */
    private Message withLifecycles(RestoreRecord record, Message result) {
        RestoreStatus.Lifecycles left = before.lifecycles();
        if (left == null) {
            return result;
        }
        Message message = result.followedBy(Message.of(left.message()));
        if (left.resume() == null) {
            return message;
        }
        if (!left.remedies().isEmpty()) {
            return message.followedBy(new Message("", "", left.remedies()));
        }
        if (record.place().clusterRef() == null && left.resume().length() <= LifecycleReport.LONGEST_IN_MESSAGE) {
            return message.withAdvice(LifecycleReport.RESUME + ": " + left.resume());
        }
        return message.withRemedy(Remedies.kubectl(
                resource,
                LifecycleReport.RESUME + ", run what this prints",
                "get",
                "esrestore",
                resource.getMetadata().getName(),
                "-o",
                "jsonpath={.status.lifecycles.resume}"));
    }

    private String state() {
        List<String> parts = new ArrayList<>();
        List<String> features = Features.of(resource.getSpec());
        if (!features.isEmpty()) {
            parts.add("the states of the features " + String.join(", ", features));
        }
        if (resource.getSpec().includeGlobalState()) {
            parts.add("the cluster settings, templates, pipelines and policies");
        }
        return String.join(", and ", parts);
    }

    private static String notCompared(VerificationResult result, RestoreRecord record) {
        List<String> indices = result.notCompared().stream()
                .map(index -> index.index() + " (" + index.message() + ")")
                .toList();
        int uncounted = record.targets().size() + record.coverage().system().size() - result.indices();
        return indices.isEmpty()
                ? ""
                : ". Not compared: " + ShortList.of(indices, LISTED, Math.max(indices.size(), uncounted));
    }

    /** What a user must know about the restore in addition to the comparison. */
    private Message remarks(RestoreRecord record, Optional<Counts> expected, ResultText text) {
        Coverage coverage = record.coverage();
        Map<String, Mount> mounts =
                MountCheck.of(record.targets().keySet(), expected).mounts();
        String source = "From snapshot " + record.place().snapshot()
                + (before.snapshotTime() == null ? "" : " of " + before.snapshotTime())
                + (record.targets().isEmpty() ? "" : ": " + ShortList.of(text.indices(), LISTED))
                + text.details()
                + (before.choice() == null ? "" : ". " + before.choice())
                + (coverage.skipped().isEmpty() ? "" : ". Not restored: " + coverage.describeSkipped())
                + (mounts.isEmpty() ? "" : ". Note that " + Mount.describe(mounts))
                + (coverage.lifecycles().isEmpty() || terms.isOfUser()
                        ? ""
                        : ". The lifecycle of these data streams is disabled: " + ShortList.of(coverage.lifecycles()));
        return coverage.explainedWarnings().stream()
                .reduce(Message.NONE, Message::followedBy)
                .followedBy(Message.of(source));
    }

    private String agreed(VerificationResult result, RestoreRecord record, Optional<Counts> expected) {
        String counted = Plural.of(result.documents(), "document") + " in "
                + Plural.of(result.indices(), "index", "indices") + ", as expected";
        if (resource.getSpec().verification() != Verification.CountsAndSamples) {
            return counted;
        }
        int passedOver = remembered(record, expected) - result.samples();
        return counted + ". The content of " + Plural.of(result.samples(), "document") + " was compared"
                + (passedOver > 0
                        ? "; " + passedOver
                                + " others could not be compared, because they were written again while the"
                                + " snapshot was taken" + (record.inTheWay().isEmpty() ? "" : ", or after the restore")
                        : "");
    }

    private static int remembered(RestoreRecord record, Optional<Counts> expected) {
        return expected.map(counts -> SampleComparison.keys(record.targets(), counts)).stream()
                .flatMap(keys -> keys.values().stream())
                .mapToInt(List::size)
                .sum();
    }

    public boolean hasFailed() {
        return failed().isPresent();
    }

    private Optional<Condition> failed() {
        return Conditions.find(resource, SUCCEEDED).filter(c -> c.getStatus().equals("False"));
    }

    private RestoreStatus with(RestoreStatusBuilder status, Condition same) {
        return with(status, same.getStatus(), same::getReason, Message.of(same));
    }

    private RestoreStatus with(RestoreStatusBuilder status, String succeeded, Reason reason, String message) {
        return with(status, succeeded, reason, Message.of(message));
    }

    private RestoreStatus with(RestoreStatusBuilder status, String succeeded, Reason reason, Message message) {
        return status.observedGeneration(resource.getMetadata().getGeneration())
                .cluster(place.map(SnapshotLocation::clusterName).orElse(before.cluster()))
                .repository(place.map(SnapshotLocation::repository).orElse(before.repository()))
                .snapshot(place.map(SnapshotLocation::snapshot).orElse(before.snapshot()))
                .conditions(StalledRule.with(
                        resource, now, List.of(Conditions.of(resource, now, SUCCEEDED, succeeded, reason, message))))
                .build();
    }

    /** The last status at another step. It waits for nothing. */
    private RestoreStatusBuilder at(Step step) {
        return before.toBuilder().step(step).waitingFor(null);
    }

    /** The Restore has ended, so nothing must be set back any more. */
    private RestoreStatusBuilder end() {
        return at(Step.Ended).finishedAt(Timestamps.text(now)).eta(null).record(null);
    }
}
