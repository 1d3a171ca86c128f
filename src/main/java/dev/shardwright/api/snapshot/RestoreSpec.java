package dev.shardwright.api.snapshot;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.shardwright.api.ClusterRef;
import dev.shardwright.api.Copies;
import dev.shardwright.api.External;
import dev.shardwright.api.HasCluster;
import dev.shardwright.api.Reported;
import dev.shardwright.api.RepositoryRef;
import io.fabric8.crd.generator.annotation.PreserveUnknownFields;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Map;

/** What is restored, where to, and how it is checked. */
@JsonClassDescription("What is restored, where to, and how it is checked.")
@ValidationRule(
        value = "has(self.snapshotRef) != has(self.snapshot)",
        message = "exactly one of snapshotRef and snapshot must be set: which snapshot is restored")
@ValidationRule(
        value = "has(self.snapshotRef) || has(self.repositoryRef)",
        message = "snapshot needs repositoryRef too: the SnapshotRepository that contains it")
@ValidationRule(
        value = "!has(self.compareWith) || self.verification != 'None'",
        message = "compareWith has no effect with verification None: remove one of the two")
@ValidationRule(
        value = "self.verification != 'CountsAndSamples' || has(self.snapshotRef)",
        message = "verification CountsAndSamples needs snapshotRef: only a Snapshot resource has the hashes of"
                + " documents")
@ValidationRule(
        value = "!has(self.latest) || (has(self.snapshot) && self.snapshot == '_latest')",
        message = "latest needs snapshot: _latest, and no snapshotRef")
