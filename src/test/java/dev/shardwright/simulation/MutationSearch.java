package dev.shardwright.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.cluster.plan.rules.NodeRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Finds the stories for mutation-seeds.txt. Only {@code make mutations} runs it. */
@ExtendWith(NoOperatorLog.class)
class MutationSearch {
    private static final String NOTHING = " # no story found";
    private static final int SEEDS = 20;

    @Test
    @DisplayName("every rule has a story that fails without it")
    void search() throws IOException {
        long first = Long.getLong("simulation.seed", 1);
        long runs = Long.getLong("mutation.runs", 200);
        List<String> lines = Stream.of(NodeRule.values())
                .parallel()
                .map(rule -> shown(rule, first, runs).orElse(rule + NOTHING))
                .toList();
        Files.write(Path.of("target/mutation-seeds.txt"), lines);
        assertThat(lines).noneMatch(line -> line.endsWith(NOTHING));
    }

    /** Returns the first story that fails without the rule, as a line of the file. */
    private static Optional<String> shown(NodeRule rule, long first, long runs) {
        Stream<StoryId> scripted = Stream.of(ScriptedStory.values()).flatMap(story -> LongStream.rangeClosed(1, SEEDS)
                .mapToObj(seed -> new StoryId(Optional.of(story), seed)));
        Stream<StoryId> others =
                LongStream.range(first, first + runs).mapToObj(seed -> new StoryId(Optional.empty(), seed));
        return Stream.concat(scripted, others)
                .flatMap(storyId -> storyId
                        .breaks(Set.of(rule))
                        .filter(guarantee -> storyId.succeeds())
                        .map(guarantee -> rule + " " + guarantee + " " + storyId)
                        .stream())
                .findFirst();
    }
}
