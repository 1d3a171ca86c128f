package dev.shardwright.snapshot.restore.plan.preflight;

import dev.shardwright.api.snapshot.Preflight;
import dev.shardwright.api.snapshot.PreflightBuilder;
import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.api.snapshot.RestoreSpecBuilder;
import dev.shardwright.base.elasticsearch.cluster.ClusterCapacity;
import dev.shardwright.base.elasticsearch.cluster.ClusterFeatures;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.snapshot.catalog.SnapshotVersionRule;
import dev.shardwright.snapshot.restore.plan.record.AliasPlan;
import dev.shardwright.snapshot.restore.plan.record.Coverage;
import dev.shardwright.snapshot.restore.plan.record.ManagedBy;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord.SnapshotLocation;
import dev.shardwright.snapshot.restore.plan.select.StreamMembers;
import dev.shardwright.snapshot.verification.Counts;
import dev.shardwright.snapshot.verification.IndexCount;
import dev.shardwright.snapshot.verification.IndexOrigin;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Checks whether a restore is possible before anything is changed. It finds all problems, not only the first one. It
 * has no side effects.
 */
public final class PreflightCheck {
    private static final int FIRST = 20;

    private final RestoreSpec spec;
    private final SnapshotLocation place;
    private final RestoreFacts facts;
    private final Optional<Counts> counts;
    private final List<Obstacle> obstacles = new ArrayList<>();
    private final List<String> unwritableAliases = new ArrayList<>();

    private PreflightCheck(RestoreSpec spec, SnapshotLocation place, RestoreFacts facts, Optional<Counts> counts) {
        this.spec = spec;
        this.place = place;
        this.facts = facts;
        this.counts = counts;
    }

    /**
     * The result of the check.
     *
     * @param facts what the cluster and the repository have shown
     * @param preflight the result for the status
     * @param obstacles the problems; if there are none, the restore can start
     * @param record what the restore would do
     */
    public record Result(RestoreFacts facts, Preflight preflight, List<Obstacle> obstacles, RestoreRecord record) {
        public Result with(List<Obstacle> all, List<String> moreNotes) {
            return new Result(
                    facts,
                    PreflightBuilder.builder(preflight)
                            .obstacles(all.stream().map(Obstacle::message).toList())
                            .notes(Stream.concat(preflight.notes().stream(), moreNotes.stream())
                                    .toList())
                            .build(),
                    all,
                    record);
        }

        public Result with(List<Obstacle> all) {
            return with(all, List.of());
        }

        public Result with(RestoreRecord other) {
            return new Result(facts, preflight, obstacles, other);
        }

        public boolean hasPassed() {
            return obstacles.isEmpty();
        }

        /** Whether the restore would be possible with other nodes. */
        public boolean lacksOnlyNodes() {
            return !obstacles.isEmpty() && obstacles.stream().allMatch(o -> o.reason() == RestoreReason.NoMatchingNode);
        }
    }

    /**
     * Runs all checks.
     *
     * @param counts the counts of the snapshot; empty if there are none
     * @param pods the pods and pod templates of an ElasticCluster. They are read only for a restore of the global state
     */
    public static Result of(
            RestoreSpec spec,
            SnapshotLocation place,
            RestoreFacts facts,
            Optional<Counts> counts,
            Supplier<List<PodTemplateSpec>> pods,
            MountCheck.Repositories repositories) {
        PreflightCheck check = new PreflightCheck(spec, place, facts, counts);
        if (spec.includeGlobalState() && place.clusterRef() != null) {
            GlobalStateReadiness.obstacle(place.clusterRef().name(), pods.get()).ifPresent(check.obstacles::add);
        }
        return facts.snapshot()
                .map(snapshot -> check.checkSnapshot(snapshot, repositories))
                .orElseGet(check::missing);
    }

    private Result missing() {
        add(
                RestoreReason.SnapshotMissing,
                "the repository does not contain snapshot " + place.snapshot() + ": choose another one");
        return result(RestoreTargets.NONE, Map.of(), List.of(), Optional.empty(), List.of());
    }

