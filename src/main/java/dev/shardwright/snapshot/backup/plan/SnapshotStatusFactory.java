package dev.shardwright.snapshot.backup.plan;

import dev.shardwright.api.Reason;
import dev.shardwright.api.snapshot.ByteProgress;
import dev.shardwright.api.snapshot.ScheduleReason;
import dev.shardwright.api.snapshot.ShardProgress;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotReason;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotStatus;
import dev.shardwright.api.snapshot.SnapshotStatus.ShardFailure;
import dev.shardwright.base.connection.ErrorText;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotProgress;
import dev.shardwright.base.integrity.SnapshotTrust;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Origin;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.kubernetes.status.StalledRule;
import dev.shardwright.base.util.Plural;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.base.util.ShortText;
import dev.shardwright.snapshot.datadrop.Amounts;
import dev.shardwright.snapshot.steps.TransferProgress;
import dev.shardwright.snapshot.verification.CarriedCounts;
import dev.shardwright.snapshot.verification.Counts;
import dev.shardwright.snapshot.verification.IndexCount;
import dev.shardwright.snapshot.verification.Mount;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Creates the status of a Snapshot. */
public final class SnapshotStatusFactory {
    public static final String SUCCEEDED = "Succeeded";
    private static final int FAILURES = 20;
    private static final int LISTED = 5;
    private static final int LONGEST_REASON = 200;

    private final Snapshot resource;
    private final SnapshotStatus before;
    private final Instant now;

    public SnapshotStatusFactory(Snapshot resource, Instant now) {
        this.resource = resource;
        this.before = Optional.ofNullable(resource.getStatus()).orElseGet(SnapshotStatus::none);
        this.now = now;
    }

    public SnapshotStatus waiting(Reason reason, String message) {
        return waiting(reason, Message.of(message));
    }

    public SnapshotStatus waiting(Reason reason, Message message) {
        return with(before, "Unknown", reason, message, message.text(Conditions.LONGEST));
    }

    /** The snapshot is about to start. */
    public SnapshotStatus aboutToStart(Counts counts, String countsConfigMap) {
        SnapshotStatus begun = SnapshotStatus.none().toBuilder()
                .snapshot(counts.snapshot())
                .startedAt(Timestamps.text(now))
                .percent(0)
                .indices(counts.indices().size())
                .countsConfigMap(countsConfigMap)
                .build();
        return with(begun, "Unknown", SnapshotReason.Starting, "starting snapshot " + counts.snapshot(), null);
    }

    /** The snapshot of an earlier resource exists, and this one continues with it. */
    public SnapshotStatus foundAgain(SnapshotInfo info, String countsConfigMap) {
        SnapshotStatus found = SnapshotStatus.none().toBuilder()
                .snapshot(info.name())
                .uuid(info.uuid())
                .startedAt(Timestamps.text(info.start().orElse(now)))
                .countsConfigMap(countsConfigMap)
                .build();
        return with(found, "Unknown", SnapshotReason.Running, "reading the result of snapshot " + info.name(), null);
    }

    /**
     * The time of the end. A Snapshot that was created again takes it from its snapshot, so that an old backup does not
     * look new.
     */
    private String endOf(SnapshotInfo info) {
        return Timestamps.text(Origin.isCopy(resource) ? info.end().orElse(now) : now);
    }

    /** The snapshot was not started, and its indices must be selected again. */
    public SnapshotStatus startOver(Reason reason, String message) {
        return with(SnapshotStatus.none(), "Unknown", reason, message, message);
    }

    /** Elasticsearch is taking the snapshot. */
    public SnapshotStatus running(SnapshotInfo info, Optional<SnapshotProgress> progress) {
        Optional<ByteProgress> bytes =
                progress.map(p -> new ByteProgress(p.added().bytes(), p.done().bytes()));
        Optional<ShardProgress> shards = progress.map(p -> new ShardProgress(
                p.shards().total(), p.shards().done(), p.shards().failed()));
        int percent = Math.max(
                Optional.ofNullable(before.percent()).orElse(0),
                progress.map(SnapshotStatusFactory::percent).orElse(0));
        Optional<Duration> elapsed = info.start().map(start -> Duration.between(start, now));
        SnapshotStatus running = before.toBuilder()
                .uuid(info.uuid())
                .finishedAt(null)
                .percent(percent)
                .shards(shards.orElse(before.shards()))
                .bytes(bytes.orElse(before.bytes()))
                .eta(elapsed.flatMap(e -> TransferProgress.timeLeft(e, percent)).orElse(null))
                .duration(null)
                .version(info.version().orElse(null))
                .failures(null)
                .build();
        return with(running, "Unknown", SnapshotReason.Running, "Elasticsearch is taking the snapshot", null);
    }

