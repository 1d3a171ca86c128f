package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;

/** How far a cluster is in handing its work over to a standby. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@RecordBuilder
public record HandoverStatus(
        @JsonPropertyDescription("The number of the request. Each request is carried out once.")
        int number,

        @JsonPropertyDescription(
                "Checking or Refused: nothing was changed. Saving: the cluster refuses writes, and takes its last backup."
                        + " Done: that backup has each confirmed write, and the cluster no longer writes to its repositories."
                        + " GivingUp, GivenUp: it accepts writes again.")
        Stage stage,

        @JsonPropertyDescription("When it began (RFC 3339).")
        String startedAt,

        @JsonPropertyDescription("The SnapshotRepository that gets the last backup.")
        String repository,

        @JsonPropertyDescription("Which of ILM and SLM it has stopped. They are started again if it is given up.")
        List<Policies> stopped,

        @JsonPropertyDescription("The Snapshot that takes the last backup.")
        String backup,

        @JsonPropertyDescription(
                "The name of the last backup in the repository. Absent unless it is known to have each confirmed write.")
        String snapshot,

        @JsonPropertyDescription("What happens now, or why the request was refused.")
        String message) {
    /** Annotation of an ElasticCluster that asks for a handover. Its value is a {@link #request}. */
    public static final String REQUEST = "shardwright.dev/hand-over";

    /** Annotation that gives the handover with this value up. A sync can remove annotations, so a removal means nothing. */
    public static final String GIVE_UP = "shardwright.dev/give-up-handover";

    /** Label of the last backup, with the name of its cluster. */
    public static final String LAST_BACKUP_OF = "shardwright.dev/last-backup-of";

    public HandoverStatus {
        stopped = Copies.of(stopped);
    }

    /** The stages of a handover, in their order. */
    public enum Stage {
        Checking,
        Refused,
        Saving,
        Done,
        GivingUp,
        GivenUp;

        /** Whether the cluster may have the block, so that its other resources wait. */
        public boolean blocks() {
            return this == Saving || this == Done || this == GivingUp;
        }

        public boolean hasEnded() {
            return this == Refused || this == GivenUp;
        }
    }

    /** The parts of Elasticsearch that write to repositories by themselves, also while the cluster is read-only. */
    public enum Policies {
        ILM,
        SLM
    }

    /** The value of a request, such as "Xq3…/2". The UUID keeps a copied annotation from applying to a later cluster. */
    public static String request(String clusterUuid, int number) {
        return clusterUuid + "/" + number;
    }

    /** The number in the value of a request; 0 if it is for another cluster, or no request. */
    public static int numberIn(String request, String clusterUuid) {
        String number = request.startsWith(clusterUuid + "/") ? request.substring(clusterUuid.length() + 1) : "";
        return number.matches("[0-9]{1,9}") ? Integer.parseInt(number) : 0;
    }

    public HandoverStatusBuilder toBuilder() {
        return HandoverStatusBuilder.builder(this);
    }
}
