package dev.shardwright.snapshot.backup;

import dev.shardwright.api.HandoverStatus;
import dev.shardwright.api.Legacy;
import dev.shardwright.api.Reason;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotReason;
import dev.shardwright.api.snapshot.SnapshotSpec;
import dev.shardwright.api.snapshot.SnapshotStatus;
import dev.shardwright.base.connection.ErrorText;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.connection.TargetClusters;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.cluster.ClusterFeatures;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.base.elasticsearch.snapshot.NewSnapshot;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotProgress;
import dev.shardwright.base.integrity.DoubtRule;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Origin;
import dev.shardwright.base.kubernetes.Ownership;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.workflow.FailedException;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.base.workflow.Workflow;
import dev.shardwright.base.workflow.WorkflowRun;
import dev.shardwright.base.workflow.reconcile.FinishedWorkflow;
import dev.shardwright.snapshot.HiddenData;
import dev.shardwright.snapshot.RecordedSizes;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.backup.plan.ReplacementWaitRule;
import dev.shardwright.snapshot.backup.plan.SnapshotStatusFactory;
import dev.shardwright.snapshot.repository.plan.Registration;
import dev.shardwright.snapshot.steps.KeptRuns;
import dev.shardwright.snapshot.steps.Marks;
import dev.shardwright.snapshot.steps.OwnObjects;
import dev.shardwright.snapshot.steps.TransferProgress;
import dev.shardwright.snapshot.verification.CarriedCounts;
import dev.shardwright.snapshot.verification.Counts;
import dev.shardwright.snapshot.verification.CountsFile;
import dev.shardwright.snapshot.verification.MemberNames;
import dev.shardwright.snapshot.verification.SnapshotNotes;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The steps of a snapshot, from top to bottom. Its name and the number of documents of each index are recorded before
 * it starts. Only the repository shows whether it has started: the snapshot there contains the UID of its Snapshot.
 */
final class SnapshotWorkflow implements Workflow<SnapshotStatus> {
    private static final Duration PAUSE = Duration.ofSeconds(10);
    private final WorkflowRun<Snapshot, SnapshotStatus> run;
    private final SnapshotReferences references;
    private final TargetCluster cluster;
    private final OwnObjects objects;
    private final DocumentReader reader;

    SnapshotWorkflow(
            WorkflowRun<Snapshot, SnapshotStatus> run,
            SnapshotReferences references,
            TargetClusters clusters,
            OwnObjects objects) {
        this.run = run;
        this.references = references;
        this.cluster = clusters.at(() -> references.cluster(run.resource()), run::check);
        this.objects = objects;
        this.reader = new DocumentReader(run, cluster);
    }

    @Override
    @Legacy(upTo = "5b8961f7", partly = true)
    public void run() {
        if (status().finishedAt() != null) {
            return;
        }
        references.cluster(run.resource()).requireSeen();
        try {
            if (status().startedAt() == null) {
                Optional<SnapshotInfo> earlier = new SnapshotHistory(run, references, cluster, objects).find();
                if (earlier.isPresent()) {
                    run.write(report().foundAgain(
                                    earlier.get(), counts(run.resource()).getName()));
                } else {
                    prepare();
                }
            }
            // An earlier release may have started it without this annotation.
            run.annotate(Origin.annotation(run.resource()));
            SnapshotInfo started = find().orElseGet(this::start);
            complete(waitForEnd(started));
        } catch (FailedException e) {
            run.write(report().failed(e.reason(), e.explanation()));
        }
    }

    /** Selects the indices, counts their documents, and records both. */
    private void prepare() {
        prerequisites().check();
        prerequisites().checkNodes(run.now());
        run.annotate(Origin.annotation(run.resource()));
        // The ConfigMap is created before the count: if that fails, no documents were counted for nothing.
        ConfigMap empty =
                new ConfigMapBuilder().withMetadata(counts(run.resource())).build();
        requireOwn(objects.create(run.resource(), empty), empty);
        Counts counts = new SnapshotPreparation(run, cluster, reader).count();
        prerequisites().checkNodes(run.now()); // it may have taken long
        ConfigMap file = CountsFile.of(counts(run.resource()), counts);
        if (!CountsFile.fits(file)) {
            throw new FailedException(
                    SnapshotReason.TooManyIndices,
                    "the counts of " + counts.indices().size() + " indices do not fit into a ConfigMap. Create several"
                            + " Snapshots with fewer indices each");
        }
        store(file);
        run.write(report().aboutToStart(counts, file.getMetadata().getName()));
    }

