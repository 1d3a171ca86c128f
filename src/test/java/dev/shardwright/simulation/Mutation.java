package dev.shardwright.simulation;

import dev.shardwright.cluster.plan.rules.NodeRule;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A rule, and the stories that fail without it.
 *
 * @param rule      the rule that is turned off
 * @param also      other rules that prevent the same violation; they are turned off too
 * @param guarantee the guarantee that is then violated
 * @param storyIds  stories that violate it
 */
record Mutation(NodeRule rule, Set<NodeRule> also, String guarantee, List<StoryId> storyIds) {

    /** Reads the rule's line from mutation-seeds.txt. Empty if there is none. */
    static Optional<Mutation> kept(NodeRule rule) {
        return SeedFiles.lines("mutation-seeds.txt").stream()
                .map(Mutation::of)
                .filter(m -> m.rule == rule)
                .findFirst();
    }

    /** Parses a line: the rules, separated by +, then the guarantee, then the stories. */
    private static Mutation of(String line) {
        String[] words = line.split("\\s+", -1);
        List<NodeRule> rules =
                Stream.of(words[0].split("\\+", -1)).map(NodeRule::valueOf).toList();
        return new Mutation(
                rules.getFirst(),
                Set.copyOf(rules.subList(1, rules.size())),
                words[1],
                Stream.of(words).skip(2).map(StoryId::of).toList());
    }

    /**
     * Whether the story violates the guarantee without the rule and the {@code also} rules, and violates none as long
     * as the rule is on.
     */
    boolean isShownBy(StoryId storyId) {
        return storyId.breaks(off()).filter(guarantee::equals).isPresent()
                && storyId.succeeds()
                && (also.isEmpty() || storyId.breaks(also).isEmpty());
    }

    private Set<NodeRule> off() {
        Set<NodeRule> off = EnumSet.of(rule);
        off.addAll(also);
        return off;
    }
}
