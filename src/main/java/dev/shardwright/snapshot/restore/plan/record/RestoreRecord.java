package dev.shardwright.snapshot.restore.plan.record;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.shardwright.api.ClusterRef;
import dev.shardwright.api.Copies;
import dev.shardwright.api.External;
import dev.shardwright.api.HasCluster;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.api.snapshot.SnapshotRepositorySpec;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.base.util.ShortText;
import dev.shardwright.snapshot.verification.PackedJson;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What a restore does, and which changes must be set back. It is written to the status before anything is changed. In
 * the status, it cannot be deleted without the Restore.
 *
 * @param place the snapshot and the cluster
 * @param names the indices and data streams to restore, by their names in the snapshot
 * @param targets the new name of each index, by its name in the snapshot, including the indices of data streams
 * @param inTheWay the existing indices that may be overwritten, by name
 * @param closing those of them that were open
 * @param missing the numbers of the shards that are missing in the snapshot, by the name of the index in it
 * @param made the new indices, by name; null until they exist
 * @param marks the marks of the cluster, if the restore of the global state will remove them; otherwise null
 * @param more null if only indices are restored, and all are compared; use {@link #coverage}
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RestoreRecord(
        SnapshotLocation place,
        List<String> names,
        Map<String, String> targets,
        Map<String, Identity> inTheWay,
        List<String> closing,
        Map<String, List<Integer>> missing,
        Map<String, RestoredIndex> made,
        Map<String, String> marks,
        Coverage more) {
    public RestoreRecord {
        names = List.copyOf(names);
        targets = Collections.unmodifiableMap(new TreeMap<>(targets));
        inTheWay = Collections.unmodifiableMap(new TreeMap<>(inTheWay));
        closing = List.copyOf(closing);
        missing = missing == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(missing));
        made = made == null ? null : Collections.unmodifiableMap(new TreeMap<>(made));
        more = Coverage.PLAIN.equals(more) ? null : more;
    }

    public static RestoreRecord withoutIndices(SnapshotLocation place) {
        return new RestoreRecord(place, List.of(), Map.of(), Map.of(), List.of(), null, null, null, null);
    }

    public RestoreRecord withMarks(Map<String, String> others) {
        return new RestoreRecord(place, names, targets, inTheWay, closing, missing, made, others, more);
    }

    /** Whether it has all parts that the operator writes. The JSON of a mark can have null in any place. */
    @JsonIgnore
    public boolean isWhole() {
        return targets.values().stream().allMatch(Objects::nonNull)
                && (made == null || made.values().stream().allMatch(index -> index != null && index.is() != null))
                && coverage().keptSettings().values().stream().allMatch(Objects::nonNull)
                && coverage().policies().values().stream().allMatch(by -> by != null && by.policy() != null)
                && aliases().stream().allMatch(AliasPlan::isWhole)
                && replacement().stream().allMatch(Replacement::isWhole)
                && tuning().stream().allMatch(tuning -> tuning.settings() != null);
    }

    public Coverage coverage() {
        return more == null ? Coverage.PLAIN : more;
    }

    public Optional<ClusterTuning> tuning() {
        return Optional.ofNullable(coverage().tuning());
    }

    public Optional<Replacement> replacement() {
        return Optional.ofNullable(coverage().replacement());
    }

    public Optional<AliasPlan> aliases() {
        return Optional.ofNullable(coverage().aliases());
    }

    /** Adds the policies of indices whose state of ILM will be removed. */
    public RestoreRecord withPolicies(Map<String, ManagedBy> added) {
        Map<String, ManagedBy> all = new TreeMap<>(coverage().policies());
        all.putAll(added);
        return with(coverage -> coverage.policies(all));
    }

    public RestoreRecord withWarning(String warning) {
        return withWarning(Message.of(warning));
    }

    public RestoreRecord withWarning(Message warning) {
        return with(
                coverage -> coverage.warnings(Stream.concat(coverage().warnings().stream(), Stream.of(warning.text()))
                                .distinct()
                                .toList())
                        .remedies(Stream.concat(coverage().remedies().stream(), warning.remedies().stream())
                                .distinct()
                                .toList()));
    }

    /** The blocks that an index gets at the end. */
    public List<String> keptBlocks(String index) {
        return coverage().keptSettings().getOrDefault(index, Map.of()).keySet().stream()
                .filter(key -> key.startsWith("index.blocks."))
                .toList();
    }

    /** Whether the restore has created this index, also if its content was restored again since. */
    public boolean hasMade(IndexDetails index) {
        return made.containsKey(index.name())
                && made.get(index.name()).is().uuid().equals(index.uuid());
    }

    public RestoreRecord with(Coverage other) {
        return new RestoreRecord(place, names, targets, inTheWay, closing, missing, made, marks, other);
    }

    public RestoreRecord with(UnaryOperator<CoverageBuilder> change) {
        return with(change.apply(coverage().toBuilder()).build());
    }

    public RestoreRecord withIndices(
            List<String> requested, Map<String, String> all, Map<String, List<Integer>> lacking) {
        return new RestoreRecord(place, requested, all, inTheWay, closing, lacking, made, marks, more);
    }

    /** The record that may overwrite these indices, and no others. */
    public RestoreRecord overwriting(List<IndexDetails> indices) {
        Map<String, Identity> known = new TreeMap<>();
        indices.forEach(index -> known.put(index.name(), Identity.of(index)));
        List<String> open = indices.stream()
                .filter(IndexDetails::open)
                .map(IndexDetails::name)
                .sorted()
                .toList();
        return new RestoreRecord(place, names, targets, known, open, missing, made, marks, more);
    }

    /** The data streams, by their names in the snapshot. */
    public List<String> streams() {
        return names.stream().filter(name -> !targets.containsKey(name)).toList();
    }

    /** Reads the record from a status; empty if it is not valid or not complete. */
    public static Optional<RestoreRecord> of(RestoreStatus status) {
        return PackedJson.unpack(status.record(), RestoreRecord.class)
                .require(record -> record.place() != null)
                .known();
    }

    /**
     * The names with those of all members of the data streams. An index that ILM has replaced during the snapshot is
     * saved, but its data stream no longer lists it.
     */
    public List<String> namesWithMembers() {
        return Stream.concat(names.stream(), targets.keySet().stream())
                .distinct()
                .toList();
    }

    public String text() {
        return PackedJson.pack(this);
    }

    public List<String> targetNames() {
        return targets.values().stream().sorted().toList();
    }

    public RestoreRecord withRestored(Map<String, RestoredIndex> indices) {
        return new RestoreRecord(place, names, targets, inTheWay, closing, missing, indices, marks, more);
    }

    /** The change that gives the new indices other settings during the restore. */
    public SettingsChange speedUp(Map<String, String> settings) {
        Map<String, RestoredIndex> wanted = new TreeMap<>();
        made.forEach((name, index) -> wanted.put(name, new RestoredIndex(index.is(), settings)));
        return new SettingsChange(wanted, Map.of(), SettingsChange.Scope.SkipBlocked);
    }

    /** Whether no setting was changed and no index was closed. */
    public boolean hasNothingToUndo() {
        return closing.isEmpty()
                && tuning().stream().allMatch(ClusterTuning::changesNothing)
                && (made == null
                        || made.values().stream().allMatch(m -> m.originals().isEmpty()));
    }

    /** A message with the temporary changes that were not set back. */
    public String changed() {
        List<String> changes = new ArrayList<>();
        if (made != null) {
            made.forEach(
                    (name, index) -> changes.add("index " + name + " should have the settings " + index.originals()));
        }
        closing.forEach(name -> changes.add("index " + name + " may be closed"
                + (keptBlocks(name).isEmpty() ? "" : ", and lack " + String.join(" and ", keptBlocks(name)))));
        tuning().ifPresent(tuning -> tuning.settings()
                .keySet()
                .forEach(key -> changes.addFirst("the transient setting " + key + " should be null")));
        return "these changes were not set back: " + ShortText.of(ShortList.of(changes), 4000);
    }

    /** The change that sets all settings back, and opens indices that were closed but not overwritten. */
    public SettingsChange undo() {
        Map<String, Identity> opening = new TreeMap<>();
        closing.forEach(name -> opening.put(name, inTheWay.get(name)));
        return new SettingsChange(withSettingsToSetBack(), opening, SettingsChange.Scope.All);
    }

    /** The new indices, each with the settings that it has after the restore. */
    public Map<String, RestoredIndex> withSettingsToSetBack() {
        Map<String, RestoredIndex> wanted = new TreeMap<>(Copies.of(made));
        coverage()
                .keptSettings()
                .forEach((name, kept) -> wanted.computeIfPresent(name, (same, index) -> index.with(kept)));
        return wanted;
    }

    /**
     * The snapshot and the cluster of a restore. With this data, the restore can continue after the Snapshot and the
     * SnapshotRepository were deleted.
     *
     * @param clusterRef the ElasticCluster; null if the cluster is external
     * @param external the external cluster; null if it is an ElasticCluster
     * @param repository the name of the repository in Elasticsearch
     * @param snapshot the name of the snapshot in the repository
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record SnapshotLocation(ClusterRef clusterRef, External external, String repository, String snapshot)
            implements HasCluster {
        public static SnapshotLocation of(SnapshotRepositorySpec spec, String repository, String snapshot) {
            return new SnapshotLocation(spec.clusterRef(), spec.external(), repository, snapshot);
        }

        public SnapshotLocation with(String other) {
            return new SnapshotLocation(clusterRef, external, repository, other);
        }

        public String describe() {
            return "snapshot " + snapshot + " of repository " + repository;
        }
    }

    /**
     * Identifies an index and its content.
     *
     * @param uuid the UUID of the index
     * @param history the history UUID, which changes when a restore replaces the content; null if that has not happened
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Identity(String uuid, String history) {
        private static final String HISTORY = "index.history.uuid";

        public static Identity of(IndexDetails index) {
            return new Identity(index.uuid(), index.settings().get(HISTORY));
        }

        public boolean isOf(IndexDetails index) {
            return equals(of(index));
        }
    }

    /**
     * An index that the restore has created.
     *
     * @param is the identity of the index
     * @param originals the settings that are changed during the restore, with their values in the snapshot; null if a
     *     setting was not set
     */
    public record RestoredIndex(
            Identity is,

            @JsonInclude(content = JsonInclude.Include.ALWAYS)
            Map<String, String> originals) {
        public RestoredIndex {
            originals = Collections.unmodifiableMap(new TreeMap<>(originals));
        }

        RestoredIndex with(Map<String, String> more) {
            Map<String, String> settings = new TreeMap<>(originals);
            settings.putAll(more);
            return new RestoredIndex(is, settings);
        }
    }
}
