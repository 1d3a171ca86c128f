package dev.shardwright.fakes;

import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotRepositoryStatus;
import dev.shardwright.snapshot.repository.RepositoryStatuses;
import java.util.List;

/** Repositories that nothing else changes. */
public record FakeRepositoryStatuses(List<SnapshotRepository> repositories) implements RepositoryStatuses {
    @Override
    public List<SnapshotRepository> list(String namespace) {
        return repositories;
    }

    @Override
    public void write(SnapshotRepository repository, SnapshotRepositoryStatus status) {
        repository.setStatus(status);
    }
}
