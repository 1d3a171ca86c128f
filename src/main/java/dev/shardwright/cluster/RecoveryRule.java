package dev.shardwright.cluster;

import java.util.stream.Collectors;
import dev.shardwright.kubernetes.Labels;
import java.util.Map;
import dev.shardwright.api.ClusterRef;
import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ConditionType;
import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.HasConditions;
import dev.shardwright.api.RecoveryStatus;
import dev.shardwright.api.RecoveryStatus.State;
import dev.shardwright.api.RestoreFrom;
import dev.shardwright.api.snapshot.RecoveryChoice;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.api.snapshot.RestoreSpecBuilder;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.api.snapshot.SnapshotReason;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotRepositoryStatus;
import dev.shardwright.api.snapshot.Verification;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.plan.problems.Problem;
import dev.shardwright.kubernetes.Ownership;
import dev.shardwright.kubernetes.ShortText;
import dev.shardwright.kubernetes.Timestamps;
import dev.shardwright.kubernetes.status.Conditions;
import dev.shardwright.kubernetes.status.StalledRule;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.CustomResource;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The next step of a cluster that waits for the data of spec.restoreFrom. It has no side effects.
 *
 * @param uuid that of the cluster; empty until all its nodes have joined and none must be restarted
 * @param repositories those of the cluster
 * @param restores those that the cluster owns
 */
