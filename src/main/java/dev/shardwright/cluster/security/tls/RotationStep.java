package dev.shardwright.cluster.security.tls;

import dev.shardwright.cluster.security.tls.Authorities.Phase;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The steps in which certificate authorities are replaced. After every step, also if the operator stops between two
 * writes, two nodes that connect to each other trust each other's certificate. If information is missing, the step
 * waits.
 */
public enum RotationStep {
    /** No node accepts the current certificates, and none can be asked: the new authority signs at once. */
    ReplaceExpired(Set.of(Phase.values()), RotationContext::isOverdue),
    /** The trigger or a choice of the user has changed, or an authority expires soon: a next pair is trusted as well. */
    Begin(Phase.Stable, RotationContext::isWanted),
    /** There is nothing to do. */
    Rest(Phase.Stable, s -> true),
    /** The next authority must not sign any more. It has signed nothing yet, so it is just removed. */
    DropNext(Phase.Spreading, RotationContext::isNextWithdrawn),
    /** Every running node trusts the next authority, which signs from now on. */
    SwitchLeaves(Phase.Spreading, RotationContext::isOnEveryNode),
    /** Waits until every node is known to trust the next authority. */
    AwaitTrust(Phase.Spreading, s -> true),
    /** Every running node uses its new certificate: the previous authority is not trusted any more. */
    DropPrevious(Phase.Switched, RotationContext::isOnEveryNode),
    /** Waits until every node is known to use its new certificate. */
    AwaitLeaves(Phase.Switched, s -> true);

    private final Set<Phase> phases;
    private final Predicate<RotationContext> when;

    RotationStep(Phase phase, Predicate<RotationContext> when) {
        this(Set.of(phase), when);
    }

    RotationStep(Set<Phase> phases, Predicate<RotationContext> when) {
        this.phases = phases;
        this.when = when;
    }

    /** The next step: the first step of the phase whose condition is true. */
    public static RotationStep of(RotationContext context) {
        return Stream.of(values())
                .filter(s -> s.phases.contains(context.authorities().phase()) && s.when.test(context))
                .findFirst()
                .orElseThrow();
    }

    /** The authorities after this step. */
    public Authorities take(RotationContext context, String cluster) {
        Authorities before = context.authorities();
        return switch (this) {
            case ReplaceExpired -> Authorities.first(inPlaceOfExpired(context, cluster), before.trigger());
            case Begin ->
                before.spreading(
                        context.replacesAll()
                                ? successor(context, cluster)
                                : before.current().inLayout(cluster, context.wanted(), context.checks(), context.now()),
                        context.changesLayout() ? Optional.empty() : context.trigger(),
                        context.now());
            case SwitchLeaves -> before.switched(context.now());
            case DropNext, DropPrevious -> before.settled();
            case Rest, AwaitTrust, AwaitLeaves -> before;
        };
    }

    /** What the expired authority has not signed is still in use, and stays. */
    private static AuthorityPair inPlaceOfExpired(RotationContext context, String cluster) {
        AuthorityPair expired = context.authorities().current();
        AuthorityPair created = successor(context, cluster).withClient(expired.client());
        return expired.transport().withoutKey().map(created::withTransport).orElse(created);
    }

    private static AuthorityPair successor(RotationContext context, String cluster) {
        return AuthorityPair.create(cluster, context.wanted(), context.checks(), context.now());
    }
}
