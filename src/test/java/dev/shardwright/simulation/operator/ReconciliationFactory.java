package dev.shardwright.simulation.operator;

import dev.shardwright.cluster.ReconcileSteps;
import dev.shardwright.cluster.Reconciliation;
import dev.shardwright.cluster.plan.Planner;
import dev.shardwright.cluster.plan.rules.NodeRule;
import java.util.Optional;
import java.util.Set;

/** Creates the reconcile that the operator runs: the real one, or one with rules turned off to test the guarantees. */
public interface ReconciliationFactory {
    /** The real reconcile. */
    ReconciliationFactory REAL = without(Set.of());

    /** A reconcile with these rules turned off. */
    static ReconciliationFactory without(Set<NodeRule> rules) {
        return steps -> new Reconciliation(
                steps,
                (cluster, seen, snapshots, known, now) ->
                        Planner.plan(cluster, seen, Optional.of(snapshots), known, now, rules));
    }

    Reconciliation make(ReconcileSteps steps);
}