    /**
     * How far the snapshot is, in percent. Elasticsearch reports only the bytes of shards that have started, so the
     * other shards are assumed to have the same size.
     */
    private static int percent(SnapshotProgress progress) {
        SnapshotProgress.Stages stages = progress.shards();
        int ofBegun = TransferProgress.percent(
                new ShardProgress(stages.total(), stages.done(), stages.failed()),
                new ByteProgress(progress.added().bytes(), progress.done().bytes()));
        boolean byBytes = progress.added().bytes() > 0 && stages.total() > 0;
        return byBytes ? ofBegun * (stages.total() - stages.initializing()) / stages.total() : ofBegun;
    }

    /** The snapshot has ended, and the documents are being counted. */
    public SnapshotStatus counting(SnapshotInfo info) {
        return with(
                ended(info, null, null),
                "Unknown",
                SnapshotReason.Counting,
                "the snapshot has ended; counting the documents of its indices",
                null);
    }

    /** The snapshot has ended, and its documents were counted. If shards are missing, it has not succeeded. */
    public SnapshotStatus counted(SnapshotInfo info, Counts counts, Optional<String> cause) {
        return info.state() == SnapshotInfo.State.SUCCESS ? succeeded(info, counts) : partial(info, counts, cause);
    }

    private SnapshotStatus partial(SnapshotInfo info, Counts counts, Optional<String> cause) {
        String error = info.failures().stream()
                .findFirst()
                .map(shard -> ShortText.of(ErrorText.steady(shard.reason()), 2 * LONGEST_REASON) + ": ")
                .orElse("");
        String message = cause.map(text -> text + ". ").orElse(error)
                + info.shards().failed() + " of " + info.shards().total()
                + " shards are not in the snapshot, see status.failures. The other indices can be restored. To"
                + " restore these indices without the missing shards, set spec.partial: true in the Restore";
        return with(ended(info, counts, endOf(info)), "False", SnapshotReason.Partial, message, null);
    }

    private SnapshotStatus succeeded(SnapshotInfo info, Counts counts) {
        Set<String> carried = new HashSet<>();
        if (counts.wereLost()) {
            CarriedCounts.in(info).forEach(group -> carried.addAll(group.indices()));
        }
        List<String> uncounted = counts.indices().entrySet().stream()
                .filter(e -> !e.getValue().isCounted() && !carried.contains(e.getKey()))
                .map(e -> e.getKey() + " (" + shortened(e.getValue().uncounted()) + ")")
                .toList();
        String message = Plural.of(info.indices().size(), "index", "indices") + " with "
                + Plural.of(info.shards().total(), "shard")
                + (hasNumber(counts) ? ", " + Plural.of(counts.documents(), "document") : "") + others(info)
                + (Origin.isCopy(resource) ? ". No new snapshot was taken: this one is from " + endOf(info) : "")
                + (counts.mounts().isEmpty() ? "" : ". Note that " + Mount.describe(counts.mounts()))
                + (uncounted.isEmpty()
                        ? ""
                        : ". A Restore cannot compare these indices, because they were not counted: "
                                + ShortList.of(uncounted, LISTED));
        // The recovery point is renewed as soon as the Snapshot has ended. Measurement adds the size a moment later.
        SnapshotStatus measured = ended(info, counts, endOf(info)).toBuilder()
                .applicationData(
                        Amounts.of(info, Amounts.indicesOfApplications(info), counts.indices(), Optional.empty()))
                .build();
        return with(measured, "True", SnapshotReason.Completed, message, null);
    }

