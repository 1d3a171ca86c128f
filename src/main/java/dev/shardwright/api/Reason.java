package dev.shardwright.api;

import io.fabric8.kubernetes.api.model.Condition;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The reason of a condition or an event: a stable word for programs. New reasons are constants of the enum of their
 * kind, such as {@link ConditionReason}, where they have a help text. To keep the reason of an existing
 * condition, use {@code condition::getReason}.
 */
@FunctionalInterface
public interface Reason {
    String name();

    static Set<String> names(Reason... reasons) {
        return Stream.of(reasons).map(Reason::name).collect(Collectors.toUnmodifiableSet());
    }

    default boolean isOf(Condition condition) {
        return name().equals(condition.getReason());
    }
}
