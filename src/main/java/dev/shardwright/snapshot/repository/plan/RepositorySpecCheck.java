package dev.shardwright.snapshot.repository.plan;

import dev.shardwright.api.snapshot.RepositoryReason;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.connection.directory.IdentitySupport;
import dev.shardwright.base.kubernetes.status.ResourceFinding;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the mistakes in the spec of a SnapshotRepository that need no request. */
public final class RepositorySpecCheck {
    private RepositorySpecCheck() {}

    /**
     * All problems in the spec of a repository.
     *
     * @param all the repositories of its cluster; there can be others among them
     * @param support that of its cluster; empty if the cluster is not known
     */
    public static List<ResourceFinding> problems(
            SnapshotRepository repository, List<SnapshotRepository> all, Optional<IdentitySupport> support) {
        List<SnapshotRepository> supported = all.stream()
                .filter(other -> support.flatMap(nodes -> nodes.refusal(other)).isEmpty())
                .toList();
        List<ResourceFinding> problems = new ArrayList<>();
        add(problems, RepositoryReason.InvalidSpec, Registration.problem(repository));
        add(problems, RepositoryReason.NameTaken, RepositoryConflicts.nameConflict(repository, all));
        add(problems, RepositoryReason.InvalidSpec, support.flatMap(nodes -> nodes.refusal(repository)));
        add(problems, RepositoryReason.RoleConflict, RoleConflict.of(repository, supported));
        return problems;
    }

    private static void add(List<ResourceFinding> problems, RepositoryReason reason, Optional<String> message) {
        message.ifPresent(text -> problems.add(ResourceFinding.stalled(reason, text)));
    }
}
