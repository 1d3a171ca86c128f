package dev.shardwright.cluster.security;

import dev.shardwright.cluster.security.Authorities.Phase;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The steps in which certificate authorities are replaced. After every step, also if the operator stops between two
 * writes, two nodes that connect to each other trust each other's certificate. If information is missing, the step
 * waits.
 */
enum RotationStep {
    /** The trigger has changed, or an authority expires soon: a next pair is created and trusted as well. */
    Begin(Phase.Stable, RotationContext::isWanted),
    /** There is nothing to do. */
    Rest(Phase.Stable, s -> true),
    /** Every running node trusts the next authority, which signs from now on. */
    SwitchLeaves(Phase.Spreading, RotationContext::isOnEveryNode),
    /** Waits until every node is known to trust the next authority. */
    AwaitTrust(Phase.Spreading, s -> true),
    /** Every running node uses its new certificate: the previous authority is not trusted any more. */
    DropPrevious(Phase.Switched, RotationContext::isOnEveryNode),
    /** Waits until every node is known to use its new certificate. */
    AwaitLeaves(Phase.Switched, s -> true);

    private final Phase phase;
    private final Predicate<RotationContext> when;

    RotationStep(Phase phase, Predicate<RotationContext> when) {
        this.phase = phase;
        this.when = when;
    }

    /** The next step: the first step of the phase whose condition is true. */
    static RotationStep of(RotationContext context) {
        return Stream.of(values())
                .filter(s -> s.phase == context.authorities().phase() && s.when.test(context))
                .findFirst()
                .orElseThrow();
    }

    /** The authorities after this step. Only {@link #Begin} creates new ones. */
    Authorities take(RotationContext context, String cluster) {
        Authorities before = context.authorities();
        return switch (this) {
            case Begin ->
                before.spreading(
                        AuthorityPair.create(cluster, context.checks(), context.now()),
                        context.trigger(),
                        context.now());
            case SwitchLeaves -> before.switched(context.now());
            case DropPrevious -> before.settled();
            case Rest, AwaitTrust, AwaitLeaves -> before;
        };
    }
}
