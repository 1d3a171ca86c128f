package dev.shardwright.snapshot.restore;

import dev.shardwright.api.Copies;
import dev.shardwright.base.connection.ErrorText;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.index.IndexList;
import dev.shardwright.base.elasticsearch.index.PolicyState;
import dev.shardwright.base.elasticsearch.selection.Selection;
import dev.shardwright.snapshot.TestCopies;
import dev.shardwright.snapshot.restore.plan.TemporaryRefusalRule;
import dev.shardwright.snapshot.restore.plan.lifecycle.LifecycleReport;
import dev.shardwright.snapshot.restore.plan.record.AgeHoldRule;
import dev.shardwright.snapshot.restore.plan.record.ManagedBy;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord.RestoredIndex;
import dev.shardwright.snapshot.restore.plan.record.SettingsChange;
import dev.shardwright.snapshot.verification.MemberNames;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Lets lifecycles go on after a restore. Without {@code lifecyclePolicies: Keep}, they go on only for new documents.
 * Each method reads from the cluster what is still to do, so it can be repeated after any request.
 */
final class RestoredLifecycles {
    private final RestoreRun at;
    private final RestoreRecord record;
    private final TargetCluster cluster;
    private final LifecycleReport report;

    RestoredLifecycles(RestoreRun at, RestoreRecord record) {
        this.at = at;
        this.record = record;
        this.cluster = at.cluster();
        this.report = new LifecycleReport(at.commands());
    }

    /**
     * Keeps lifecycles from deleting restored indices by their age. It runs directly after the start, because a
     * lifecycle would delete an old index also while it is restored.
     */
    void holdAges() {
        boolean mayHaveMembers =
                !record.streams().isEmpty() || !record.inTheWay().isEmpty();
        if (!keepsPolicies() && record.made() != null) {
            List<List<String>> selections = selections();
            if (mayHaveMembers || !selections.isEmpty()) {
                List<DataStreamInfo> streams = cluster.ask(DataApi::dataStreams);
                holdAges(streams, selected(selections, streams));
            }
        }
    }

    /** What the IndexLifecycles of the cluster select. */
    private List<List<String>> selections() {
        return at.references().managedByAge(at.restore(), at.place());
    }

    /** The restored indices that are in one of these selections. */
    private Set<String> selected(List<List<String>> selections, List<DataStreamInfo> streams) {
        Set<String> selected = new TreeSet<>();
        if (!selections.isEmpty()) {
            IndexList all = cluster.require(DataApi::listIndices);
            selections.forEach(indices -> Selection.of(TestCopies.excludedFrom(indices), all, streams, true)
                    .indices()
                    .forEach(index -> selected.add(index.name())));
            selected.retainAll(record.made().keySet());
        }
        return selected;
    }

    /**
     * Holds the age of the selected indices, and of the restored ones that the lifecycle of a data stream could delete.
     * A refusal leaves the lifecycle of a restored data stream disabled.
     */
    private void holdAges(List<DataStreamInfo> streams, Set<String> selected) {
        Set<String> atRisk = AgeHoldRule.atRisk(streams, record.coverage().lifecycles());
        atRisk.retainAll(record.made().keySet());
        atRisk.addAll(selected);
        if (atRisk.isEmpty()) {
            return;
        }
        Map<String, RestoredIndex> wanted = new TreeMap<>();
        for (IndexDetails index : new RestoredIndices(cluster).read(atRisk)) {
            String held = AgeHoldRule.held(index.settings().get(PolicyState.AGE_FROM));
            wanted.put(
                    index.name(),
                    new RestoredIndex(record.made().get(index.name()).is(), Map.of(PolicyState.AGE_FROM, held)));
        }
        new TemporaryChanges(cluster).apply(new SettingsChange(wanted, Map.of(), SettingsChange.Scope.All));
    }

