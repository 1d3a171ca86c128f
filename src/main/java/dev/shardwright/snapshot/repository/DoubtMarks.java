package dev.shardwright.snapshot.repository;

import dev.shardwright.api.snapshot.Doubt;
import dev.shardwright.api.snapshot.DoubtBuilder;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.integrity.DoubtRule;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.snapshot.steps.Mark;
import dev.shardwright.snapshot.steps.Marks;
import dev.shardwright.snapshot.verification.BoundedJson;
import dev.shardwright.snapshot.verification.PackedJson;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** A copy of each doubt in the cluster, so that a SnapshotRepository that is created again does not forget it. */
public record DoubtMarks(TargetCluster cluster) {
    public static final String PREFIX = "doubt-";

    private static final int LONGEST_INDEX_NAME = 255;

    /**
     * What the copies say about a storage.
     *
     * @param unreadable describes one that cannot be read. It can be about any storage, because a copy of a bucket has another location
     */
    record Found(Optional<Doubt> newest, Optional<String> unreadable) {
        static final Found NONE = new Found(Optional.empty(), Optional.empty());

        Optional<Doubt> withUnreadable(Optional<Doubt> known) {
            if (unreadable.isEmpty()) {
                return known;
            }
            DoubtBuilder doubt = known.map(Doubt::toBuilder).orElseGet(DoubtBuilder::builder);
            return Optional.of(doubt.unreadableMark(unreadable.get()).build());
        }
    }

    public void write(Doubt doubt) {
        Optional<Doubt> evidence = doubt.evidence();
        if (evidence.isPresent()) {
            new Marks(cluster).write(PREFIX + doubt.location(), PackedJson.pack(evidence.get()));
        }
    }

    /** The doubt about a repository with snapshots, also if it has not been checked since a restore brought the copy back. */
    public Optional<Doubt> about(SnapshotRepository repository) {
        Found copies = find(doubt -> Evidence.storage(repository).isSubjectOf(doubt, false));
        return copies.withUnreadable(
                Doubt.in(repository).flatMap(Doubt::evidence).or(copies::newest));
    }

    Found find(Predicate<Doubt> isAboutStorage) {
        List<Mark<Doubt>> marks = Mark.each(new Marks(cluster).all(), PREFIX, Doubt.class, BoundedJson.Limit.SMALL)
                .map(mark -> mark.require(DoubtMarks::isValid))
                .toList();
        Optional<Doubt> newest = marks.stream()
                .flatMap(mark -> mark.content().known().stream())
                .filter(isAboutStorage)
                .max(Comparator.comparing(
                        doubt -> Timestamps.parse(doubt.foundAt()).orElse(Instant.MAX)));
        return new Found(
                newest.map(DoubtMarks::withShortLines),
                marks.stream().filter(Mark::isUnreadable).findFirst().map(DoubtMarks::describe));
    }

    private static boolean isValid(Doubt doubt) {
        return (doubt.location() != null || doubt.uuid() != null)
                && doubt.unreadableMark() == null
                && doubt.indices().size() <= DoubtRule.MOST_INDICES
                && doubt.indices().stream().allMatch(index -> index.length() <= LONGEST_INDEX_NAME);
    }

    private static Doubt withShortLines(Doubt doubt) {
        return doubt.toBuilder()
                .foundAt(Mark.line(doubt.foundAt()))
                .foundBy(Mark.line(doubt.foundBy()))
                .snapshot(Mark.line(doubt.snapshot()))
                .cause(Mark.line(doubt.cause()))
                .takenAt(Mark.line(doubt.takenAt()))
                .selection(Mark.line(doubt.selection()))
                .readSnapshot(Mark.line(doubt.readSnapshot()))
                .readSnapshotAt(Mark.line(doubt.readSnapshotAt()))
                .location(Mark.line(doubt.location()))
                .uuid(Mark.line(doubt.uuid()))
                .build();
    }

    private static String describe(Mark<Doubt> mark) {
        return mark.problem()
                + ", and may record that they are damaged. To fix: test the newest snapshot with a drill, then "
                + Mark.deletion(mark.name()) + " (docs/repositories.md#damaged-backups)";
    }
}
