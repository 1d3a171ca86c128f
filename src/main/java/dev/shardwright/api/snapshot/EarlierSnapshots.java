package dev.shardwright.api.snapshot;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.shardwright.api.Copies;
import java.util.List;
import java.util.Optional;

/** The snapshots that other clusters had written to a storage location before this one could write there. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record EarlierSnapshots(
        @JsonPropertyDescription("UUID of the cluster that has found them.")
        String foundBy,

        @JsonPropertyDescription("How many there were.") Integer count,

        @JsonPropertyDescription("When the newest one began (RFC 3339).")
        String newest,

        @JsonPropertyDescription("UUID of the cluster that has taken the newest one.")
        String writer,

        @JsonPropertyDescription("true: this cluster has restored one of them.")
        Boolean restored,

        @JsonPropertyDescription(
                "true: this cluster is the successor of that writer. If it has also restored one of the"
                        + " snapshots, its schedules take theirs into their retention, except those in notRestored.")
        Boolean succeeded,

        @JsonPropertyDescription(
                "The runs that may have data which did not come back. Retention does not delete them. If this field is"
                        + " absent, that is not known, and schedules take no snapshots into their retention.")
        List<RunRange> notRestored) {

    private static final int LONGEST_UUID = 40;

    public EarlierSnapshots {
        writer = writer == null ? null : uuid(writer);
        restored = Boolean.TRUE.equals(restored);
        succeeded = Boolean.TRUE.equals(succeeded);
        notRestored = notRestored == null ? null : Copies.of(notRestored);
    }

    /** Whoever can take a snapshot chooses its metadata, so only the characters and the length of a UUID are kept. */
    public static String uuid(String text) {
        return text.substring(0, Math.min(text.length(), LONGEST_UUID)).replaceAll("[^\\w-]", "?");
    }

    public static Optional<EarlierSnapshots> in(SnapshotRepository repository) {
        return Optional.ofNullable(repository.getStatus()).map(SnapshotRepositoryStatus::earlier);
    }

    /** Whether a run is in notRestored. */
    public boolean keeps(String schedule, String run) {
        return notRestored != null && notRestored.stream().anyMatch(range -> range.contains(schedule, run));
    }

    public String describe() {
        return count + (Integer.valueOf(1).equals(count) ? " snapshot" : " snapshots") + " of another cluster ("
                + writer + "), the newest of " + newest;
    }
}