    /** Lets the lifecycles go on at the end of the restore, and writes what is no longer managed into the status. */
    void resume() {
        if (Copies.of(record.made()).isEmpty()) {
            return;
        }
        List<DataStreamInfo> streams = cluster.ask(DataApi::dataStreams);
        Set<String> selected = Set.of();
        if (!keepsPolicies()) {
            // An IndexLifecycle can be newer than the start, and a replacement gets its name only at the end.
            selected = selected(selections(), streams);
            holdAges(streams, selected);
        }
        Map<String, IndexDetails> restored = new TreeMap<>();
        new RestoredIndices(cluster)
                .read(record.made().keySet()).stream()
                        .filter(record::hasMade)
                        .forEach(index -> restored.put(index.name(), index));
        Map<String, ManagedBy> managed = new RestoredPolicies(at, record, report).prepare(restored.values());
        reportFormerMembers(streams, restored.keySet());
        RestoredStreams.reportMissingTemplates(cluster, streams, restored.keySet(), report);
        // With Keep, the snapshot can have an age that an earlier Restore has held.
        for (IndexDetails index : restored.values()) {
            Optional<ManagedBy> removed =
                    keepsPolicies() ? Optional.empty() : Optional.ofNullable(managed.get(index.name()));
            if (removed.isPresent() || AgeHoldRule.isHeld(index)) {
                report.unmanaged(index, removed.map(ManagedBy::policy), SettingsChange.isBlocked(index));
            } else if (selected.contains(index.name())) {
                report.notHeld(index.name());
            }
        }
        if (!keepsPolicies()) {
            Set<String> atRisk = AgeHoldRule.atRisk(streams, record.coverage().lifecycles());
            for (DataStreamInfo stream : streams) {
                continueStream(stream, restored, name -> managed.containsKey(name) || atRisk.contains(name));
            }
        }
        report.status().ifPresent(result -> at.update(status -> status.lifecycles(result)));
    }

    /** Names the indices that ILM took out of their data streams while the snapshot ran. */
    private void reportFormerMembers(List<DataStreamInfo> streams, Set<String> restored) {
        Set<String> others = new TreeSet<>(record.targets().keySet());
        others.retainAll(restored);
        record.names().forEach(others::remove);
        streams.forEach(stream -> stream.all().forEach(others::remove));
        for (String index : others) {
            MemberNames.stream(index, record.streams()).ifPresent(stream -> report.outsideStream(stream, index));
        }
    }

    private void continueStream(
            DataStreamInfo stream, Map<String, IndexDetails> restored, Predicate<String> wasManaged) {
        List<String> own =
                stream.indices().stream().filter(restored::containsKey).toList();
        if (own.isEmpty() || !wasManaged.test(own.getLast())) {
            return;
        }
        boolean hasLifecycle = stream.managed();
        if (record.coverage().lifecycles().contains(stream.name())) {
            hasLifecycle = true;
            if (!stream.all().stream()
                    .map(restored::get)
                    .filter(Objects::nonNull)
                    .allMatch(AgeHoldRule::isHeld)) {
                cluster.require(api -> api.streamLifecycle(stream.name()))
                        .ifPresent(fields -> report.disabled(stream.name(), fields));
                return;
            }
            cluster.require(api -> api.enableStreamLifecycle(stream.name(), true));
        }
        String last = stream.indices().getLast();
        Optional<String> writeIndex = last.equals(own.getLast()) ? rollOver(stream) : Optional.of(last);
        if (writeIndex.isEmpty()) {
            return;
        }
        if (hasLifecycle || hasPolicy(writeIndex.get())) {
            report.rolledOver(stream.name());
        } else {
            report.templateHasNoPolicy(stream.name());
        }
    }

    /** Rolls the data stream over, and returns the new write index; empty if that was refused. */
    private Optional<String> rollOver(DataStreamInfo stream) {
        Outcome<String> next = cluster.ask(api -> api.rollOverTarget(stream.name()));
        if (next instanceof Outcome.Refused<String>(var why) && !TemporaryRefusalRule.isTemporary(why)) {
            report.notRolledOver(stream.name(), ErrorText.of(why));
            return Optional.empty();
        }
        return Optional.of(TargetCluster.accepted(next));
    }

    private boolean hasPolicy(String index) {
        return cluster.require(api -> api.indices(List.of(index))).stream()
                .anyMatch(found ->
                        found.name().equals(index) && ManagedBy.policyOf(found).isPresent());
    }

    private boolean keepsPolicies() {
        return at.spec().keepsPolicies();
    }
}
