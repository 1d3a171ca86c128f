package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;

/** The data of a cluster that follows the backups of another one, and how far its promotion is. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record StandbyStatus(
        @JsonPropertyDescription("Following, Promoting or Promoted. It never goes back.")
        Stage stage,

        @JsonPropertyDescription("The last snapshot that was restored and counted. Absent before the first.")
        String snapshot,

        @JsonPropertyDescription("When that snapshot began (RFC 3339). The cluster lacks later writes.")
        String startedAt,

        @JsonPropertyDescription("The number of the last refresh that has succeeded.")
        Integer refresh,

        @JsonPropertyDescription(
                "The snapshot of a later restore that runs or has failed. Each index can be of either snapshot.")
        String unfinished,

        @JsonPropertyDescription("The first indices that lack a primary shard.")
        List<String> unusable) {
    /** Annotation with the cluster UUID: promotes a standby with the data that it has, without reading the repository. */
    public static final String PROMOTE_AS_IS = "shardwright.dev/promote-as-is";

    /** Annotation with the cluster UUID, a slash and the name of a snapshot: promotes a standby with it, once the repository lists it. */
    public static final String PROMOTE_SNAPSHOT = "shardwright.dev/promote-snapshot";

    public StandbyStatus {
        unusable = Copies.of(unusable);
    }

    /** What a cluster can lack if the restore of this snapshot is its last one, as a sentence without the full stop. */
    public static String describeUnfinished(String snapshot) {
        return "The restore of snapshot " + snapshot
                + " has not ended, so each index can be of either snapshot, or be missing. So can users, index blocks,"
                + " aliases of data streams, legacy templates and enrich pipelines";
    }

    public StandbyStatus withUnusable(List<String> indices) {
        return new StandbyStatus(stage, snapshot, startedAt, refresh, unfinished, indices);
    }

    /** The stages of a standby. */
    public enum Stage {
        Following,
        Promoting,
        Promoted
    }
}