    /**
     * Starts the snapshot. Elasticsearch refuses a second snapshot with the same name, so a second request does no
     * harm.
     */
    private SnapshotInfo start() {
        if (Origin.isCopy(run.resource())) {
            throw startOver(SnapshotReason.SnapshotNotSeen, "the repository does not list the snapshot of this copy");
        }
        prerequisites().check();
        Counts counts = references
                .counts(run.resource())
                .orElseThrow(() -> startOver(
                        SnapshotReason.Preparing,
                        "the ConfigMap with the list of indices is missing: it is created again"));
        HiddenData hidden = new SnapshotSelection(run.resource(), cluster).hidden();
        String repository = repository();
        NewSnapshot wanted = what(counts, hidden);
        Optional<String> replacing = ReplacementWaitRule.obstacle(
                run.resource(), cluster.require(DataApi::listIndices).readable(), run.now());
        if (replacing.isPresent()) {
            throw startOver(SnapshotReason.ClusterChanging, replacing.get());
        }
        Outcome<Done> outcome = cluster.ask(api -> api.startSnapshot(repository, status().snapshot(), wanted));
        if (outcome instanceof Outcome.Refused<Done>(var why)) {
            if (why.type().equals("index_not_found_exception")) {
                throw startOver(SnapshotReason.IndexDeleted, ErrorText.of(why));
            }
            new FailedSnapshot(run, references, cluster).refused(why);
            throw Refusals.of(why);
        }
        return find().orElseThrow(() -> new WaitingException(
                SnapshotReason.SnapshotNotSeen,
                "Elasticsearch has taken the request, and does not list the snapshot yet"));
    }

    private SnapshotInfo waitForEnd(SnapshotInfo started) {
        SnapshotInfo info = started;
        while (info.state() == SnapshotInfo.State.IN_PROGRESS) {
            SnapshotStatus running = report().running(info, progress());
            if (status().uuid() == null) {
                run.write(running);
            } else {
                run.progress(running);
            }
            run.sleep(TransferProgress.pollInterval(status().startedAt(), run.now()));
            info = find().orElseThrow();
        }
        return info;
    }

    /** Counts the documents again, to find out what was written during the snapshot. */
    private void complete(SnapshotInfo info) {
        if (info.state() != SnapshotInfo.State.SUCCESS && !Origin.isCopy(run.resource())) {
            new FailedSnapshot(run, references, cluster).ended(info);
        }
        switch (info.state()) {
            case SUCCESS, PARTIAL -> {
                boolean isCopy = Origin.isCopy(run.resource());
                Counts counts = references
                        .counts(run.resource())
                        .filter(before -> SnapshotCounts.isOf(before, info))
                        // A Snapshot that was created again cannot count now: the cluster has changed since its
                        // snapshot.
                        .filter(before -> !isCopy || SnapshotCounts.isFinal(before))
                        .map(before -> isCopy ? before : countAgain(info, before))
                        .orElseGet(() -> SnapshotCounts.lost(info));
                ConfigMap file = CountsFile.of(counts(run.resource()), counts);
                // The snapshot of a copy is usable without counts, so another ConfigMap of this name does not stop it.
                requireOwn(objects.write(run.resource(), file) || isCopy, file);
                Optional<String> cause = new FailedSnapshot(run, references, cluster).cause(info);
                run.write(report().counted(info, counts, cause));
            }
            case FAILED ->
                run.write(
                        info.reason().contains("abort")
                                ? report().failed(
                                                info,
                                                SnapshotReason.Cancelled,
                                                "the snapshot was cancelled: " + info.reason())
                                : report().failed(
                                                info,
                                                SnapshotReason.Failed,
                                                (info.reason().isEmpty() ? "" : info.reason() + ": ")
                                                        + "the snapshot failed, and nothing can be restored from it"));
            case INCOMPATIBLE, IN_PROGRESS ->
                run.write(report().failed(
                                info, SnapshotReason.Failed, "this version of Elasticsearch cannot read the snapshot"));
        }
    }

