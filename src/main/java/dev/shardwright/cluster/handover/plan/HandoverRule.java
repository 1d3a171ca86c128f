package dev.shardwright.cluster.handover.plan;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.HandoverStatus;
import dev.shardwright.api.HandoverStatus.Stage;
import dev.shardwright.api.HandoverStatusBuilder;
import dev.shardwright.api.RestoreFrom;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.integrity.SnapshotTrust;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.util.Json;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides what the annotations of a cluster ask of its handover. Only a request with a new number begins one, and only a request
 * to give it up ends it. So a sync that removes or repeats an annotation changes nothing. It has no side effects.
 *
 * @param uuid that of the Elasticsearch cluster
 */
public record HandoverRule(ElasticCluster cluster, String uuid, List<PersistentVolumeClaim> claims) {
    /**
     * Annotation of the volume claims with the status of a handover that blocks. The block is on these volumes, so a resource that
     * is created again on them must not write to the repository of the other site.
     */
    public static final String RECORD = "shardwright.dev/handover";

    /** The handover in the status or on the volume claims, whichever has come further. */
    public Optional<HandoverStatus> recorded() {
        return Stream.concat(
                        inStatus(cluster).stream(),
                        claims.stream()
                                .flatMap(claim -> Labels.annotation(claim, RECORD).stream())
                                .distinct()
                                .flatMap(text -> Json.read(text, HandoverStatus.class).stream())
                                .filter(status -> status.stage() != null))
                .max(Comparator.comparing(HandoverStatus::number).thenComparing(HandoverStatus::stage));
    }

    public static Optional<HandoverStatus> inStatus(ElasticCluster cluster) {
        return Optional.ofNullable(cluster.getStatus()).map(ElasticClusterStatus::handover);
    }

    /** The value of {@link #RECORD}; empty if the claims must not have it. */
    public static Optional<String> record(HandoverStatus status) {
        return status.stage().blocks() ? Optional.of(Json.text(HandoverProgress.position(status))) : Optional.empty();
    }

    /** The number of a request that has not been answered yet. None is taken while a handover is under way. */
    public Optional<Integer> newRequest() {
        Optional<HandoverStatus> last = recorded();
        int number = number(HandoverStatus.REQUEST);
        boolean isNew = number > last.map(HandoverStatus::number).orElse(0) && number > number(HandoverStatus.GIVE_UP);
        return isNew && last.stream().allMatch(status -> status.stage().hasEnded())
                ? Optional.of(number)
                : Optional.empty();
    }

    /**
     * The answer to a new request. A refusal is final: a request that waited could block all writes when nobody expects it.
     *
     * @param obstacle why the nodes or indices are not at rest; empty if they are
     */
    public HandoverProgress answer(
            int number, Optional<String> obstacle, List<SnapshotRepository> repositories, Instant now) {
        RestoreFrom from = cluster.getSpec().restoreFrom();
        HandoverStatus status = HandoverStatusBuilder.builder()
                .number(number)
                .startedAt(Timestamps.text(now))
                .repository(from == null ? null : from.repositoryRef().name())
                .build();
        return obstacle.or(() -> withoutPlace(from, repositories))
                .map(why -> HandoverProgress.at(Stage.Refused, status, why))
                .orElseGet(() -> HandoverProgress.at(Stage.Checking, status, "checking the cluster's settings"));
    }

    /** Why the last backup has no place. Only the repository of spec.restoreFrom may get all data, whatever schedules save. */
    private static Optional<String> withoutPlace(RestoreFrom from, List<SnapshotRepository> repositories) {
        if (from == null) {
            return Optional.of("it is not known which repository the standby follows."
                    + " Name it in spec.restoreFrom.repositoryRef, which restarts no node");
        }
        Optional<SnapshotRepository> repository =
                repositories.stream().filter(from::names).findFirst();
        if (repository.isEmpty()) {
            return Optional.of(from.describeMissingRepository());
        }
        if (repository.get().getSpec().readOnly()) {
            return Optional.of(
                    "SnapshotRepository " + from.repositoryRef().name()
                            + " is read-only, so it cannot get the last backup. If no other cluster writes there, remove readOnly");
        }
        SnapshotTrust trust = SnapshotTrust.ofNext(repository.get());
        return trust.isGood() ? Optional.empty() : Optional.of(trust.why());
    }

    /** The first state of giving this handover up, if a user has asked for that. */
    public Optional<HandoverProgress> givenUp(HandoverStatus status) {
        if (number(HandoverStatus.GIVE_UP) != status.number()) {
            return Optional.empty();
        }
        return switch (status.stage()) {
            case Checking -> Optional.of(HandoverProgress.at(Stage.GivenUp, status, "nothing was changed"));
            case Saving, Done ->
                Optional.of(HandoverProgress.at(
                        Stage.GivingUp, status.toBuilder().snapshot(null).build(), "removing the block"));
            case Refused, GivingUp, GivenUp -> Optional.empty();
        };
    }

    private int number(String annotation) {
        return Labels.annotation(cluster, annotation)
                .map(request -> HandoverStatus.numberIn(request, uuid))
                .orElse(0);
    }
}
