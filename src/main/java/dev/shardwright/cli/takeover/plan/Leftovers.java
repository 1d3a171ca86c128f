package dev.shardwright.cli.takeover.plan;

import dev.shardwright.base.elasticsearch.Wildcards;
import dev.shardwright.base.elasticsearch.cluster.ClusterSettings;
import dev.shardwright.base.elasticsearch.cluster.ClusterView;
import dev.shardwright.base.elasticsearch.cluster.Shutdowns;
import dev.shardwright.base.elasticsearch.settings.HeldSettings.Scope;
import dev.shardwright.base.elasticsearch.settings.Holder;
import dev.shardwright.base.elasticsearch.settings.SettingsUpdate;
import dev.shardwright.cli.takeover.client.ClusterFacts;
import dev.shardwright.cli.takeover.plan.TakeoverRecord.Node;
import dev.shardwright.cli.takeover.source.SourceKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Removes from the cluster state what the takeover or the old owner has put there. */
public final class Leftovers {
    public static final String REASON = "shardwright: takeover";
    public static final String ALLOCATION = ClusterSettings.PREFIX + "enable";
    public static final String ONLY_PRIMARIES = "primaries";
    public static final String EXCLUDED_NAMES = ClusterSettings.PREFIX + "exclude._name";

    /**
     * The reason with which ECK's pods register their own restart. Only ECK would remove such a registration, so the
     * takeover does that.
     */
    private static final String REASON_OF_ECK_PODS = "pre-stop hook";

    /** The settings that ECK's autoscaler sets. They are removed after a takeover from ECK. */
    private static final List<String> OF_ECK = List.of(
            "xpack.ml.max_ml_node_size", "xpack.ml.max_lazy_ml_nodes", "xpack.ml.use_auto_machine_memory_percent");

    private Leftovers() {}

    public static boolean isRemovable(Shutdowns.Entry entry) {
        return entry.type().equalsIgnoreCase("restart")
                && Set.of(REASON, REASON_OF_ECK_PODS).contains(entry.reason());
    }

    /**
     * Returns the step that removes the registered restart of a running node, unless that node is about to stop. A
     * registration keeps a running node out of the Services.
     */
    static Optional<TakeoverStep> registrations(TakeoverState state, Optional<Node> stopping) {
        return state.facts().stream()
                .flatMap(facts -> facts.registrations().stream())
                .filter(Leftovers::isRemovable)
                .flatMap(entry ->
                        state.record().nodes().stream().filter(node -> node.id().equals(entry.nodeId())))
                .filter(node -> !stopping.equals(Optional.of(node)) && state.runs(state.sideOf(node), node))
                .findFirst()
                .map(node -> new TakeoverStep.ForgetShutdown(
                        "Remove the registered restart of "
                                + node.on(state.sideOf(node)).pod(),
                        node.id()));
    }

    static boolean holdsReplicas(ClusterFacts facts) {
        return ONLY_PRIMARIES.equals(facts.settings().get(ALLOCATION));
    }

    /** Lets a search fail that would miss the shards of a stopped node. The hold must outlast a full stop. */
    static Optional<TakeoverStep> requireCompleteSearches(TakeoverState state) {
        return state.facts()
                .filter(facts -> state.to() == Side.NEW || !hasArchivedSettings(facts))
                .flatMap(facts -> step(
                        "Turn partial search results off until all nodes have moved",
                        facts.held().add(Holder.TAKEOVER, Scope.PERSISTENT, facts.partialResultsToTurnOff())));
    }

    /**
     * Whether the cluster has archived settings. Elasticsearch then refuses each change of a setting, which must not
     * stop the way back.
     */
    public static boolean hasArchivedSettings(ClusterFacts facts) {
        return facts.settings().keySet().stream().anyMatch(key -> key.startsWith("archived."));
    }

    static Optional<TakeoverStep> allowPartialResults(TakeoverState state) {
        return state.facts()
                .flatMap(facts ->
                        step("Allow partial search results again", facts.held().release(Holder.TAKEOVER::equals)));
    }

    private static Optional<TakeoverStep> step(String text, SettingsUpdate update) {
        return update.changesNothing() ? Optional.empty() : Optional.of(new TakeoverStep.UpdateSettings(text, update));
    }

    /** Removes what the move has set, when all nodes are back. */
    static Optional<TakeoverStep> ofMove(TakeoverState state) {
        return registrations(state, Optional.empty()).or(() -> state.facts()
                .filter(facts -> state.record().fullStop() && holdsReplicas(facts))
                .map(facts -> new TakeoverStep.RemoveSettings("Allocate replicas again", List.of(ALLOCATION))));
    }

    /** Removes what concerns only nodes that no longer exist, or only the old owner. */
    static Optional<TakeoverStep> ofOldOwner(TakeoverState state, ClusterFacts facts) {
        Set<String> members = new HashSet<>();
        facts.view().nodes().forEach(member -> members.addAll(List.of(member.id(), member.name())));
        List<String> keys = new ArrayList<>();
        facts.settings().forEach((key, value) -> {
            boolean excludesNobody = key.equals(EXCLUDED_NAMES) && !namesAny(value, members);
            boolean isDefault = key.equals(ALLOCATION) && value.equals("all");
            if (excludesNobody
                    || isDefault
                    || (OF_ECK.contains(key) && state.record().sourceKind() == SourceKind.ECK)) {
                keys.add(key);
            }
        });
        List<ClusterView.VotingExclusion> exclusions = facts.view().votingExclusions();
        if (!keys.isEmpty()) {
            return Optional.of(new TakeoverStep.RemoveSettings(
                    "Remove the old owner's settings " + String.join(", ", keys), keys));
        } else if (!exclusions.isEmpty()
                && exclusions.stream().noneMatch(excluded -> members.contains(excluded.nodeId()))) {
            return Optional.of(
                    new TakeoverStep.ClearVotingExclusions("Remove the voting exclusions of nodes that have left"));
        } else if (facts.hasDesiredNodes()) {
            return Optional.of(new TakeoverStep.RemoveDesiredNodes("Remove the old owner's list of desired nodes"));
        }
        return facts.registrations().stream()
                .filter(entry -> isRemovable(entry) || !members.contains(entry.nodeId()))
                .findFirst()
                .map(entry -> new TakeoverStep.ForgetShutdown(
                        "Remove the shutdown record of the node " + entry.nodeId(), entry.nodeId()));
    }

    /** Whether the value of an allocation filter matches one of these names. */
    public static boolean namesAny(String filter, Collection<String> names) {
        return Stream.of(filter.split(",")).map(String::strip).anyMatch(pattern -> names.stream()
                .anyMatch(name -> Wildcards.match(pattern, name)));
    }
}