    private static boolean hasNumber(Counts counts) {
        return counts.indices().isEmpty() || counts.indices().values().stream().anyMatch(IndexCount::isCounted);
    }

    /** What the snapshot contains in addition to indices. */
    private static String others(SnapshotInfo info) {
        String state = info.globalState().orElse(false) ? "; cluster settings, templates, pipelines and policies" : "";
        return info.featureStates().isEmpty()
                ? state
                : state + "; the states of the features " + String.join(", ", info.featureStates());
    }

    private static String shortened(String reason) {
        return reason == null ? null : ShortText.of(reason, LONGEST_REASON);
    }

    public SnapshotStatus failed(SnapshotInfo info, Reason reason, String message) {
        return with(ended(info, null, endOf(info)), "False", reason, message, null);
    }

    /** The snapshot was complete, and cannot be read now. */
    public SnapshotStatus lost(String message) {
        return with(before, "False", SnapshotReason.SnapshotLost, message, null);
    }

    /** The status of a finished Snapshot, with the condition Trusted exactly if it is in doubt. */
    public SnapshotStatus trusted(SnapshotRepository repository) {
        List<Condition> conditions = new ArrayList<>(before.conditions());
        boolean isInDoubt = SnapshotTrust.of(resource, Optional.of(repository)).isInDoubt();
        if (conditions.removeIf(condition -> condition.getType().equals(SnapshotTrust.CONDITION)) == isInDoubt) {
            return before;
        }
        if (isInDoubt) {
            conditions.add(Conditions.of(
                    resource,
                    now,
                    SnapshotTrust.CONDITION,
                    "False",
                    ScheduleReason.SnapshotsInDoubt,
                    "it may need files that could not be read: see status.doubt of SnapshotRepository "
                            + repository.getMetadata().getName()));
        }
        return before.toBuilder().conditions(conditions).build();
    }

    /** A lost snapshot can be read again. */
    public SnapshotStatus back() {
        String message = "the repository has the snapshot again: " + Plural.of(before.indices(), "index", "indices")
                + " from " + before.finishedAt();
        return with(before, "True", SnapshotReason.Completed, message, null);
    }

    /** The Snapshot has failed, and there is no snapshot in the repository to report about. */
    public SnapshotStatus failed(Reason reason, Message message) {
        SnapshotStatus ended = before.toBuilder()
                .finishedAt(Timestamps.text(now))
                .eta(null)
                .duration(null)
                .failures(null)
                .build();
        return with(ended, "False", reason, message, null);
    }

    private SnapshotStatus ended(SnapshotInfo info, Counts counts, String finishedAt) {
        SnapshotInfo.Shards shards = info.shards();
        boolean whole = info.state() == SnapshotInfo.State.SUCCESS;
        return before.toBuilder()
                .uuid(info.uuid())
                .finishedAt(finishedAt)
                .percent(whole ? Integer.valueOf(100) : before.percent())
                .shards(new ShardProgress(shards.total(), shards.successful(), shards.failed()))
                // The last progress lacks the shards that began after it. Measurement reads the final number.
                .bytes(null)
                .eta(null)
                .indices(info.indices().size())
                .documents(counts == null || !hasNumber(counts) ? before.documents() : Long.valueOf(counts.documents()))
                .duration(info.start()
                        .flatMap(start -> info.end().map(end -> TransferProgress.format(Duration.between(start, end))))
                        .orElse(null))
                .version(info.version().orElse(null))
                .failures(info.failures().stream()
                        .limit(FAILURES)
                        .map(f -> new ShardFailure(f.index(), f.shard(), f.reason()))
                        .toList())
                .build();
    }

    private SnapshotStatus with(SnapshotStatus s, String status, Reason reason, String message, String waitingFor) {
        return with(s, status, reason, Message.of(message), waitingFor);
    }

    private SnapshotStatus with(SnapshotStatus s, String status, Reason reason, Message message, String waitingFor) {
        return s.toBuilder()
                .observedGeneration(resource.getMetadata().getGeneration())
                .waitingFor(waitingFor)
                .conditions(StalledRule.with(
                        resource, now, List.of(Conditions.of(resource, now, SUCCEEDED, status, reason, message))))
                .build();
    }
}
