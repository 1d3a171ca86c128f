package dev.shardwright.cluster.observation;

import static dev.shardwright.cluster.Fixtures.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.cluster.Scene;
import dev.shardwright.cluster.observation.polls.ClusterReadings;
import dev.shardwright.cluster.observation.polls.ClusterReadings.Depth;
import dev.shardwright.cluster.plan.Planner;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A hibernation begins only in the five seconds after a poll that has looked for snapshots, however long that took. */
class HibernationFactsTest {
    private Instant now = NOW;
    private final ScriptedElasticsearch fake = new ScriptedElasticsearch(() -> now);
    private final ClusterReadings readings = new ClusterReadings(() -> now);

    @ParameterizedTest
    @CsvSource({"MEMBERS, .*, 0", "MEMBERS, .*, 3", "MEMBERS, health, 6", "MEMBERS, view, 55", "SIZES, .*, 20"})
    void beginsOnlyRightAfterAPoll(Depth depth, String requests, int seconds) {
        fake.whenAsked = Optional.of(name -> now = now.plusSeconds(name.matches(requests) ? seconds : 0));
        assertThat(readings.read(fake, depth)).isEmpty();

        assertThat(mayBeginAfter(5)).isTrue();
        assertThat(mayBeginAfter(6)).isFalse();
    }

    @Test
    void pollOfTheHealthAloneDoesNotCount() {
        readings.read(fake, Depth.MEMBERS);
        now = now.plusSeconds(10);
        readings.read(fake, Depth.BUDGET);

        assertThat(mayBeginAfter(0)).isFalse();
    }

    private boolean mayBeginAfter(int seconds) {
        Scene scene = Scene.running("master 3 master", "data 2 data").wantsWith("hibernate: true");
        ElasticsearchFacts.Known read = readings.known().orElseThrow();
        ElasticsearchFacts.Known members =
                scene.observe().elasticsearch().known().orElseThrow();
        scene.facts(new ElasticsearchFacts(
                Optional.of(new ElasticsearchFacts.Known(
                        read.at(),
                        members.clusterName(),
                        members.clusterUuid(),
                        members.uuidCommitted(),
                        members.masterNode(),
                        members.nodes(),
                        members.votes(),
                        members.health(),
                        members.details(),
                        members.writeBlocks(),
                        members.explanation(),
                        read.snapshots(),
                        false,
                        read.pace(),
                        read.polledAt(),
                        Optional.empty(),
                        Optional.empty())),
                Optional.empty()));
        return Planner.plan(scene.wanted(), scene.observe(), now.plusSeconds(seconds))
                .isHibernated();
    }
}
