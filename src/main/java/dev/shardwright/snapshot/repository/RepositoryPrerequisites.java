package dev.shardwright.snapshot.repository;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.snapshot.RepositoryReason;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.connection.LinkState;
import dev.shardwright.base.elasticsearch.repository.RepositorySecrets;
import dev.shardwright.base.elasticsearch.snapshot.RepositoryInfo;
import dev.shardwright.base.kubernetes.status.ResourceFinding;
import dev.shardwright.base.workflow.FailedException;
import dev.shardwright.cluster.recovery.plan.RepositoryAccess;
import dev.shardwright.snapshot.repository.plan.Registration;
import dev.shardwright.snapshot.repository.plan.RepositoryConflicts;
import dev.shardwright.snapshot.repository.plan.RepositorySpecCheck;
import dev.shardwright.snapshot.repository.plan.WriteLocation;
import java.util.List;
import java.util.Optional;

/** What must be true before the operator sends requests about a repository to its cluster. */
record RepositoryPrerequisites(
        SnapshotRepository repository, RepositoryReferences references, RepositoryAccess access) {
    /** Throws a FailedException with the first problem. */
    void check() {
        List<ResourceFinding> problems = RepositorySpecCheck.problems(
                repository, references.ofSameCluster(repository), references.identitySupport(repository));
        if (!problems.isEmpty()) {
            throw new FailedException(
                    problems.getFirst().reason(), problems.getFirst().explanation());
        }
        require(
                RepositoryReason.SecretMissing,
                RepositorySecrets.problem(
                        repository,
                        name -> references.credentials(repository),
                        name -> references.authority(repository)));
        // A cluster that is only unreachable says nothing about the repository. The first request waits for it, and
        // Ready is Unknown, not False.
        if (references.cluster(repository) instanceof LinkState.Unusable(var reason, var message)
                && reason != ConnectionReason.Unreachable) {
            throw new FailedException(reason, message);
        }
        if (!Registration.of(repository).isOfOthers()) {
            WriteLocation.of(repository, references::credentials).ifPresent(this::requireNoOtherWriter);
        }
    }

    /** Checks a repository that Terraform, for example, has registered. Only the cluster knows where it writes. */
    void checkExisting(RepositoryInfo found) {
        WriteLocation.registered(repository, found).ifPresent(this::requireNoOtherWriter);
    }

    /** Two clusters that write to s3://backups/search damage each other's snapshots. Several may read there. */
    private void requireNoOtherWriter(WriteLocation writer) {
        if (access == RepositoryAccess.WRITER) {
            require(
                    RepositoryReason.SecondWriter,
                    RepositoryConflicts.other(repository, writer, references.near(writer), references::credentials));
        }
    }

    private static void require(RepositoryReason reason, Optional<String> problem) {
        if (problem.isPresent()) {
            throw new FailedException(reason, problem.get());
        }
    }
}
