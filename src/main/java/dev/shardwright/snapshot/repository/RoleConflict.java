package dev.shardwright.snapshot.repository;

import dev.shardwright.api.snapshot.S3Credentials;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.cluster.ClusterResources;
import dev.shardwright.cluster.WebIdentity;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Finds repositories that need another IAM role than the pods of their cluster have. A pod can have only one role, so
 * access would be denied.
 */
final class RoleConflict {
    private RoleConflict() {}

    /**
     * The message about the role that the pods have, and for which repository; empty if they have the required role.
     */
    static Optional<String> of(SnapshotRepository mine, Collection<SnapshotRepository> all) {
        return WebIdentity.of(mine).map(S3Credentials::roleArn).flatMap(role -> identitySource(mine, all)
                .flatMap(first -> message(mine, role, first)));
    }

    private static Optional<SnapshotRepository> identitySource(
            SnapshotRepository mine, Collection<SnapshotRepository> all) {
        List<SnapshotRepository> here = all.stream()
                .filter(r -> RepositoryConflicts.isSameCluster(r, mine))
                .toList();
        return WebIdentity.identitySource(ClusterResources.ranked(here));
    }

    private static Optional<String> message(SnapshotRepository mine, String role, SnapshotRepository first) {
        Optional<String> taken = WebIdentity.of(first).map(S3Credentials::roleArn);
        if (taken.filter(role::equals).isPresent()) {
            return Optional.empty();
        }
        String theirs = taken.map(arn -> "the role " + arn).orElse("the role of their service account");
        String same = taken.map(arn -> "set s3.credentials.roleArn to it").orElse("remove s3.credentials.roleArn");
        return Optional.of("s3.credentials.roleArn is " + role + ", but the pods of " + RepositoryReport.cluster(mine)
                + " have " + theirs + " because of the older SnapshotRepository "
                + first.getMetadata().getName() + ": all repositories of a cluster use the same role. To fix: allow"
                + " that role to use this bucket too and " + same + "; or use access keys"
                + " (s3.credentials.type: Static); or use another ElasticCluster");
    }
}
