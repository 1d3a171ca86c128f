package dev.shardwright.cluster.recovery.plan;

import dev.shardwright.api.ClusterRef;
import dev.shardwright.api.ConditionType;
import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.HasConditions;
import dev.shardwright.api.RecoveryStatus;
import dev.shardwright.api.RecoveryStatus.Paused;
import dev.shardwright.api.RecoveryStatus.State;
import dev.shardwright.api.RestoreFrom;
import dev.shardwright.api.snapshot.Doubt;
import dev.shardwright.api.snapshot.RecoveryChoice;
import dev.shardwright.api.snapshot.RepositoryReason;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.api.snapshot.RestoreSpecBuilder;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotRepositoryStatus;
import dev.shardwright.api.snapshot.Verification;
import dev.shardwright.base.connection.directory.RecoveryState;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Ownership;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.base.util.ShortText;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.client.CustomResource;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The next step of a new cluster that serves no client yet. It has no side effects.
 *
 * @param uuid that of the cluster; empty until it has formed, and with spec.restoreFrom until all its nodes have joined
 *     and none must be restarted
 * @param repositories those of the cluster
 * @param restores those that the cluster owns
 * @param kind that of the attempts that it starts. Only a refresh reads spec.restoreFrom.follow
 */
public record RecoveryRule(
        ElasticCluster cluster,
        Optional<String> uuid,
        List<SnapshotRepository> repositories,
        List<Restore> restores,
        AttemptKind kind)
        implements RecoverySteps {
    /**
     * The most attempts of a recovery. It has several, because a restore also fails if a node stops, or if the storage
     * is away, throttles, or refuses the credentials.
     */
    private static final int ATTEMPTS = 3;

    private static final String SUCCEEDED = "Succeeded";

    /**
     * The phases of a recovery. None is stored: each follows from the resources, so a new process continues in the same
     * one.
     */
    private enum Phase {
        /** The nodes start. The state is Waiting. */
        FORMING,
        /** The repository is read, at first and after each failed attempt. The state is Waiting, or StartedEmpty. */
        CHOOSING,
        /** An attempt runs. The state is Restoring. */
        RESTORING,
        /** No attempt follows. The state becomes Restored, or else the {@link NewClusterRule} decides. */
        OPENING
    }

    /**
     * The next status of the recovery, and the Restore to create for it.
     *
     * @param message what the status says. It replaces the text of that status
     * @param isBlocked whether only a user can continue
     */
    public record Step(RecoveryStatus status, Message message, boolean isBlocked, Optional<Restore> create) {
        public Step {
            status = status.withMessage(message.text());
        }

        /** A step whose message has no command. */
        public Step(RecoveryStatus status, boolean isBlocked, Optional<Restore> create) {
            this(status, Message.of(status.message()), isBlocked, create);
        }

        /** Whether no Restore has tried to end the pause, because none has succeeded. */
        public boolean mustEndPause() {
            return !status.state().isOpen()
                    && status.state() != State.Restored
                    && !status.paused().isEmpty();
        }

        public Step withPaused(Collection<Paused> left) {
            return new Step(status.withPaused(left), message, isBlocked, create);
        }
    }

    /** The rule for a standby. Each refresh is a first attempt, so earlier ones do not count. */
    RecoveryRule forStandby(AttemptKind other) {
        List<Restore> attempts = restores.stream()
                .filter(restore -> !AttemptKind.isRefresh(restore))
                .toList();
        return new RecoveryRule(cluster, uuid, repositories, attempts, other);
    }

    private Phase phase() {
        if (succeeded().isPresent() || from() == null) {
            return Phase.OPENING;
        }
        if (running().isPresent()) {
            return Phase.RESTORING;
        }
        return uuid.isEmpty() ? Phase.FORMING : Phase.CHOOSING;
    }

    @Override
    public Step next() {
        return switch (phase()) {
            case FORMING ->
                waiting(
                        repository().isEmpty()
                                ? from().describeMissingRepository()
                                : "the repository is read when all nodes run",
                        false);
            case CHOOSING ->
                repository().map(this::choose).orElseGet(() -> waiting(from().describeMissingRepository(), true));
            case RESTORING -> progress(running().orElseThrow());
            case OPENING ->
                succeeded()
                        .map(this::restored)
                        .or(() -> running().map(this::progress))
                        .orElseGet(this::withoutRecovery);
        };
    }

    /**
     * The step of a new cluster without spec.restoreFrom: the {@link NewClusterRule} decides. The removal of that field
     * is no decision to do without the data, because a revert in Git removes it too.
     */
    private Step withoutRecovery() {
        NewClusterRule rule = new NewClusterRule(cluster, uuid, repositories);
        return rule.question()
                .map(question -> waiting(question, true))
                .or(() -> rule.unread().map(this::unchecked))
                .orElseGet(() -> mayBePaused()
                        ? step(State.Cancelled, null, "spec.restoreFrom was removed before the data was back", false)
                        : step(State.StartedEmpty, null, "the cluster starts without restoring a snapshot", false));
    }

    private Step unchecked(SnapshotRepository repository) {
        String why = "this cluster is new, and serves clients when it is known whether SnapshotRepository "
                + name(repository) + " has the backups of a lost one";
        if (uuid.isEmpty()) {
            return waiting(why, false);
        }
        boolean isBlocked = isStalled(Conditions.in(repository));
        return waiting(
                quoting(repository, why + whyUnread(repository))
                        .withAdvice(isBlocked ? "Correct the repository. To start empty without it, delete it" : ""),
                isBlocked);
    }

    /**
     * Replaces the start of an attempt, or the answer to an empty repository, by a stop if the {@link ReleasedVolumeRule}
     * has one. A user who names the snapshot or writes ifNone: StartEmpty has decided, and a copy has lost nothing.
     */
    @Override
    public Step unlessVolumesAreNewer(Step step, Supplier<List<PersistentVolume>> volumes) {
        ReleasedVolumeRule rule = new ReleasedVolumeRule(cluster);
        Optional<Message> stop = from() == null
                ? new NewClusterRule(cluster, uuid, repositories)
                        .withoutBackups()
                        .filter(empty ->
                                !step.status().state().isOpen() && succeeded().isEmpty())
                        .flatMap(empty -> rule.stopWithoutBackup(empty, volumes.get()))
                : repository()
                        .filter(repository -> !repository.getSpec().readOnly())
                        .flatMap(repository -> stop(rule, step, repository, volumes));
        return stop.map(why -> waiting(why, true)).orElse(step);
    }

    private Optional<Message> stop(
            ReleasedVolumeRule rule,
            Step step,
            SnapshotRepository repository,
            Supplier<List<PersistentVolume>> volumes) {
        return currentChoice(repository).flatMap(choice -> {
            if (step.create().isPresent() && from().snapshot() == null) {
                return rule.stop(choice, volumes.get());
            }
            return isEmpty(choice) && restores.isEmpty() && from().ifNone() != RestoreFrom.IfNone.StartEmpty
                    ? rule.stopWithoutBackup(repository, volumes.get())
                    : Optional.empty();
        });
    }

    static boolean isEmpty(RecoveryChoice choice) {
        return Integer.valueOf(0).equals(choice.snapshots());
    }

    /** The edits that end the recovery, and open the Services. */
    private String cancel() {
        List<String> writable = NewClusterRule.writable(repositories).stream()
                .map(RecoveryRule::name)
                .toList();
        return "remove spec.restoreFrom"
                + (writable.isEmpty()
                        ? ""
                        : ", and set readOnly: true in SnapshotRepository " + ShortList.of(writable, 3));
    }

    private String giveUp() {
        return "To serve clients without the missing data, " + cancel()
                + ": lifecycle policies then run on the restored indices";
    }

    /** The Restores to delete. A running one must not change a cluster that serves clients, and failed ones would stay Stalled. */
    @Override
    public List<Restore> obsolete() {
        return restores.stream()
                .filter(restore -> !restore.isMarkedForDeletion() && (phase() == Phase.OPENING || isOutdated(restore)))
                .filter(restore -> succeeded().isPresent() ? !hasSucceeded(restore) : !restore.hasFinished())
                .toList();
    }

    /** Whether spec.restoreFrom was edited since, and now asks for other data. */
    private boolean isOutdated(Restore restore) {
        return repository()
                .flatMap(repository -> currentChoice(repository)
                        .filter(choice -> !name(restore).contains(choice.request()))
                        .filter(choice -> choice.snapshot() == null
                                || !restore.getSpec()
                                        .equals(restore(name(restore), choice, repository)
                                                .getSpec())))
                .isPresent();
    }

    private Step restored(Restore restore) {
        String remark = repository()
                .map(repository -> repository.getStatus())
                .map(SnapshotRepositoryStatus::recovery)
                .map(choice -> remark(choice, restore))
                .orElse("");
        String leftOut = Labels.annotation(restore, Labels.LEFT_OUT_FEATURES)
                .map(features ->
                        ". Features left out, because they can have credentials: " + features.replace(",", ", "))
                .orElse("");
        // The result is a condition, whose message can be cut. A drill keeps the list in its own Restore.
        int overridden = restore.getStatus().overridden().size();
        Message message = quoting(restore, result(restore)).withCause(result -> result + leftOut + remark);
        if (overridden > 0 && !Labels.isTrue(cluster, Labels.ISOLATED)) {
            message = message.withRemedy(Remedies.kubectl(
                    restore,
                    "List the overridden settings (" + overridden + ")",
                    "describe",
                    "esrestore",
                    name(restore)));
        }
        return step(State.Restored, name(restore), message, false);
    }

    /**
     * The remark on what a recovery that began now would choose. The repository is read again during a long restore,
     * and can then give another choice.
     */
    private static String remark(RecoveryChoice choice, Restore restore) {
        if (choice.snapshot() == null) {
            return ". Check the other snapshots: a recovery that began now would stop";
        }
        if (!choice.snapshot().equals(restore.getSpec().snapshot())) {
            return ". A recovery that began now would take snapshot " + choice.snapshot();
        }
        return choice.message() == null ? "" : ". " + choice.message();
    }

    /**
     * The choice of the repository for this request; empty if it has not been read since the last attempt. Only a
     * successful read counts: a repository that cannot be read is never taken as empty.
     */
    private Optional<RecoveryChoice> currentChoice(SnapshotRepository repository) {
        return RecoveryChoice.in(repository)
                .filter(choice -> uuid.isPresent()
                        && RecoveryState.request(uuid.get(), from()).equals(choice.request())
                        && Objects.requireNonNullElse(choice.failedAttempts(), failedAttempts()) == failedAttempts());
    }

    /** The current choice of the repository that spec.restoreFrom names. */
    Optional<RecoveryChoice> choice() {
        return repository().flatMap(this::currentChoice);
    }

    private Step choose(SnapshotRepository repository) {
        return currentChoice(repository)
                .map(choice -> choice.snapshot() == null
                        ? withoutSnapshot(choice, repository)
                        : unregistered().map(this::unread).orElseGet(() -> attempt(choice, repository)))
                .orElseGet(() -> unread(repository));
    }

    /**
     * A repository that the cluster has not tried to register yet. The recovery waits for it, because mounted indices
     * can have their files in any repository. It does not wait for one that has failed.
     */
    private Optional<SnapshotRepository> unregistered() {
        return repositories.stream()
                .filter(repository -> Conditions.find(repository, "Ready").stream()
                        .allMatch(ready -> ConnectionReason.ClusterNotFormed.isOf(ready)
                                || RepositoryReason.CheckingLocation.isOf(ready)))
                .findFirst();
    }

    private Step unread(SnapshotRepository repository) {
        String first = RecoveryChoice.in(repository).isPresent() ? " is read again" : " has not been read yet";
        String state = restores.isEmpty() ? first : " is read again after a failed attempt";
        return waiting(
                quoting(repository, "SnapshotRepository " + name(repository) + state + whyUnread(repository)),
                isStalled(Conditions.in(repository)));
    }

    private static String whyUnread(SnapshotRepository repository) {
        return Conditions.find(repository, "Ready")
                .filter(ready -> !ConnectionReason.ClusterRestoring.isOf(ready)
                        && !ConnectionReason.ClusterIsStandby.isOf(ready))
                .map(ready -> ": " + ready.getReason() + ": " + ready.getMessage())
                .orElse("");
    }

    private Step withoutSnapshot(RecoveryChoice choice, SnapshotRepository repository) {
        if (!isEmpty(choice)) {
            String wayOut = restores.isEmpty() ? "To start with no data at all, " + cancel() : giveUp();
            return waiting(
                    quoting(repository, Objects.toString(choice.message(), "no snapshot is chosen"))
                            .withAdvice(wayOut),
                    true);
        }
        String none = "SnapshotRepository " + name(repository) + " has no snapshot";
        if (!restores.isEmpty()) {
            return waiting(
                    Message.of(none + ", but an earlier attempt found one", "Check its bucket and path. " + giveUp()),
                    true);
        }
        return from().waitsIfNone(repository.getSpec().readOnly())
                ? waiting(
                        none + ". Check its bucket and path, take one, or set spec.restoreFrom.ifNone: StartEmpty",
                        true)
                : step(State.StartedEmpty, null, none + ", so the cluster has started without data", false);
    }

    private Step attempt(RecoveryChoice choice, SnapshotRepository repository) {
        for (int attempt = 1; ; attempt++) {
            String name = Restore.recoveryPrefix(name(cluster)) + choice.request() + "-" + attempt;
            Optional<Restore> failed = restores.stream()
                    .filter(restore -> name(restore).equals(name))
                    .findFirst();
            if (failed.isEmpty()) {
                return new Step(
                        status(State.Restoring, name, "starting the restore of snapshot " + choice.snapshot()),
                        false,
                        Optional.of(restore(name, choice, repository)));
            }
            if (attempt == ATTEMPTS || !mayPassNextTime(failed.get(), choice, repository)) {
                return step(State.Waiting, name, failure(failed.get(), choice, from()), true);
            }
        }
    }

    /** Whether only a person starts another attempt after this one. */
    public static boolean isLastAttempt(Restore attempt) {
        return name(attempt).endsWith("-" + ATTEMPTS);
    }

    private static boolean mayPassNextTime(Restore failed, RecoveryChoice choice, SnapshotRepository repository) {
        boolean isReplaced = !choice.snapshot().equals(failed.getSpec().snapshot());
        // Elasticsearch can create one of its logs just after the check. The next check leaves it out.
        boolean hasPassedCheck = failed.getStatus().startedAt() != null;
        return !hasFoundDamage(failed, repository)
                && Conditions.find(failed, SUCCEEDED)
                        .filter(result -> RestoreReason.RestoreFailed.isOf(result)
                                || (hasPassedCheck
                                        && (RestoreReason.IndexConflict.isOf(result)
                                                || RestoreReason.IndexOriginUnknown.isOf(result)))
                                || (isReplaced && RestoreReason.SnapshotMissing.isOf(result)))
                        .isPresent();
    }

    /**
     * Whether the repository has a doubt that was found since the attempt began. One from before, for example about a
     * newer snapshot, is not why the attempt has failed.
     */
    private static boolean hasFoundDamage(Restore failed, SnapshotRepository repository) {
        Instant start = Timestamps.parse(failed.getStatus().startedAt()).orElse(Instant.MIN);
        return Doubt.in(repository)
                .filter(doubt ->
                        !Timestamps.parse(doubt.foundAt()).orElse(Instant.MAX).isBefore(start))
                .isPresent();
    }

    private Message failure(Restore failed, RecoveryChoice choice, RestoreFrom from) {
        String snapshot = Objects.requireNonNullElse(failed.getStatus().snapshot(), choice.snapshot());
        return shortResult(failed)
                .withCause(result -> "snapshot " + snapshot + " was not restored: " + result)
                .withAdvice(
                        choice.alternatives().isEmpty()
                                ? "There is no earlier snapshot"
                                : "For an earlier one, set spec.restoreFrom."
                                        + (from.snapshot() == null ? "before to its time: " : "snapshot to its name: ")
                                        + String.join(", ", choice.alternatives()))
                .withAdvice(giveUp())
                .withRemedy(Remedies.kubectl(failed, "To try again", "delete", "esrestore", name(failed)));
    }

    private Restore restore(String name, RecoveryChoice choice, SnapshotRepository repository) {
        RestoreFrom from = from();
        boolean isCopy = repository.getSpec().readOnly();
        Restore restore = new Restore();
        boolean isIsolated = Labels.isTrue(cluster, Labels.ISOLATED);
        String leftOut = choice.featureStates().stream()
                .filter(feature -> !from.restoresFeature(feature, isCopy))
                .collect(Collectors.joining(","));
        restore.setMetadata(Ownership.metadata(cluster, name)
                .addToAnnotations(isIsolated ? Map.of(Labels.ISOLATED, "true") : Map.of())
                .addToAnnotations(leftOut.isEmpty() ? Map.of() : Map.of(Labels.LEFT_OUT_FEATURES, leftOut))
                .build());
        restore.setSpec(RestoreSpecBuilder.builder()
                .clusterRef(new ClusterRef(cluster.getMetadata().getName()))
                .repositoryRef(from.repositoryRef())
                .snapshot(choice.snapshot())
                .indices(RestoreSpec.EVERYTHING)
                .includeAliases(true)
                .includeGlobalState(choice.globalState())
                .featureStates(choice.featureStates().stream()
                        .filter(feature -> from.restoresFeature(feature, isCopy))
                        .toList())
                .mountedIndices(isIsolated ? RestoreSpec.MountedIndices.Skip : null)
                .partial(choice.partial())
                .indexSettings(Map.of())
                .lifecyclePolicies(RestoreSpec.LifecyclePolicies.Keep)
                .verification(choice.counted() ? Verification.Counts : Verification.None)
                .build());
        return restore;
    }

    Step progress(Restore restore) {
        RestoreStatus status = Objects.requireNonNullElseGet(restore.getStatus(), RestoreStatus::none);
        String message = (status.percent() == null ? "" : status.percent() + " % of ") + "snapshot "
                + restore.getSpec().snapshot() + (status.eta() == null ? "" : ", about " + status.eta() + " left")
                + ": " + Objects.requireNonNullElse(status.waitingFor(), result(restore));
        return step(State.Restoring, name(restore), quoting(restore, message), isStalled(Conditions.in(restore)));
    }

    /** A text that quotes the status of this resource, with the remedies of that status. */
    static Message quoting(CustomResource<?, ? extends HasConditions> resource, String text) {
        return Message.stored(
                text,
                resource.getStatus() == null ? List.of() : resource.getStatus().remedies());
    }

    /** The result of a Restore, in a length that leaves room for the ways out. */
    static Message shortResult(Restore restore) {
        return quoting(restore, result(restore)).withCause(result -> ShortText.of(result, 650));
    }

    private static String result(Restore restore) {
        return Conditions.find(restore, SUCCEEDED).map(Condition::getMessage).orElse("the Restore starts");
    }

    /**
     * Whether the resource needs a user. RestoreFailed does not count, because another attempt may follow when the
     * Restore has set its changes back.
     */
    private static boolean isStalled(List<Condition> conditions) {
        return Conditions.find(conditions, ConditionType.Stalled.name())
                .filter(stalled -> stalled.getStatus().equals("True") && !RestoreReason.RestoreFailed.isOf(stalled))
                .isPresent();
    }

    private static String name(HasMetadata resource) {
        return resource.getMetadata().getName();
    }

    static boolean hasSucceeded(Restore restore) {
        return Conditions.isTrue(restore, SUCCEEDED);
    }

    private Optional<Restore> succeeded() {
        return restores.stream().filter(RecoveryRule::hasSucceeded).findFirst();
    }

    private Optional<Restore> running() {
        return restores.stream().filter(restore -> !restore.hasFinished()).findFirst();
    }

    private int failedAttempts() {
        return (int) restores.stream()
                .filter(restore -> restore.hasFinished() && !hasSucceeded(restore))
                .count();
    }

    private RestoreFrom from() {
        RestoreFrom from = cluster.getSpec().restoreFrom();
        return from == null || kind == AttemptKind.REFRESH ? from : from.withoutFollow();
    }

    Optional<SnapshotRepository> repository() {
        return Optional.ofNullable(from())
                .flatMap(from -> repositories.stream().filter(from::names).findFirst());
    }

    private RecoveryStatus status(State state, String restore, String message) {
        return new RecoveryStatus(
                state,
                restore,
                message,
                state.isOpen() && failedAttempts() > 0 ? failedAttempts() : null,
                paused(state));
    }

    /**
     * What the recovery has paused and must start again. The first attempt begins the pause, and its Restore can be
     * deleted, so the status of the cluster remembers it.
     */
    private List<Paused> paused(State state) {
        if (state == State.Restored) {
            return succeeded().orElseThrow().getStatus().paused();
        }
        return mayBePaused() || state == State.Restoring ? List.of(Paused.values()) : List.of();
    }

    /** Whether an attempt may have begun. A cancelled recovery can have lost both its Restores and its status. */
    private boolean mayBePaused() {
        return !restores.isEmpty()
                || Optional.ofNullable(cluster.getStatus())
                        .map(ElasticClusterStatus::recovery)
                        .map(before -> !before.paused().isEmpty() || before.restore() != null)
                        .orElseGet(() -> from() == null && uuid.isPresent());
    }

    @Override
    public Step waiting(Message message, boolean isBlocked) {
        return step(State.Waiting, null, message, isBlocked);
    }

    private Step step(State state, String restore, String message, boolean isBlocked) {
        return step(state, restore, Message.of(message), isBlocked);
    }

    private Step step(State state, String restore, Message message, boolean isBlocked) {
        return new Step(status(state, restore, null), message, isBlocked, Optional.empty());
    }
}