@RecordBuilder
public record RestoreSpec(
        @Reported
        @JsonPropertyDescription(
                "The ElasticCluster into which the snapshot is restored. Default: the cluster of the repository. If it is not ready yet, the Restore waits for it.")
        ClusterRef clusterRef,

        @Reported
        @JsonPropertyDescription(
                "The SnapshotRepository, registered on the cluster into which the snapshot is restored. Default:"
                        + " that of the Snapshot.")
        RepositoryRef repositoryRef,

        @Reported
        @JsonPropertyDescription(
                "The Snapshot, by its own name or by that of its snapshot in the repository. If it has not ended yet, the Restore waits for it. Either this or snapshot.")
        SnapshotRef snapshotRef,

        @Reported
        @Size(min = 1, max = 255)
        @JsonPropertyDescription(
                "Name of a snapshot in the repository. If there is none, that of a Snapshot resource. _latest: the newest complete"
                        + " one that has the indices when the Restore begins, and is not in doubt. Either this or snapshotRef.")
        String snapshot,

        @Reported @JsonPropertyDescription("Limits the snapshots from which _latest chooses.")
        Latest latest,

        @Reported
        @Size(max = 1000)
        @JsonPropertyDescription(
                "Indices and data streams of the snapshot: names, and patterns with * and a leading - to"
                        + " leave some out. Default: all, except hidden ones that the Snapshot did not name."
                        + " [\"*\", \".*\"] restores these too."
                        + " [\"-*\"] restores only featureStates and the global state.")
        List<String> indices,

        @Reported
        @JsonPropertyDescription(
                "true: indices with shards that are missing in the snapshot are restored too; these shards are"
                        + " empty. status.preflight names the indices. Default false: the Restore does not start"
                        + " with such an index.")
        Boolean partial,

        @Reported @JsonPropertyDescription("Other names for what is restored. Default: the same names.")
        Rename rename,

        @Reported
        @JsonPropertyDescription(
                "true: all aliases of the indices are restored, also those that other indices have now."
                        + " false: new indices have no aliases, and overwritten ones keep theirs. Default: false with"
                        + " rename. Otherwise overwritten indices keep their aliases. In a cluster with aliases, those of the"
                        + " snapshot are restored only if a Snapshot resource shows that none gets documents twice or"
                        + " another write index. Otherwise all are left out, and the result says how to add them.")
        Boolean includeAliases,

        @Reported
        @JsonPropertyDescription(
                "true: cluster settings, templates, pipelines and policies are restored too. Default false.")
        Boolean includeGlobalState,

        @Reported
        @Size(max = 50)
        @JsonPropertyDescription("Features whose system indices are restored, for example security. They replace"
                + " those of the cluster. Default: none.")
        List<String> featureStates,

        @Reported(Reported.As.SETTINGS)
        @SchemaFrom(type = Object.class)
        @PreserveUnknownFields
        @JsonPropertyDescription("Index settings during the restore. Afterwards the values from the snapshot are"
                + " set again. Default: number_of_replicas: 0 and refresh_interval: -1, which is fastest. {}"
                + " changes no setting.")
        Map<String, Object> indexSettings,

        @Reported
        @Size(max = 50)
        @JsonPropertyDescription(
                "Index settings that are not restored, for example index.routing.allocation.require.box.")
        List<String> ignoreIndexSettings,

        @Reported
        @JsonPropertyDescription(
                "Index lifecycle policies (ILM). Remove (default): the restored indices have none, so that"
                        + " Elasticsearch does not delete or shrink them. Keep: they have those of the snapshot. The"
                        + " age of an index counts from its first creation or rollover, so that a policy may delete an"
                        + " old one minutes after the restore. Use Keep when this cluster replaces the one that took the"
                        + " snapshot. With Remove, the lifecycle of a data stream does not delete them either. A restored data stream"
                        + " rolls over, so that its new documents are managed as its template says.")
        LifecyclePolicies lifecyclePolicies,

        @Reported
        @JsonPropertyDescription(
                "Indices that were mounted from another snapshot (searchable snapshots). Restore (default): they are"
                        + " mounted again, which needs that snapshot, its repository and a license. Skip: they are not"
                        + " restored, and the other indices of their data streams are restored without the data stream."
                        + " Only a Snapshot resource shows which indices were mounted.")
        MountedIndices mountedIndices,

        @Reported
        @Default("Fail")
        @JsonPropertyDescription("Fail (default): if an index with the same name exists, nothing is restored."
                + " Overwrite: existing indices are closed and get the content of the snapshot; documents that"
                + " were written to them since the snapshot are lost. An index of a data stream is overwritten only"
                + " if indices has its full name, and stays in its data stream."
                + " Replace: the indices are restored under temporary names and counted, and then take the place of"
                + " the existing ones. They get the aliases of these, and those of the snapshot that no index has."
                + " The existing documents stay in hidden copies, which"
                + " status.replaced names. Writes are refused while a copy and its replica are made. The number of"
                + " shards may differ.")
        Conflict conflict,

        @Reported
        @Default("Counts")
        @JsonPropertyDescription(
                "Counts (default): the documents of each index are counted and compared with the counts recorded"
                        + " for the Snapshot, or with those of compareWith. CountsAndSamples: the content of the"
                        + " recorded sample documents is compared too. None: no comparison; the reason of"
                        + " Succeeded is NotVerified.")
        Verification verification,

        @Reported
        @JsonPropertyDescription(
                "A running cluster whose indices are counted for the comparison, for snapshots without a Snapshot"
                        + " resource. Do not write to it until the Restore has ended.")
        CompareWith compareWith,

        @Reported
        @JsonPropertyDescription("true: runs only the checks, writes their result to status.preflight, and restores"
                + " nothing. Default false.")
        Boolean dryRun,

        @Reported
        @Size(max = 20)
        @ValidationRule(value = RATE, message = RATE_MESSAGE)
        @JsonPropertyDescription(RATE_DESCRIPTION)
        String maxBytesPerSec) {

    public static final String RATE = "self.matches('^(?i)([1-9][0-9]{0,5}[kmg]b|unlimited)$')";
    public static final String RATE_MESSAGE =
            "maxBytesPerSec must be a whole number with kb, mb or gb, for example 200mb, or unlimited";
    static final String RATE_DESCRIPTION =
            "How fast each node copies shards during the restore, for example 200mb, or unlimited. It is the"
                    + " transient setting indices.recovery.max_bytes_per_sec, unless the cluster has that already. Default:"
                    + " unlimited for an ElasticCluster without other data and without a limit of yours, otherwise unchanged.";

    /** The highest number of indices for which the record of a Restore fits into its status. */
    public static final int MOST_INDICES = 10_000;

    /** The default of indexSettings, also for a Migration. */
    public static final Map<String, Object> FASTEST_SETTINGS =
            Map.of("number_of_replicas", 0, "refresh_interval", "-1");

    /** The value of indices that also selects all hidden data. */
    public static final List<String> EVERYTHING = List.of("*", ".*");

    public RestoreSpec {
        indices = Copies.of(indices);
        partial = Boolean.TRUE.equals(partial);
        if (includeAliases == null && rename != null) {
            includeAliases = false;
        }
        includeGlobalState = Boolean.TRUE.equals(includeGlobalState);
        featureStates = Copies.of(featureStates);
        indexSettings = indexSettings == null ? FASTEST_SETTINGS : indexSettings;
        ignoreIndexSettings = Copies.of(ignoreIndexSettings);
        lifecyclePolicies = lifecyclePolicies == null ? LifecyclePolicies.Remove : lifecyclePolicies;
        mountedIndices = mountedIndices == null ? MountedIndices.Restore : mountedIndices;
        conflict = conflict == null ? Conflict.Fail : conflict;
        verification = verification == null ? Verification.Counts : verification;
        dryRun = Boolean.TRUE.equals(dryRun);
    }

    /** Whether the user wants aliases, or leaves that to the operator. */
    public boolean wantsAliases() {
        return includeAliases == null || includeAliases;
    }

    public boolean keepsPolicies() {
        return lifecyclePolicies == LifecyclePolicies.Keep;
    }

    /** The snapshots from which the newest is chosen. */
    public record Latest(
            @Reported
            @Size(min = 1, max = 253)
            @ValidationRule(value = ObjectName.RULE, message = ObjectName.MESSAGE)
            @JsonPropertyDescription(
                    "Only snapshots that a SnapshotSchedule of this name has taken. It need not exist any more.")
            String scheduleName,

            @Reported
            @Size(max = 40)
            @ValidationRule(value = Latest.TIME, message = "latest.before" + Latest.TIME_MESSAGE)
            @JsonPropertyDescription("Only snapshots that had ended at this time, for example 2026-11-22T09:30:00Z.")
            String before) {
        public static final String TIME =
                "self.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}([.][0-9]+)?(Z|[-+][0-9]{2}:[0-9]{2})$')";
        public static final String TIME_MESSAGE =
                " needs date, time and zone, for example 2026-11-22T09:30:00Z or 2026-11-22T10:30:00+01:00";
    }

    /** A running cluster whose documents are counted. */
    @ValidationRule(
            value = "has(self.clusterRef) != has(self.external)",
            message = "compareWith: exactly one of clusterRef and external must be set")
    public record CompareWith(
            @Reported @JsonPropertyDescription("An ElasticCluster of this namespace.")
            ClusterRef clusterRef,

            @Reported @JsonPropertyDescription("A cluster that the operator does not run.")
            External external)
            implements HasCluster {}

    /** What happens when an index with the same name exists. */
    public enum Conflict {
        /** The restore does not start. */
        Fail,
        /** The index is closed, and its content is replaced by the snapshot. */
        Overwrite,
        /** The index is replaced by a restored and counted one, and its documents are kept in a copy. */
        Replace
    }

    /** What happens to the index lifecycle policies (ILM) of restored indices. */
    public enum LifecyclePolicies {
        /** The indices have no policy, and nothing happens to them because of their age. */
        Remove,
        /** The indices have the policies that they had in the snapshot. */
        Keep
    }

    /** What happens to indices that were mounted from another snapshot. */
    public enum MountedIndices {
        /** Mounted indices are mounted again. */
        Restore,
        /** Mounted indices are not restored. */
        Skip
    }
}
