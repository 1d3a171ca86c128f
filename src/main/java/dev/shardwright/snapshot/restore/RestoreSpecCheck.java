package dev.shardwright.snapshot.restore;

import dev.shardwright.api.snapshot.Rename;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.api.snapshot.SnapshotRepository;
import java.util.Map;
import java.util.Optional;

/** Finds the mistakes in the spec of a Restore that need no request. */
public final class RestoreSpecCheck {
    private RestoreSpecCheck() {}

    /** The first problem of the options that a Restore and a Migration have. Both can be null. */
    public static Optional<String> ofOptions(Rename rename, Map<String, Object> indexSettings) {
        Optional<String> ofRename = rename == null ? Optional.empty() : IndexRenaming.problem(rename);
        return ofRename.isPresent() || indexSettings == null ? ofRename : TemporarySettings.problem(indexSettings);
    }

    /** Why the restore cannot use this repository. */
    public static Optional<String> ofRepository(RestoreSpec spec, SnapshotRepository repository) {
        if (spec.clusterRef() == null
                || spec.clusterRef().equals(repository.getSpec().clusterRef())) {
            return Optional.empty();
        }
        return Optional.of("SnapshotRepository " + repository.getMetadata().getName() + " belongs to cluster "
                + repository.getSpec().clusterName() + " and not to "
                + spec.clusterRef().name()
                + " (spec.clusterRef): set spec.repositoryRef to a repository of that cluster");
    }
}