    private Counts countAgain(SnapshotInfo info, Counts before) {
        run.write(report().counting(info));
        List<DataStreamInfo> streams = info.dataStreams().isEmpty()
                        || SnapshotCounts.unlisted(info, before).isEmpty()
                ? List.of()
                : cluster.ask(DataApi::dataStreams);
        return SnapshotCounts.after(info, before, reader.count(SnapshotCounts.countable(before)), streams);
    }

    /** The snapshot in the repository; empty if it has not started. */
    private Optional<SnapshotInfo> find() {
        Optional<SnapshotInfo> info = readSnapshot();
        if (info.isPresent() || status().uuid() == null) {
            return info;
        }
        // The snapshot was in an earlier answer, so one answer without it is not sufficient.
        String name = status().snapshot();
        run.write(report().waiting(
                        SnapshotReason.SnapshotNotSeen,
                        "the repository does not list snapshot " + name + " any more: the operator checks again"));
        for (Instant again = run.now().plus(PAUSE); run.now().isBefore(again); ) {
            run.sleep(Duration.between(run.now(), again));
        }
        return Optional.of(readSnapshot()
                .orElseThrow(() -> status().duration() == null
                        ? new FailedSnapshot(run, references, cluster).unfinished(repository())
                        : new FailedException(
                                SnapshotReason.SnapshotMissing,
                                "snapshot " + name + " no longer exists in the repository")));
    }

    private Optional<SnapshotInfo> readSnapshot() {
        String repository = repository();
        Outcome<Optional<SnapshotInfo>> outcome = cluster.ask(api -> api.snapshot(repository, status().snapshot()));
        return switch (outcome) {
            case Outcome.Refused<Optional<SnapshotInfo>>(var why) -> {
                new FailedSnapshot(run, references, cluster).refused(why);
                throw new WaitingException(SnapshotReason.RepositoryUnreadable, ErrorText.of(why));
            }
            case Outcome.Accepted<Optional<SnapshotInfo>>(var info) -> {
                if (info.isPresent() && !SnapshotCounts.isTakenFor(run.resource(), info.get())) {
                    throw new FailedException(
                            SnapshotReason.NameTaken,
                            "the repository already has a snapshot "
                                    + info.get().name()
                                    + " that this resource did not take. The operator does not change it. Create a new"
                                    + " Snapshot");
                }
                yield info;
            }
        };
    }

    private Optional<SnapshotProgress> progress() {
        String repository = repository();
        return cluster.attempt(api -> api.progress(repository, status().snapshot()))
                .flatMap(progress -> progress);
    }

    /** The snapshot was not started, and its indices must be selected again. */
    private WaitingException startOver(Reason reason, String message) {
        run.write(report().startOver(reason, message));
        return new WaitingException(reason, message);
    }

    private void store(ConfigMap counts) {
        requireOwn(objects.write(run.resource(), counts), counts);
    }

    private static void requireOwn(boolean own, ConfigMap counts) {
        if (!own) {
            throw new WaitingException(SnapshotReason.NameTaken, OwnObjects.taken(counts));
        }
    }