    private Result checkSnapshot(SnapshotInfo snapshot, MountCheck.Repositories repositories) {
        RestoreTargets chosen = new Expectations(spec, counts)
                .withCarriedCounts(RestoreTargets.of(spec, snapshot, counts, facts, obstacles), snapshot);
        Map<String, List<Integer>> missing = MissingShards.of(chosen, snapshot);
        checkState(snapshot, chosen, missing);
        checkContent(snapshot);
        snapshot.version()
                .flatMap(version -> SnapshotVersionRule.refusal(version, facts.server(), place.external() != null))
                .ifPresent(why -> obstacles.add(new Obstacle(RestoreReason.VersionIncompatible, why)));
        Map<String, IndexOrigin> origins = origins(chosen);
        List<String> notes = new ArrayList<>();
        new IndexVersions(facts.server(), facts.features().flatMap(ClusterFeatures::license))
                .check(origins, obstacles, notes);
        MountCheck.of(chosen.targets().keySet(), counts)
                .check(facts.features().flatMap(ClusterFeatures::license), repositories, obstacles, notes);
        NameConflicts conflicts = new NameConflicts(spec, snapshot, facts, counts, missing.keySet(), obstacles);
        List<IndexDetails> inTheWay = conflicts.check(chosen.targets(), chosen.streams());
        conflicts.checkPossibleMembers(chosen.possible());
        if (chosen.targets().size() > RestoreSpec.MOST_INDICES) {
            add(
                    RestoreReason.TooManyIndices,
                    chosen.targets().size() + " indices are selected, and one Restore can restore at most "
                            + RestoreSpec.MOST_INDICES,
                    ": create several Restores with fewer indices each (spec.indices)");
        }
        Optional<AliasPlan> aliases =
                spec.includeAliases() == null ? AliasInUseRule.of(chosen, facts, counts) : Optional.empty();
        RestoreSpec sent = aliases.map(AliasPlan::requested).orElse(true)
                ? spec
                : RestoreSpecBuilder.builder(spec).includeAliases(false).build();
        AliasConflicts aliasConflicts = new AliasConflicts(facts, chosen.targets(), origins);
        if (Boolean.TRUE.equals(spec.includeAliases())) {
            unwritableAliases.addAll(aliasConflicts.checkWriters(obstacles, notes));
        }
        if (sent.wantsAliases()) {
            aliasConflicts.checkNames(obstacles);
        }
        aliases.flatMap(aliasConflicts::note).ifPresent(notes::add);
        facts.features().ifPresent(features -> new AllocationCheck(features, spec.ignoreIndexSettings())
                .check(origins, obstacles));
        CapacityCheck weight = CapacityCheck.of(chosen, snapshot, facts, counts);
        boolean isInPlace = !inTheWay.isEmpty()
                && inTheWay.size() == chosen.targets().size()
                && spec.indices().containsAll(chosen.names());
        (isInPlace ? weight.inPlace() : weight).check(facts.capacity(), obstacles, notes);
        new Expectations(spec, counts).check(chosen, missing, obstacles);
        if (facts.features().isEmpty()) {
            notes.add("allocation filters, plugins, lifecycle policies and the license were not checked, because the"
                    + " cluster does not report them");
        }
        notes.addAll(new PreflightNotes(spec, snapshot, chosen, missing, facts, counts).all());
        SideEffects effects = new SideEffects(sent, facts, chosen, inTheWay);
        Coverage coverage = chosen.coverage().toBuilder()
                .warnings(Stream.concat(
                                effects.warnings(new StreamMembers(snapshot, counts), origins).stream(),
                                aliases.flatMap(plan -> aliasConflicts.unknownLoss(plan, chosen.streams())).stream())
                        .toList())
                .aliases(aliases.orElse(null))
                .keptSettings(effects.keptSettings())
                .policies(spec.keepsPolicies() ? Map.of() : ManagedBy.of(inTheWay))
                .build();
        notes.addAll(coverage.warnings());
        return result(chosen.with(coverage), missing, inTheWay, Optional.of(weight), notes);
    }

    /** What is known about the restored indices, by their names in the snapshot. */
    private Map<String, IndexOrigin> origins(RestoreTargets chosen) {
        Map<String, IndexOrigin> origins = new TreeMap<>();
        for (String index : chosen.targets().keySet()) {
            counts.map(c -> c.indices().get(index)).map(IndexCount::origin).ifPresent(o -> origins.put(index, o));
        }
        return origins;
    }

