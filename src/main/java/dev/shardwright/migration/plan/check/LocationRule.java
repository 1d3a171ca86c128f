package dev.shardwright.migration.plan.check;

import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.Ownership;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.migration.plan.ChildResources;
import dev.shardwright.snapshot.repository.plan.RepositoryConflicts;
import java.util.List;
import java.util.Optional;

/** Finds another writer to the storage of a Migration. Usually it is the repository of an earlier attempt. */
public final class LocationRule {
    private LocationRule() {}

    /** @param all the SnapshotRepositories of the namespace */
    public static Optional<Message> conflict(Migration migration, List<SnapshotRepository> all) {
        SnapshotRepository planned = new ChildResources(migration).source();
        List<SnapshotRepository> others = all.stream()
                .filter(repository -> !Ownership.by(migration, repository))
                .toList();
        return RepositoryConflicts.inTheWayOf(planned, others).map(other -> message(migration, other));
    }

    private static Message message(Migration migration, SnapshotRepository other) {
        String field = migration.getSpec().repository().s3() != null ? "s3.basePath" : "fs.location";
        Message message = Message.of(
                Names.withKind(other) + " already writes to the storage in spec.repository",
                "Set another spec.repository." + field);
        return other.getMetadata().getOwnerReferences().stream()
                .filter(owner -> owner.getKind().equals(migration.getKind()))
                .findFirst()
                .map(owner -> message.withRemedy(Remedies.kubectl(
                        migration,
                        "Or, if Migration " + owner.getName()
                                + " has ended, delete it; its Service and its snapshots stay",
                        "delete",
                        "esmig",
                        owner.getName())))
                .orElse(message);
    }
}
