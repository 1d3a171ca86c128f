package dev.shardwright.cluster.security;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ConditionType;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.FindingStatus;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.cluster.plan.problems.Problem;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads a warning of {@link Credentials} from the status, where it stays after a restart until there is a new answer. */
public final class StoredWarning {
    private StoredWarning() {}

    /** A status without findings has a warning by itself only if the condition has its reason. */
    public static Optional<Problem> of(ElasticCluster cluster, ConditionReason reason) {
        return Stream.ofNullable(cluster.getStatus())
                .flatMap(status -> status.findings().stream())
                .filter(found -> reason.name().equals(found.subject()))
                .findFirst()
                .map(FindingStatus::message)
                .or(() -> Conditions.find(cluster, ConditionType.CredentialsValid.name())
                        .filter(reason::isOf)
                        .map(Condition::getMessage))
                .map(message -> new Problem(
                        reason, Message.stored(message, cluster.getStatus().remedies())));
    }
}
