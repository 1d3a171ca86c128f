package dev.shardwright.cluster.plan.context;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The steps that were allowed earlier in the same reconcile. The rules treat them as already done. */
public final class PlannedChanges {
    private final Map<String, Integer> sizes;
    private final Set<String> restarting = new HashSet<>();
    private final Set<String> draining = new HashSet<>();
    private final Set<String> excludedFromVoting = new HashSet<>();
    private final Set<String> leaving = new HashSet<>();
    private final Set<String> removed = new HashSet<>();

    /** Starts without any step. {@code sizes} is the number of nodes that each pool may have now. */
    public PlannedChanges(Map<String, Integer> sizes) {
        this.sizes = sizes;
    }

    public int size(String pool) {
        return sizes.getOrDefault(pool, 0);
    }

    public void restarts(NodeView node) {
        restarting.add(node.name());
    }

    /** Records that the drain of the node starts. */
    public void drains(NodeView node) {
        draining.add(node.name());
    }

    /** Records that the node is removed as soon as its shutdown is complete. */
    public void leaves(NodeView node) {
        leaving.add(node.name());
    }

    public void addRemoval(NodeView node) {
        removed.add(node.name());
    }

    public void losesVote(NodeView node) {
        excludedFromVoting.add(node.name());
    }

    public boolean isLosingVote(NodeView node) {
        return excludedFromVoting.contains(node.name());
    }

    public boolean isRestarting(NodeView node) {
        return restarting.contains(node.name());
    }

    public boolean isDraining(NodeView node) {
        return draining.contains(node.name());
    }

    public boolean isGone(NodeView node) {
        return removed.contains(node.name());
    }

    /** Whether a node stays available after all steps that were allowed so far. */
    public boolean stays(NodeView node) {
        return !isRestarting(node) && !leaving.contains(node.name());
    }
}
