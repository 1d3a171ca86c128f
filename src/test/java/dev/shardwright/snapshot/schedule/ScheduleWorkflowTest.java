package dev.shardwright.snapshot.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.fakes.FakeElasticsearch;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A request to the cluster can take half a minute. It must not delay the next run. */
class ScheduleWorkflowTest {
    @ParameterizedTest
    @CsvSource({"2026-11-04T01:29:00Z, 1", "2026-11-04T01:59:45Z, 0"})
    void noRequestIsSentShortlyBeforeTheNextRun(Instant time, int sent) {
        Scene scene = new Scene(Scene.NIGHTLY + "retention: {maxCount: 1}\n");
        Scene.expired(scene.good("2026-11-02T02:00:00Z"), "Retention");
        scene.good("2026-11-03T02:00:00Z");
        ScheduleWorld world = new ScheduleWorld(scene, new FakeElasticsearch(), 1);
        world.cluster.isUnreachable = true;
        world.now = time;
        world.reconcile();
        assertThat(world.operator.requests).isEqualTo(sent);
        assertThat(scene.written().nextRun()).isEqualTo("2026-11-04T02:00:00Z");
    }
}
