package dev.shardwright.cluster.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticClusterStatus;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StatusPaceTest {
    @Test
    void nextStepOfARunningTrialIsWrittenAtOnce() {
        assertThat(StatusPace.significant(withTrial("waits"))).isNotEqualTo(StatusPace.significant(withTrial("starts")));
    }

    private static ElasticClusterStatus withTrial(String message) {
        return Serialization.unmarshal("trials: [{pool: all, state: Running, message: " + message + "}]", ElasticClusterStatus.class);
    }

    @Test
    void aRefusedStatusIsTriedLessAndLessOften() {
        assertThat(IntStream.rangeClosed(1, 6).mapToObj(StatusPace::pause).map(Duration::toSeconds))
                .containsExactly(5L, 10L, 20L, 40L, 60L, 60L);
        assertThat(StatusPace.pause(Integer.MAX_VALUE)).isEqualTo(Duration.ofSeconds(60));
    }
}
