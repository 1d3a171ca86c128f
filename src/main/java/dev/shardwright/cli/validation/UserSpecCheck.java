package dev.shardwright.cli.validation;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.user.ElasticUser;
import dev.shardwright.base.kubernetes.status.ResourceFinding;
import dev.shardwright.user.plan.AdmissionRule;
import java.util.Optional;

/** Finds the mistakes in the spec of an ElasticUser that need no request. */
public final class UserSpecCheck {
    private UserSpecCheck() {}

    /** @param cluster empty if it is not known: its grants are then not checked */
    public static Optional<ResourceFinding> problem(ElasticUser user, Optional<ElasticCluster> cluster) {
        return cluster.isPresent() ? AdmissionRule.refusal(cluster.get(), user) : AdmissionRule.invalid(user);
    }
}
