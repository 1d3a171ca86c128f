package dev.shardwright.api;

import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.stream.Stream;

/**
 * A condition with the remedies that its message names. It is stored as a plain condition, and its remedies in the list of the
 * status. So they follow the condition into a later status, and leave the status with it.
 */
public final class AdvisedCondition extends Condition {
    private static final long serialVersionUID = 1L;

    private final transient List<Remedy> remedies;

    /** @param offered of these, it keeps those that the message names */
    public AdvisedCondition(Condition plain, List<Remedy> offered) {
        super(
                plain.getLastTransitionTime(),
                plain.getMessage(),
                plain.getObservedGeneration(),
                plain.getReason(),
                plain.getStatus(),
                plain.getType());
        setAdditionalProperties(plain.getAdditionalProperties());
        this.remedies = Remedy.namedIn(plain.getMessage(), offered);
    }

    public static List<Remedy> remediesOf(Condition condition) {
        return condition instanceof AdvisedCondition advised ? advised.remedies : List.of();
    }

    /** For the constructor of a status: gives each condition that was read from JSON its part of the stored remedies. */
    public static List<Condition> all(List<Condition> conditions, List<Remedy> stored) {
        return Copies.of(conditions).stream()
                .map(condition -> condition instanceof AdvisedCondition
                        ? condition
                        : new AdvisedCondition(condition, Copies.of(stored)))
                .toList();
    }

    /** For the constructor of a status: the remedies of its conditions, each once. */
    public static List<Remedy> remedies(List<Condition> conditions) {
        return remedies(conditions, List.of(), Stream.empty());
    }

    /**
     * The same, for a status that also has commands in other fields.
     *
     * @param offered of these, it adds those whose command is in one of the texts
     * @param texts the other fields. Each can be null
     */
    public static List<Remedy> remedies(List<Condition> conditions, List<Remedy> offered, Stream<String> texts) {
        return Stream.concat(
                        conditions.stream().flatMap(condition -> remediesOf(condition).stream()),
                        Remedy.shownIn(texts, Copies.of(offered)).stream())
                .distinct()
                .toList();
    }
}
