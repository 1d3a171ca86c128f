package dev.shardwright.simulation.operator;

import dev.shardwright.cluster.Reconciliation;
import dev.shardwright.cluster.actions.PlanExecutor;
import dev.shardwright.cluster.observation.Observer;
import dev.shardwright.cluster.plan.NodeRule;
import dev.shardwright.cluster.plan.Planner;
import java.util.Set;

/** Makes the pass that the operator runs: the real one, or one with rules turned off, to see that this is noticed. */
public interface ReconciliationFactory {
    /** The pass as it is. */
    ReconciliationFactory REAL = without(Set.of());

    /** A pass for which rules are out of force. */
    static ReconciliationFactory without(Set<NodeRule> rules) {
        return (observer, keeper, actor) -> new Reconciliation(
                observer, keeper, actor, (cluster, seen, known, now) -> Planner.plan(cluster, seen, known, now, rules));
    }

    /** A pass by these. */
    Reconciliation make(Observer observer, Reconciliation.CredentialsSource keeper, PlanExecutor actor);
}
