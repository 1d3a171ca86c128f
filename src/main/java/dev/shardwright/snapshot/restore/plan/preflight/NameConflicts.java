package dev.shardwright.snapshot.restore.plan.preflight;

import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.api.snapshot.RestoreSpec.Conflict;
import dev.shardwright.base.elasticsearch.index.IndexApi.AliasInfo;
import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.snapshot.verification.Counts;
import dev.shardwright.snapshot.verification.IndexCount;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds names that already exist in the cluster: indices, which can be overwritten if the spec allows it, aliases and
 * data streams.
 */
public final class NameConflicts {
    private static final String RENAME = ". Restore under other names (spec.rename)";
    private static final String OR_RENAME = ", or restore under other names (spec.rename)";
    private static final int LISTED = 5;

    private final Conflict policy;
    private final MemberOverwriteRule members;
    private final RestoreFacts facts;
    private final Optional<Counts> counts;
    private final Set<String> incomplete;
    private final List<Obstacle> obstacles;
    private final Map<String, IndexDetails> there = new HashMap<>();

    /**
     * Checks these facts.
     *
     * @param incomplete the indices of which shards are missing in the snapshot
     * @param obstacles the list to which conflicts are added
     */
    NameConflicts(
            RestoreSpec spec,
            SnapshotInfo snapshot,
            RestoreFacts facts,
            Optional<Counts> counts,
            Set<String> incomplete,
            List<Obstacle> obstacles) {
        this.policy = spec.conflict();
        this.members = new MemberOverwriteRule(spec, snapshot);
        this.facts = facts;
        this.counts = counts;
        this.incomplete = incomplete;
        this.obstacles = obstacles;
        facts.indices().forEach(index -> there.put(index.name(), index));
    }

    /**
     * Checks each new name.
     *
     * @param targets the new names of indices, by their names in the snapshot
     * @param streams the new names of data streams
     * @return the indices that are overwritten
     */
    List<IndexDetails> check(Map<String, String> targets, List<String> streams) {
        List<String> inTheWay = new ArrayList<>();
        List<IndexDetails> overwritten = new ArrayList<>();
        targets.forEach((source, target) -> find(target).ifPresent(index -> {
            if (facts.streamOf(target).filter(streams::contains).isPresent()) {
                return; // The conflict of its data stream names it.
            }
            if (policy != Conflict.Overwrite) {
                inTheWay.add(target);
            } else if (fits(source, index)) {
                overwritten.add(index);
            }
        }));
        if (!inTheWay.isEmpty()) {
            obstacles.add(conflict("these indices already exist: " + ShortList.of(inTheWay))
                    .specAdvice(RENAME + ", or set spec.conflict: Overwrite to lose the writes since this snapshot")
                    .and("Delete them only if you do not need the writes since their last snapshot"));
        }
        checkOthers(targets, streams);
        return List.copyOf(overwritten);
    }

    /**
     * Refuses the restore if a closed index has one of these names, unless the spec allows overwriting. Elasticsearch
     * would overwrite a closed index with a member of a data stream. It refuses that for an open one.
     *
     * @param names the new names of indices that may belong to the restored data streams
     */
    void checkPossibleMembers(Set<String> names) {
        List<String> closed = names.stream()
                .filter(name -> find(name).filter(index -> !index.open()).isPresent())
                .sorted()
                .toList();
        if (policy != Conflict.Overwrite && !closed.isEmpty()) {
            obstacles.add(conflict("these closed indices would be overwritten if they belong to a data stream in the"
                            + " snapshot, which is not known: " + ShortList.of(closed) + ". Open them")
                    .specAdvice(OR_RENAME));
        }
    }

    private void checkOthers(Map<String, String> targets, List<String> streams) {
        facts.unreadable().stream()
                .filter(index -> targets.containsValue(index.name()) || streams.contains(index.name()))
                .forEach(index ->
                        obstacles.add(inTheWay("index " + index.name() + " already exists, and " + index.why())));
        List<String> aliases = facts.aliases().stream()
                .map(AliasInfo::alias)
                .filter(a -> targets.containsValue(a) || streams.contains(a))
                .distinct()
                .toList();
        if (!aliases.isEmpty()) {
            obstacles.add(conflict("these aliases already exist: " + ShortList.of(aliases) + ". Remove them")
                    .specAdvice(OR_RENAME));
        }
        List<DataStreamInfo> taken = facts.streams().stream()
                .filter(s -> streams.contains(s.name()) || targets.containsValue(s.name()))
                .toList();
        if (!taken.isEmpty()) {
            obstacles.add(existing(taken, targets));
        }
    }

    /**
     * The obstacle for data streams that already exist. They are never overwritten: Elasticsearch would replace the
     * list of members, so that searches miss the newer ones.
     */
    private Obstacle existing(List<DataStreamInfo> streams, Map<String, String> targets) {
        Map<Boolean, List<String>> stored = streams.stream()
                .flatMap(stream -> stream.all().stream())
                .collect(Collectors.partitioningBy(name -> targets.containsValue(name)
                        && find(name).filter(members::isNewer).isEmpty()));
        List<String> restorable =
                stored.get(true).stream().filter(targets::containsKey).toList();
        String problem = "these data streams already exist and cannot be overwritten: "
                + ShortList.of(streams.stream().map(DataStreamInfo::name).toList())
                + ". The snapshot lacks "
                + (stored.get(false).isEmpty() ? "" : ShortList.of(stored.get(false), LISTED) + ", and ")
                + "all later writes";
        String inPlace = restorable.isEmpty()
                ? ""
                : ". Or, to replace only damaged backing indices, name those in spec.indices, with spec.conflict:"
                        + " Overwrite: " + ShortList.of(restorable, LISTED);
        return new Obstacle(
                RestoreReason.IndexConflict,
                Message.of(problem),
                RENAME + inPlace,
                "Stop their writers, and copy the documents that you need. Then delete the data streams");
    }

    /** An index or a data stream has the name, and cannot be overwritten. */
    public static Obstacle inTheWay(String problem) {
        return conflict(problem)
                .specAdvice(". Create a Restore with other names (spec.rename)")
                .and("Delete it only if you do not need its documents: they may be in no snapshot");
    }

    /**
     * Whether this index can be overwritten; otherwise adds the obstacles. The one in the snapshot must be complete,
     * and Elasticsearch requires the same number of shards.
     */
    private boolean fits(String source, IndexDetails index) {
        Optional<Integer> shards = counts.map(c -> c.indices().get(source)).map(IndexCount::shards);
        boolean same = shards.filter(s -> s != index.shards()).isEmpty();
        if (!same) {
            obstacles.add(inTheWay("index " + index.name() + " cannot be overwritten, because it has " + index.shards()
                    + " shards, and " + shards.get() + " in the snapshot"));
        }
        Optional<String> ofStream = facts.streamOf(index.name()).flatMap(s -> members.refusal(source, index, s));
        ofStream.map(NameConflicts::conflict).ifPresent(obstacles::add);
        boolean whole = !incomplete.contains(source);
        if (!whole) {
            obstacles.add(conflict("index " + index.name() + " cannot be overwritten, because the snapshot lacks shards"
                    + " of it: choose another snapshot" + OR_RENAME));
        }
        return same && ofStream.isEmpty() && whole;
    }

    private Optional<IndexDetails> find(String name) {
        return Optional.ofNullable(there.get(name));
    }

    private static Obstacle conflict(String message) {
        return new Obstacle(RestoreReason.IndexConflict, message);
    }
}
