package dev.shardwright.cluster.plan.rules;

import dev.shardwright.base.elasticsearch.cluster.NodeSetup;
import dev.shardwright.base.elasticsearch.cluster.Shutdowns;
import dev.shardwright.base.elasticsearch.settings.HeldSettings;
import dev.shardwright.base.elasticsearch.settings.Holder;
import dev.shardwright.base.elasticsearch.settings.PartialResults;
import dev.shardwright.cluster.plan.context.NodeView;
import dev.shardwright.cluster.plan.context.PlanContext;
import dev.shardwright.cluster.plan.context.PlannedChanges;
import dev.shardwright.cluster.resources.pod.UserSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A node with shards stops only when a search that misses them fails. A value that a user has set wins. */
public final class PartialResultsRule {
    /** With this many master nodes, a majority is left while one is away. */
    private static final int MASTERS_FOR_A_RESTART = 3;

    private PartialResultsRule() {}

    static Optional<String> partialResultsAllowed(NodeView node, PlanContext s, PlannedChanges chosen) {
        if (!takesShardsAway(node, s) || !acceptsSettings(s) || areOff(s)) {
            return Optional.empty();
        }
        return Optional.of(pending(s));
    }

    static String pending(PlanContext s) {
        return PendingStep.describe(
                s, "partial search results are not turned off", "partial search results are being turned off");
    }

    /** Whether shards are missing while this node restarts. After the restart of the only master, all start again. */
    public static boolean takesShardsAway(NodeView node, PlanContext s) {
        return node.member().isPresent() && (node.holdsShards() || (node.isMasterEligible() && mayLoseMaster(s)));
    }

    /** Whether the change can leave the cluster without a master. It then also loses its transient settings. */
    public static boolean mayLoseMaster(PlanContext s) {
        return s.cluster().getSpec().hibernate()
                || s.nodes().stream()
                                .filter(node ->
                                        node.isMasterEligible() && node.member().isPresent())
                                .limit(MASTERS_FOR_A_RESTART)
                                .count()
                        < MASTERS_FOR_A_RESTART;
    }

    /**
     * Whether the cluster accepts changes of its settings. A read-only cluster and one with a full heap refuse each
     * setting, and a restart can be their only repair, so it must not wait for a setting.
     */
    public static boolean acceptsSettings(PlanContext s) {
        return s.facts().orElseThrow().writeBlocks().settings().isEmpty()
                && !(s.details().shutdowns() instanceof Shutdowns.Refused);
    }

    /** Whether the restart holds all settings that it needs. */
    static boolean areOff(PlanContext s) {
        return settings(s)
                .heldBy(Holder.RESTART)
                .keySet()
                .containsAll(toTurnOff(s).keySet());
    }

    public static HeldSettings settings(PlanContext s) {
        return s.details().settings().partialResults().settings();
    }

    /** The settings that must be off while a node is away. A value in the spec wins before a node runs with it. */
    public static Map<String, String> toTurnOff(PlanContext s) {
        List<PartialResults.Member> members = s.facts().orElseThrow().nodes().stream()
                .map(member -> new PartialResults.Member(
                        member.version(),
                        member.setup().map(NodeSetup::settings).orElse(Map.of())))
                .toList();
        Map<String, String> values = s.details().settings().partialResults().toTurnOff(members);
        s.cluster().getSpec().nodePools().stream()
                .flatMap(pool -> UserSettings.of(s.cluster(), pool).entries().stream())
                .filter(entry ->
                        values.containsKey(entry.name()) && !entry.text().equals("false"))
                .forEach(entry -> values.remove(entry.name()));
        return values;
    }
}
