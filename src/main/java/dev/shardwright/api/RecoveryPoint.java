package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** What a recovery would bring back if the cluster were lost now. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@RecordBuilder
public record RecoveryPoint(
        @JsonPropertyDescription("The SnapshotRepository from which the recovery would restore.")
        String repository,

        @JsonPropertyDescription("Digest of the cluster UUID and of spec.restoreFrom.")
        String request,

        @JsonPropertyDescription("Restores: it would take the snapshot. Stops: it would wait for a user. StartsEmpty:"
                + " the repository has no snapshot, or the cluster has no spec.restoreFrom."
                + " Unknown: the repository or the cluster could not be read.")
        Outcome outcome,

        @JsonPropertyDescription(
                "The snapshot that it would take, by its name in the repository. With Stops, the one that it would offer first.")
        String snapshot,

        @JsonPropertyDescription("When that snapshot began (RFC 3339). Later changes would be lost.")
        String startedAt,

        @JsonPropertyDescription("The sizes that autoscaled pools had at that snapshot.")
        List<PoolSize> poolSizes,

        @JsonPropertyDescription("When the point counts as too old, unless a newer snapshot renews it (RFC 3339).")
        String overdueAt,

        @JsonPropertyDescription("An earlier run with many more documents, which retention keeps for now.")
        String fuller,

        @JsonPropertyDescription("The newest complete snapshot that the repository had at this decision.")
        String newest,

        @JsonPropertyDescription("The snapshots that spec.restoreFrom would take or offer. No retention deletes them."
                + " * stands for all, until the repository has been read.")
        List<String> kept,

        @JsonPropertyDescription("What would not come back, although nobody has excluded it.")
        Parts missing,

        @JsonPropertyDescription("What would not come back, because a manifest excludes it.")
        Parts excluded,

        @JsonPropertyDescription("What would not come back, because it is newer than the snapshot.")
        Parts newer,

        @JsonPropertyDescription("The snapshots that were skipped, because they cannot be read.")
        Parts unreadable,

        @JsonPropertyDescription("The result in words.") String message,

        @JsonPropertyDescription("What you should do before a loss. Absent if nothing is needed.")
        String action,

        @JsonPropertyDescription(
                "true if the next run of a schedule ends the outcome Stops or StartsEmpty. No alert fires then.")
        Boolean untilNextRun,

        @JsonPropertyDescription("The commands in message and action.")
        List<Remedy> remedies) {

    public static final String ALL = "*";

    public RecoveryPoint {
        poolSizes = Copies.of(poolSizes);
        kept = Copies.of(kept);
        remedies = Remedy.shownIn(Stream.of(message, action), Copies.of(remedies));
    }

    /** Whether a user must do something, and not only wait for the next run. */
    public boolean needsAction() {
        return action != null && !Boolean.TRUE.equals(untilNextRun);
    }

    public boolean keeps(String name) {
        return kept.contains(ALL) || kept.contains(name);
    }

    /** What the recovery would do. */
    public enum Outcome {
        Restores,
        Stops,
        StartsEmpty,
        Unknown
    }

    /** A list that can be too long for a status. */
    public record Parts(
            @JsonPropertyDescription("How many there are.") Integer count,

            @JsonPropertyDescription("The first 20 of them.")
            List<String> names) {

        private static final int SHOWN = 20;

        public Parts {
            names = Copies.of(names);
        }

        /** Null if there is none. */
        public static Parts of(Collection<String> all) {
            return all.isEmpty()
                    ? null
                    : new Parts(all.size(), all.stream().limit(SHOWN).toList());
        }
    }
}