    private NewSnapshot what(Counts counts, HiddenData hidden) {
        SnapshotSpec spec = run.resource().getSpec();
        Map<String, String> marks = new TreeMap<>();
        marks.put(SnapshotMetadata.UID, run.resource().getMetadata().getUid());
        marks.put(SnapshotMetadata.SELECTION, SnapshotMetadata.selection(spec.indices()));
        if (SnapshotMetadata.selectsByDefault(spec.indices())
                && !marks.get(SnapshotMetadata.SELECTION).startsWith(DoubtRule.OF_CLUSTER)) {
            marks.put(SnapshotMetadata.EXCLUDES, "true");
        }
        if (SnapshotMetadata.imitatesRun(run.resource())) {
            marks.put(SnapshotMetadata.MANUAL, "true");
        }
        Labels.label(run.resource(), HandoverStatus.LAST_BACKUP_OF)
                .ifPresent(name -> marks.put(SnapshotMetadata.HANDOVER, "true"));
        references.clusterUuid(run.resource()).ifPresent(uuid -> marks.put(SnapshotMetadata.CLUSTER, uuid));
        Optional.ofNullable(counts.countedAt()).ifPresent(at -> marks.put(SnapshotMetadata.COUNTED, at));
        Optional.ofNullable(counts.streams())
                .flatMap(streams ->
                        MemberNames.exceptions(streams, counts.indices().keySet()))
                .ifPresent(text -> marks.put(SnapshotMetadata.MEMBERS, text));
        references.home(run.resource()).ifPresent(home -> marks.put(SnapshotMetadata.HOME, home));
        hidden.text(marks).ifPresent(text -> marks.put(SnapshotMetadata.HIDDEN, text));
        if (prerequisites().repository().getSpec().clusterRef() != null) {
            SnapshotNotes.of(
                            cluster.require(DataApi::listIndices).readable(),
                            reader.ifReported(DataApi::features).flatMap(ClusterFeatures::license))
                    .store(marks, cluster);
            SnapshotMetadata.putIfItFits(marks, SnapshotMetadata.RESTORED, lastWholeRestore());
            SnapshotMetadata.putIfItFits(
                    marks,
                    SnapshotMetadata.SCHEDULES,
                    SnapshotMetadata.schedules(references.schedules(run.resource()).stream()
                            .map(schedule -> schedule.getMetadata().getName())
                            .toList()));
            RecordedSizes.store(references.poolSizes(run.resource()), marks);
            KeptRuns.store(references.ofSameCluster(run.resource()), marks, cluster);
        }
        CarriedCounts.text(counts, marks).ifPresent(text -> marks.put(SnapshotMetadata.COUNTS, text));
        return new NewSnapshot(
                counts.names(),
                spec.ignoreUnavailable(),
                spec.partial(),
                spec.includeGlobalState(),
                spec.featureStates(),
                marks);
    }

    private String lastWholeRestore() {
        return new Marks(cluster)
                .restores().stream()
                        .filter(restore -> restore.isRecovery() || restore.allIndices())
                        .map(Marks.Restored::startedAt)
                        .max(Comparator.naturalOrder())
                        .map(Timestamps::text)
                        .orElse(SnapshotMetadata.NEVER);
    }

    static ObjectMeta counts(Snapshot snapshot) {
        return Ownership.metadata(snapshot, snapshot.getMetadata().getName() + "-counts")
                .build();
    }

    @Override
    public SnapshotStatus waiting(WaitingException why) {
        return report().waiting(why.reason(), why.explanation());
    }

    private String repository() {
        return Registration.name(prerequisites().repository());
    }

    private SnapshotPrerequisites prerequisites() {
        return new SnapshotPrerequisites(run.resource(), references);
    }

    private SnapshotStatusFactory report() {
        return new SnapshotStatusFactory(run.resource(), run.now());
    }

    private SnapshotStatus status() {
        return Optional.ofNullable(run.resource().getStatus()).orElseGet(SnapshotStatus::none);
    }

    /** The workflow for a Snapshot that has finished. */
    static Workflow<SnapshotStatus> finished(
            WorkflowRun<Snapshot, SnapshotStatus> run,
            SnapshotReferences references,
            TargetClusters clusters,
            PresenceCheck presence) {
        Workflow<SnapshotStatus> remaining = remainingWork(run);
        TargetCluster cluster = clusters.at(() -> references.cluster(run.resource()), run::check);
        return new Workflow<>() {
            @Override
            public void run() {
                remaining.run();
                references.repository(run.resource()).ifPresent(repository -> {
                    presence.run(run, repository, cluster);
                    run.write(new SnapshotStatusFactory(run.resource(), run.now()).trusted(repository));
                });
            }

            @Override
            public SnapshotStatus waiting(WaitingException why) {
                return remaining.waiting(why);
            }
        };
    }

    private static Workflow<SnapshotStatus> remainingWork(WorkflowRun<Snapshot, SnapshotStatus> run) {
        return new FinishedWorkflow<>(
                run,
                conditions -> run.resource().getStatus().toBuilder()
                        .observedGeneration(run.resource().getMetadata().getGeneration())
                        .conditions(conditions)
                        .build(),
                Optional.empty());
    }
}