    /**
     * Adds an obstacle if the spec asks for a global state or a feature that the snapshot does not contain.
     * Elasticsearch would refuse that.
     */
    private void checkContent(SnapshotInfo snapshot) {
        if (spec.includeGlobalState() && !snapshot.globalState().orElse(true)) {
            add(
                    RestoreReason.NotInSnapshot,
                    "the snapshot does not contain the cluster settings, templates and policies",
                    ": set spec.includeGlobalState to false, or choose another snapshot");
        }
        List<String> absent = spec.featureStates().stream()
                .filter(feature ->
                        !feature.equals("none") && !snapshot.featureStates().contains(feature))
                .toList();
        if (!absent.isEmpty()) {
            add(
                    RestoreReason.NotInSnapshot,
                    "spec.featureStates: the snapshot does not contain the state of " + String.join(", ", absent)
                            + ". It contains "
                            + (snapshot.featureStates().isEmpty()
                                    ? "none"
                                    : String.join(", ", snapshot.featureStates())));
        }
    }

    /**
     * Adds an obstacle if the state of the snapshot does not allow the restore. Complete indices of a partial snapshot
     * can always be restored, and its others only if the spec allows it.
     */
    private void checkState(SnapshotInfo snapshot, RestoreTargets chosen, Map<String, List<Integer>> missing) {
        switch (snapshot.state()) {
            case SUCCESS -> {}
            case PARTIAL -> {
                boolean isListed = !snapshot.failures().isEmpty();
                if (!spec.partial() && (!isListed || !missing.isEmpty())) {
                    add(
                            RestoreReason.SnapshotNotGood,
                            "the snapshot lacks shards of "
                                    + (isListed ? MissingShards.describe(missing) : "some indices"),
                            ": set spec.partial to true to restore these indices without the missing shards,"
                                    + " or select other indices in spec.indices");
                } else if (!missing.isEmpty()
                        && !chosen.coverage().onlyState()
                        && chosen.targets().keySet().stream().allMatch(i -> isEmpty(i, missing))) {
                    add(
                            RestoreReason.NothingToRestore,
                            "the snapshot has no shard of " + MissingShards.describe(missing)
                                    + ": choose another snapshot");
                }
            }
            case IN_PROGRESS, FAILED, INCOMPATIBLE ->
                add(
                        RestoreReason.SnapshotNotGood,
                        "the state of the snapshot is " + snapshot.state() + ", so nothing can be restored from it:"
                                + " choose another one");
        }
    }

    /** Whether all shards of an index are missing in the snapshot, if the number of its shards is known. */
    private boolean isEmpty(String index, Map<String, List<Integer>> missing) {
        return counts.map(c -> c.indices().get(index))
                .map(IndexCount::shards)
                .filter(shards ->
                        missing.containsKey(index) && missing.get(index).size() == shards)
                .isPresent();
    }

    private void add(RestoreReason reason, String message) {
        obstacles.add(new Obstacle(reason, message));
    }

    private void add(RestoreReason reason, String problem, String specAdvice) {
        obstacles.add(new Obstacle(reason, problem).specAdvice(specAdvice));
    }

    private List<String> notClosed(Set<String> names) {
        Set<String> left = new TreeSet<>(names);
        facts.indices().stream().filter(index -> !index.open()).forEach(index -> left.remove(index.name()));
        return List.copyOf(left);
    }

    private Result result(
            RestoreTargets chosen,
            Map<String, List<Integer>> missing,
            List<IndexDetails> inTheWay,
            Optional<CapacityCheck> weight,
            List<String> notes) {
        RestoreRecord record = RestoreRecord.withoutIndices(place)
                .withIndices(chosen.names(), chosen.targets(), missing)
                .overwriting(inTheWay)
                .with(chosen.coverage().toBuilder()
                        .possible(notClosed(chosen.possible()))
                        .build());
        Preflight preflight = new Preflight(
                record.targets().size(),
                record.targetNames().stream().limit(FIRST).toList(),
                weight.flatMap(CapacityCheck::shards).orElse(null),
                weight.flatMap(CapacityCheck::bytes).orElse(null),
                facts.capacity().map(ClusterCapacity::bytesBelowLow).orElse(null),
                facts.snapshot().flatMap(SnapshotInfo::version).orElse(null),
                facts.server().version(),
                obstacles.stream().map(Obstacle::message).toList(),
                notes,
                unwritableAliases.stream().limit(FIRST).toList());
        return new Result(facts, preflight, obstacles, record);
    }
}
