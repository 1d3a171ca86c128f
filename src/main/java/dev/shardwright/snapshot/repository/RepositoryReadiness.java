package dev.shardwright.snapshot.repository;

import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.kubernetes.status.Conditions;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.Optional;

/** Whether a repository can be used. */
public final class RepositoryReadiness {
    private RepositoryReadiness() {}

    /** Why the repository cannot be used; empty if it can be used. */
    public static Optional<String> blocker(SnapshotRepository repository) {
        Optional<Condition> ready = Conditions.find(repository, "Ready");
        return ready.filter(c -> c.getStatus().equals("True")).isPresent()
                ? Optional.empty()
                : Optional.of("SnapshotRepository " + repository.getMetadata().getName() + " is not ready: "
                        + ready.map(c -> c.getReason() + ": " + c.getMessage())
                                .orElse("the operator has not checked it yet"));
    }
}
