package dev.shardwright.workflow.reconcile;

import dev.shardwright.api.ConditionType;
import dev.shardwright.api.HasConditions;
import dev.shardwright.api.snapshot.SnapshotReason;
import dev.shardwright.kubernetes.Timestamps;
import dev.shardwright.kubernetes.status.Conditions;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.client.CustomResource;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Derives the conditions Reconciling and Stalled from Succeeded. Flux and Helm read only these. At most one of them
 * exists, and it is True.
 */
public final class ResultConditions {
    private static final String RECONCILING = ConditionType.Reconciling.name();
    private static final String STALLED = ConditionType.Stalled.name();
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(15);

    /** Only a user can end these waits. */
    private static final Set<SnapshotReason> NEED_USER = EnumSet.of(
            SnapshotReason.BlockTooLong,
            SnapshotReason.CredentialsRefused,
            SnapshotReason.IndexClosed,
            SnapshotReason.InvalidSpec,
            SnapshotReason.NameTaken,
            SnapshotReason.RecordMissing,
            SnapshotReason.RepositoryReadOnly,
            SnapshotReason.ServiceTaken,
            SnapshotReason.ServiceUnclear,
            SnapshotReason.TargetNotPrepared,
            SnapshotReason.WarmIndices);

    /** These are usual while resources are created together, or nodes start. If they last, a user must act. */
    private static final Set<SnapshotReason> NEED_USER_LATER = EnumSet.of(
            SnapshotReason.CertificateNotTrusted,
            SnapshotReason.ClusterMissing,
            SnapshotReason.Refused,
            SnapshotReason.RepositoryMissing,
            SnapshotReason.RepositoryNotReady,
            SnapshotReason.RepositoryUnreadable,
            SnapshotReason.SecretMissing,
            SnapshotReason.SnapshotMissing,
            SnapshotReason.Unauthorized,
            SnapshotReason.Unreachable);

    private ResultConditions() {}

    /** These conditions, followed by the one that Succeeded requires. */
    public static List<Condition> with(
            CustomResource<?, ? extends HasConditions> resource, Instant now, List<Condition> conditions) {
        return Stream.concat(
                        conditions.stream().filter(condition -> !isDerived(condition)),
                        Conditions.find(conditions, "Succeeded")
                                .flatMap(result -> derived(resource, now, result))
                                .stream())
                .toList();
    }

    static boolean isDerived(Condition condition) {
        return condition.getType().equals(RECONCILING) || condition.getType().equals(STALLED);
    }

    /** Whether a finished resource has the condition that its result requires. */
    static boolean isComplete(CustomResource<?, ? extends HasConditions> resource) {
        return Conditions.find(resource, "Succeeded")
                        .filter(ResultConditions::isFailure)
                        .isEmpty()
                || Conditions.isTrue(resource, STALLED);
    }

    /** A roll-back is what the user has requested. */
    private static boolean isFailure(Condition result) {
        return result.getStatus().equals("False") && !SnapshotReason.RolledBack.isOf(result);
    }

    private static Optional<Condition> derived(
            CustomResource<?, ? extends HasConditions> resource, Instant now, Condition result) {
        if (!result.getStatus().equals("Unknown") && !isFailure(result)) {
            return Optional.empty();
        }
        boolean isStalled = isFailure(result)
                || has(NEED_USER, result)
                || (has(NEED_USER_LATER, result) && hasLasted(resource, now, result));
        String type = isStalled ? STALLED : RECONCILING;
        return Optional.of(new ConditionBuilder(result)
                .withType(type)
                .withStatus("True")
                .withLastTransitionTime(since(resource, type, result).orElse(Timestamps.text(now)))
                .build());
    }

    private static boolean hasLasted(
            CustomResource<?, ? extends HasConditions> resource, Instant now, Condition result) {
        return since(resource, STALLED, result).isPresent()
                || since(resource, RECONCILING, result)
                        .flatMap(Timestamps::parse)
                        .filter(start -> !now.isBefore(start.plus(LONGEST_WAIT)))
                        .isPresent();
    }

    /** Since when the resource has this condition with the reason of the result. */
    private static Optional<String> since(
            CustomResource<?, ? extends HasConditions> resource, String type, Condition result) {
        return Conditions.find(resource, type)
                .filter(before ->
                        before.getStatus().equals("True") && before.getReason().equals(result.getReason()))
                .map(Condition::getLastTransitionTime);
    }

    private static boolean has(Set<SnapshotReason> reasons, Condition result) {
        return reasons.stream().anyMatch(reason -> reason.isOf(result));
    }
}
