package dev.shardwright.api.snapshot;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.shardwright.api.Copies;
import dev.shardwright.api.PoolSize;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Optional;

/** What a repository has for a cluster that has formed on empty volumes. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@RecordBuilder
public record RecoveryChoice(
        @JsonPropertyDescription("Digest of the cluster UUID and of spec.restoreFrom.")
        String request,

        @JsonPropertyDescription("The generation of the repository that was read. Absent if a later read has failed.")
        Long observedGeneration,

        @JsonPropertyDescription("How many Restores of the recovery had failed when the repository was read.")
        Integer failedAttempts,

        @JsonPropertyDescription("How many snapshots the repository has, in any state.")
        Integer snapshots,

        @JsonPropertyDescription("The snapshot to restore. Absent if none fits.")
        String snapshot,

        @JsonPropertyDescription("When it began (RFC 3339).")
        String startedAt,

        @JsonPropertyDescription(
                "Only for a standby: since when a newer backup is overdue (RFC 3339). Absent while none is.")
        String overdueSince,

        @JsonPropertyDescription(
                "Only without spec.restoreFrom: the value for spec.succeeds, if the repository has backups of another"
                        + " cluster.")
        String writer,

        @JsonPropertyDescription("Whether it lacks shards. Such a snapshot is restored only by its name.")
        Boolean partial,

        @JsonPropertyDescription("Whether it has the global state.")
        Boolean globalState,

        @JsonPropertyDescription("Its features.") List<String> featureStates,

        @JsonPropertyDescription("Whether it has document counts.")
        Boolean counted,

        @JsonPropertyDescription(
                "The sizes that autoscaled pools had at that snapshot. They get them before the restore.")
        List<PoolSize> poolSizes,

        @JsonPropertyDescription("The snapshots before it, each with its end.")
        List<String> alternatives,

        @JsonPropertyDescription("Why none fits, or what to know about the choice.")
        String message) {

    public RecoveryChoice {
        partial = Boolean.TRUE.equals(partial);
        globalState = Boolean.TRUE.equals(globalState);
        featureStates = Copies.of(featureStates);
        counted = Boolean.TRUE.equals(counted);
        poolSizes = Copies.of(poolSizes);
        alternatives = Copies.of(alternatives);
    }

    /** The choice, if the last read of the repository has succeeded, and was for its current spec. */
    public static Optional<RecoveryChoice> in(SnapshotRepository repository) {
        return Optional.ofNullable(repository.getStatus())
                .map(SnapshotRepositoryStatus::recovery)
                .filter(choice -> repository.getMetadata().getGeneration().equals(choice.observedGeneration()));
    }
}
