package dev.shardwright.snapshot.repository;

import dev.shardwright.api.snapshot.Doubt;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.connection.TargetCluster;
import dev.shardwright.kubernetes.Timestamps;
import dev.shardwright.snapshot.steps.Marks;
import dev.shardwright.snapshot.verification.PackedJson;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Predicate;

/** A copy of each doubt in the cluster, so that a SnapshotRepository that is created again does not forget it. */
public record DoubtMarks(TargetCluster cluster) {
    private static final String PREFIX = "doubt-";

    void write(Doubt doubt) {
        new Marks(cluster).write(PREFIX + doubt.location(), PackedJson.pack(doubt));
    }

    /** The doubt about a repository with snapshots, also if it has not been checked since a restore brought the copy back. */
    public Optional<Doubt> about(SnapshotRepository repository) {
        return Doubt.in(repository)
                .or(() -> find(doubt -> Evidence.storage(repository).isSubjectOf(doubt, false)));
    }

    /** The newest doubt about a storage. */
    Optional<Doubt> find(Predicate<Doubt> isAboutStorage) {
        return new Marks(cluster)
                .all().entrySet().stream()
                        .filter(mark -> mark.getKey().startsWith(PREFIX))
                        .flatMap(mark -> PackedJson.unpack(mark.getValue(), Doubt.class).stream())
                        .filter(isAboutStorage)
                        .max(Comparator.comparing(
                                doubt -> Timestamps.parse(doubt.foundAt()).orElse(Instant.MAX)));
    }
}