record RecoveryRule(
        ElasticCluster cluster, Optional<String> uuid, List<SnapshotRepository> repositories, List<Restore> restores) {
    /** A restore also fails if a node stops or the storage is away. */
    private static final int ATTEMPTS = 3;

    private static final String SUCCEEDED = "Succeeded";
    private static final String GIVE_UP = ". To serve clients without the missing data, remove spec.restoreFrom";

    /** @param isBlocked whether only a user can continue */
    record Step(RecoveryStatus status, boolean isBlocked, Optional<Restore> create) {}

    /** Nodes load the keys of a repository when they start, so the first ones wait for it. */
    static Optional<Problem> beforeFirstNode(
            ElasticCluster cluster, Observation seen, List<SnapshotRepository> repositories, Instant now) {
        RestoreFrom from = cluster.getSpec().restoreFrom();
        if (from == null
                || cluster.getSpec().takesOver()
                || !seen.statefulSets().isEmpty()
                || !seen.claims().isEmpty()
                || repositories.stream().anyMatch(from::names)) {
            return Optional.empty();
        }
        boolean isLate = now.isAfter(Timestamps.created(cluster).plus(StalledRule.LONGEST_WAIT));
        return Optional.of(new Problem(
                isLate ? ConditionReason.RecoveryBlocked : ConditionReason.WaitingForRepository,
                "spec.restoreFrom: " + missing(from)));
    }

    private static String missing(RestoreFrom from) {
        return "there is no SnapshotRepository " + from.repositoryRef().name()
                + " whose clusterRef names this cluster. Apply it together with the cluster, or correct the name";
    }

    Step next() {
        RestoreFrom from = cluster.getSpec().restoreFrom();
        Optional<Restore> succeeded = restores.stream()
                .filter(restore -> Conditions.isTrue(restore, SUCCEEDED))
                .findFirst();
        if (succeeded.isPresent()) {
            String remark = repository()
                    .map(SnapshotRepository::getStatus)
                    .map(SnapshotRepositoryStatus::recovery)
                    .map(choice -> remark(choice, succeeded.get()))
                    .orElse("");
            String leftOut = Labels.annotation(succeeded.get(), Labels.LEFT_OUT_FEATURES)
                    .map(features -> ". Features left out, because they can have credentials: " + features.replace(",", ", "))
                    .orElse("");
            return step(State.Restored, succeeded.get(), result(succeeded.get()) + leftOut + remark, false);
        }
        if (from == null) {
            return step(State.Cancelled, "the field was removed before the data was back", false);
        }
        Optional<Restore> running =
                restores.stream().filter(restore -> !restore.hasFinished()).findFirst();
        if (running.isPresent()) {
            return step(State.Restoring, running.get(), progress(running.get()), isStalled(running.get()));
        }
        if (repository().isEmpty()) {
            return step(State.Waiting, missing(from), uuid.isPresent());
        }
        if (uuid.isEmpty()) {
            return step(State.Waiting, "the repository is read when all nodes run", false);
        }
        SnapshotRepository repository = repository().get();
        return currentChoice(repository, RecoveryState.request(uuid.get(), from))
                .map(choice -> follow(choice, from, repository))
                .orElseGet(() -> step(
                        State.Waiting,
                        "SnapshotRepository " + from.repositoryRef().name()
                                + (failedAttempts() == 0
                                        ? " has not been read yet"
                                        : " is read again after a failed attempt")
                                + Conditions.find(repository, "Ready")
                                        .filter(ready -> !ConnectionReason.ClusterRestoring.isOf(ready))
                                        .map(ready -> ": " + ready.getReason() + ": " + ready.getMessage())
                                        .orElse(""),
                        isStalled(repository)));
    }

    /** The repository is read again during a long restore, and can then give another choice. */
    private static String remark(RecoveryChoice choice, Restore restore) {
        if (choice.snapshot() == null) {
            return ". Check the other snapshots: a recovery that began now would stop";
        }
        if (!choice.snapshot().equals(restore.getSpec().snapshot())) {
            return ". A recovery that began now would take snapshot " + choice.snapshot();
        }
        return choice.message() == null ? "" : ". " + choice.message();
    }

    /** Only a successful read since the last attempt counts: a repository that cannot be read is never empty. */
    private Optional<RecoveryChoice> currentChoice(SnapshotRepository repository, String request) {
        return Conditions.find(repository, "Ready")
                .filter(ready -> ConnectionReason.ClusterRestoring.isOf(ready)
                        && repository.getMetadata().getGeneration().equals(ready.getObservedGeneration()))
                .map(ready -> repository.getStatus().recovery())
                .filter(choice -> request.equals(choice.request()))
                // Releases up to 8fb973cb did not write the number.
                .filter(choice -> choice.failedAttempts() == null || choice.failedAttempts() == failedAttempts());
    }

    private int failedAttempts() {
        return (int) restores.stream()
                .filter(restore -> restore.hasFinished() && !Conditions.isTrue(restore, SUCCEEDED))
                .count();
    }

    private Step follow(RecoveryChoice choice, RestoreFrom from, SnapshotRepository repository) {
        boolean isCopy = repository.getSpec().readOnly();
        if (Integer.valueOf(0).equals(choice.snapshots())) {
            String none = "SnapshotRepository " + from.repositoryRef().name() + " has no snapshot";
            if (!restores.isEmpty()) {
                return step(
                        State.Waiting,
                        none + ", but an earlier attempt found one. Check its bucket and path" + GIVE_UP,
                        true);
            }
            return from.waitsIfNone(isCopy)
                    ? step(
                            State.Waiting,
                            none + ". Check its bucket and path, take one, or set spec.restoreFrom.ifNone: StartEmpty",
                            true)
                    : step(State.StartedEmpty, none + ", so the cluster has started without data", false);
        }
        if (choice.snapshot() == null) {
            return step(
                    State.Waiting,
                    choice.message()
                            + (restores.isEmpty()
                                    ? ". To start with no data at all, remove spec.restoreFrom"
                                    : GIVE_UP),
                    true);
        }
        for (int attempt = 1; ; attempt++) {
            String name = Restore.recoveryPrefix(cluster.getMetadata().getName()) + choice.request() + "-" + attempt;
            Optional<Restore> failed = restores.stream()
                    .filter(restore -> restore.getMetadata().getName().equals(name))
                    .findFirst();
            if (failed.isEmpty()) {
                return new Step(
                        status(State.Restoring, name, "starting the restore of snapshot " + choice.snapshot()),
                        false,
                        Optional.of(restore(name, choice, from, isCopy)));
            }
            if (attempt == ATTEMPTS || !mayPassNextTime(failed.get(), choice, repository)) {
                return step(State.Waiting, failed.get(), failure(failed.get(), choice, from), true);
            }
        }
    }

    private static boolean mayPassNextTime(Restore failed, RecoveryChoice choice, SnapshotRepository repository) {
        boolean isReplaced = !choice.snapshot().equals(failed.getSpec().snapshot());
        return repository.getStatus().doubt() == null
                && Conditions.find(failed, SUCCEEDED)
                        .filter(result -> SnapshotReason.RestoreFailed.isOf(result)
                                || (isReplaced && SnapshotReason.SnapshotMissing.isOf(result)))
                        .isPresent();
    }

    private static String failure(Restore failed, RecoveryChoice choice, RestoreFrom from) {
        return "snapshot " + Objects.requireNonNullElse(failed.getStatus().snapshot(), choice.snapshot())
                + " was not restored: " + ShortText.of(result(failed), 450)
                + ". To try again: kubectl -n " + failed.getMetadata().getNamespace() + " delete esrestore "
                + failed.getMetadata().getName()
                + (choice.alternatives().isEmpty()
                        ? ". There is no earlier snapshot"
                        : ". For an earlier one, set spec.restoreFrom."
                                + (from.snapshot() == null ? "before to its time: " : "snapshot to its name: ")
                                + String.join(", ", choice.alternatives()))
                + GIVE_UP;
    }

    private Restore restore(String name, RecoveryChoice choice, RestoreFrom from, boolean isCopy) {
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
                .includeGlobalState(choice.globalState())
                .featureStates(choice.featureStates().stream()
                        .filter(feature -> from.restoresFeature(feature, isCopy))
                        .toList())
                .mountedIndices(isIsolated ? RestoreSpec.MountedIndices.Skip : null)
                .partial(choice.partial())
                .lifecyclePolicies(RestoreSpec.LifecyclePolicies.Keep)
                .verification(choice.counted() ? Verification.Counts : Verification.None)
                .build());
        return restore;
    }

    private static String progress(Restore restore) {
        RestoreStatus status = Objects.requireNonNullElseGet(restore.getStatus(), RestoreStatus::none);
        return (status.percent() == null ? "" : status.percent() + " % of ") + "snapshot "
                + restore.getSpec().snapshot() + (status.eta() == null ? "" : ", about " + status.eta() + " left")
                + ": " + Objects.requireNonNullElse(status.waitingFor(), result(restore));
    }

    private static String result(Restore restore) {
        return Conditions.find(restore, SUCCEEDED).map(Condition::getMessage).orElse("the Restore starts");
    }

    /** A Restore that has failed and still sets its changes back may be followed by another attempt. */
    private static boolean isStalled(CustomResource<?, ? extends HasConditions> resource) {
        return Conditions.find(resource, ConditionType.Stalled.name())
                .filter(stalled -> stalled.getStatus().equals("True") && !SnapshotReason.RestoreFailed.isOf(stalled))
                .isPresent();
    }

    private Optional<SnapshotRepository> repository() {
        return Optional.ofNullable(cluster.getSpec().restoreFrom())
                .flatMap(from -> repositories.stream().filter(from::names).findFirst());
    }

    private RecoveryStatus status(State state, String restore, String message) {
        return new RecoveryStatus(
                state, restore, message, state.isOpen() && failedAttempts() > 0 ? failedAttempts() : null);
    }

    private Step step(State state, String message, boolean isBlocked) {
        return new Step(status(state, null, message), isBlocked, Optional.empty());
    }

    private Step step(State state, Restore restore, String message, boolean isBlocked) {
        return new Step(status(state, restore.getMetadata().getName(), message), isBlocked, Optional.empty());
    }
}
