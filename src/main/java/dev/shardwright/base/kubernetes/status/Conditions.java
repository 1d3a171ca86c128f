package dev.shardwright.base.kubernetes.status;

import dev.shardwright.api.AdvisedCondition;
import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.HasConditions;
import dev.shardwright.api.Reason;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.util.ShortText;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.client.CustomResource;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Creates and finds Kubernetes conditions. */
public final class Conditions {
    /**
     * The most characters in the message of a condition. The API allows 32768, but shorter messages are easier to read.
     */
    public static final int LONGEST = 1500;

    private Conditions() {}

    /** A condition whose message has no command. */
    public static Condition of(
            CustomResource<?, ? extends HasConditions> resource,
            Instant now,
            String type,
            String status,
            Reason reason,
            String message) {
        return of(resource, now, type, status, reason, Message.of(message));
    }

    /** A condition with the time of its last change of status. The status that gets it also gets the remedies of the message. */
    public static Condition of(
            CustomResource<?, ? extends HasConditions> resource,
            Instant now,
            String type,
            String status,
            Reason reason,
            Message message) {

        String since = find(resource, type)
                .filter(c -> c.getStatus().equals(status))
                .map(Condition::getLastTransitionTime)
                .orElse(Timestamps.text(now));
        Condition plain = new ConditionBuilder()
                .withType(type)
                .withStatus(status)
                .withReason(reason.name())
                .withMessage(message.text(LONGEST))
                .withObservedGeneration(resource.getMetadata().getGeneration())
                .withLastTransitionTime(since)
                .build();
        return new AdvisedCondition(plain, message.remedies());
    }

    /** A changed copy that keeps the remedies. A ConditionBuilder alone would lose them. */
    public static Condition changed(Condition condition, UnaryOperator<ConditionBuilder> change) {
        return new AdvisedCondition(
                change.apply(new ConditionBuilder(condition)).build(), AdvisedCondition.remediesOf(condition));
    }

    /** A message in the length that a status has room for. */
    public static String shortened(String message) {
        return message.length() <= LONGEST ? message : ShortText.of(message, LONGEST);
    }

    public static Optional<Condition> find(List<Condition> conditions, String type) {
        return conditions.stream().filter(c -> c.getType().equals(type)).findFirst();
    }

    public static Optional<Condition> find(CustomResource<?, ? extends HasConditions> resource, String type) {
        return find(in(resource), type);
    }

    public static boolean isTrue(CustomResource<?, ? extends HasConditions> resource, String type) {
        return find(resource, type).filter(c -> c.getStatus().equals("True")).isPresent();
    }

    /** Whether the stored status says that the cluster of this resource is hibernated. */
    public static boolean saysClusterHibernated(CustomResource<?, ? extends HasConditions> resource) {
        return find(resource, "Ready")
                .filter(ConnectionReason.ClusterHibernated::isOf)
                .isPresent();
    }

    /** The conditions of a resource; none if it has no status yet. */
    public static List<Condition> in(CustomResource<?, ? extends HasConditions> resource) {
        return resource.getStatus() == null ? List.of() : resource.getStatus().conditions();
    }
}
