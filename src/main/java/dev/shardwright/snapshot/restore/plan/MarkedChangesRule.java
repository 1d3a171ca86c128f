package dev.shardwright.snapshot.restore.plan;

import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.base.elasticsearch.index.PolicyState;
import dev.shardwright.base.elasticsearch.selection.Expressions;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.snapshot.restore.plan.preflight.RestoreFacts;
import dev.shardwright.snapshot.restore.plan.record.ClusterTuning;
import dev.shardwright.snapshot.restore.plan.record.Coverage;
import dev.shardwright.snapshot.restore.plan.record.CoverageBuilder;
import dev.shardwright.snapshot.restore.plan.record.Replacement;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord.Identity;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord.RestoredIndex;
import dev.shardwright.snapshot.restore.plan.record.SettingsChange;
import dev.shardwright.snapshot.restore.plan.record.TemporarySettings;
import dev.shardwright.snapshot.restore.plan.select.Features;
import dev.shardwright.snapshot.restore.plan.select.IndexRenaming;
import dev.shardwright.snapshot.restore.plan.select.LatestChoiceRule;
import dev.shardwright.snapshot.verification.MemberNames;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Decides what is set back on the word of a mark, which each client that may write templates can forge: only what this Restore
 * would change itself, on its own indices. It has no side effects.
 *
 * @param planned the indices that the Restore would create or overwrite now
 * @param stored the indices in its snapshot; empty if that is not known
 * @param streams the data streams of the cluster, whose members can have any name
 */
public record MarkedChangesRule(
        RestoreSpec spec, Set<String> planned, Optional<Set<String>> stored, List<DataStreamInfo> streams) {
    private static final Set<String> KEPT = Set.of(PolicyState.ROLLED_OVER, SettingsChange.END_TIME);

    /**
     * What remains of the record in a mark.
     *
     * @param record the changes that are set back
     * @param refused the others
     */
    public record Accepted(RestoreRecord record, List<String> refused) {}

    public static MarkedChangesRule withoutSnapshot(RestoreSpec spec, List<DataStreamInfo> streams) {
        return new MarkedChangesRule(spec, Set.of(), Optional.empty(), streams);
    }

    /**
     * The rule for a Restore whose snapshot is known.
     *
     * @param now what the Restore would do now. With {@code _latest}, an earlier run can have had another snapshot
     */
    public static MarkedChangesRule of(RestoreSpec spec, RestoreRecord now, RestoreFacts facts) {
        return new MarkedChangesRule(
                spec,
                Set.copyOf(now.targets().values()),
                LatestChoiceRule.WANTED.equals(spec.snapshot())
                        ? Optional.empty()
                        : facts.snapshot().map(SnapshotInfo::indices).map(Set::copyOf),
                facts.streams());
    }

    /**
     * Divides the record in a mark into the changes that are set back and those that are refused.
     *
     * @param place replaces that of the mark, whose writer must not choose an address, or the Secret that is sent there
     */
    public Accepted accept(RestoreRecord marked, RestoreRecord.SnapshotLocation place) {
        Optional<Replacement> replacement =
                marked.replacement().filter(all -> isOwn(all, marked)).map(Replacement::withoutSeries);
        Map<String, String> targets = replacement.map(Replacement::targets).orElseGet(() -> ownTargets(marked));
        Set<String> own = Set.copyOf(targets.values());
        List<String> refused = new ArrayList<>();

        // An index is opened only if the record has its identity.
        Map<String, Identity> inTheWay = new TreeMap<>(marked.inTheWay());
        inTheWay.keySet().retainAll(own);
        marked.closing().stream()
                .filter(index -> !own.contains(index))
                .forEach(index -> refused.add("the closing of " + index));

        Set<String> keys = new HashSet<>(KEPT);
        keys.addAll(TemporarySettings.of(spec.indexSettings()).keySet());
        Map<String, RestoredIndex> made = new TreeMap<>();
        marked.withSettingsToSetBack().forEach((name, index) -> {
            Map<String, String> settings = new TreeMap<>();
            index.originals().forEach((key, value) -> {
                if (own.contains(name) && keys.contains(key)) {
                    settings.put(key, value);
                } else {
                    refused.add(key + " of " + name);
                }
            });
            if (own.contains(name)) {
                made.put(name, new RestoredIndex(index.is(), settings));
            }
        });

        Optional<ClusterTuning> tuning = marked.tuning().map(all -> all.onlyOf(spec, Set.of()));
        marked.tuning().stream()
                .flatMap(all -> all.settings().keySet().stream())
                .filter(key -> !tuning.orElseThrow().settings().containsKey(key))
                .forEach(key -> refused.add("the transient setting " + key));
        Coverage more = CoverageBuilder.builder()
                .tuning(tuning.orElse(null))
                .replacement(replacement.orElse(null))
                .build();
        return new Accepted(
                new RestoreRecord(place, List.of(), targets, inTheWay, marked.closing(), null, made, null, more),
                refused);
    }

    /** Whether this Restore would replace the same indices. */
    private boolean isOwn(Replacement replacement, RestoreRecord marked) {
        Map<String, String> names = new TreeMap<>();
        replacement.indices().forEach((source, index) -> names.put(source, index.name()));
        return spec.conflict() == RestoreSpec.Conflict.Replace
                && ownTargets(marked.withIndices(marked.names(), names, marked.missing()))
                        .equals(names);
    }

    /**
     * The indices in the mark that this Restore could have created, with their new names. The plan alone is not enough
     * to tell: it depends on the indices that exist, and needs the snapshot.
     */
    private Map<String, String> ownTargets(RestoreRecord marked) {
        IndexRenaming renamed = renaming(spec);
        Expressions wanted = new Expressions(spec.indices().isEmpty() ? RestoreSpec.EVERYTHING : spec.indices());
        Predicate<String> isWanted = name -> wanted.selects(name, name.startsWith("."));
        Set<String> ownStreams =
                marked.streams().stream().filter(isWanted).map(renamed::of).collect(Collectors.toSet());
        Set<String> members = streams.stream()
                .filter(stream -> ownStreams.contains(stream.name()))
                .flatMap(stream -> stream.all().stream())
                .collect(Collectors.toSet());
        Map<String, String> own = new TreeMap<>();
        marked.targets().forEach((source, target) -> {
            boolean isSelected = isWanted.test(source)
                    || members.contains(target)
                    || MemberNames.stream(source).filter(isWanted).isPresent()
                    || Features.association(source, Features.of(spec)).isPresent();
            boolean isStored = stored.map(indices -> indices.contains(source)).orElse(true);
            if (planned.contains(target)
                    || (isSelected
                            && isStored
                            && (target.equals(renamed.of(source)) || target.equals(renamed.ofMember(source))))) {
                own.put(source, target);
            }
        });
        return own;
    }

    private static IndexRenaming renaming(RestoreSpec spec) {
        return new IndexRenaming(Optional.ofNullable(spec.rename()));
    }
}
