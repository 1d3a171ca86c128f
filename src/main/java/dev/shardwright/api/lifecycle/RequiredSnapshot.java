package dev.shardwright.api.lifecycle;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.shardwright.api.Reported;
import dev.shardwright.api.snapshot.ObjectName;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;

/** The snapshots that must have an index before it is deleted. */
public record RequiredSnapshot(
        @Reported
        @Required
        @Size(min = 1, max = 253)
        @ValidationRule(value = ObjectName.RULE, message = ObjectName.MESSAGE)
        @JsonPropertyDescription(
                "Name of a SnapshotSchedule in this namespace that takes snapshots of the same cluster."
                        + " Its retention decides how long the documents of deleted indices can be restored.")
        String scheduleName,

        @Reported
        @JsonPropertyDescription(
                "Whether each index is first restored from the snapshot under another name, and its documents are"
                        + " counted. This needs disk space for one copy of its primary shards. Not set: yes, if each node"
                        + " that can get the copy has room for it. true: without room, the index is kept. false: never.")
        Boolean proof) {

    /** Whether a test restore is tried before each deletion. */
    public boolean readsBack() {
        return !Boolean.FALSE.equals(proof);
    }

    /** Whether an index is kept while the cluster has no room for that test restore. */
    public boolean waitsForRoom() {
        return Boolean.TRUE.equals(proof);
    }
}
