package dev.shardwright.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class LeadershipTest {
    private final AtomicInteger requests = new AtomicInteger();

    @Test
    void theStartWaitsForTheApiServer() {
        Leadership.untilAnswered(
                () -> {
                    if (requests.incrementAndGet() < 3) {
                        throw new KubernetesClientException("timeout when getting a connection");
                    }
                },
                Duration.ZERO);
        assertThat(requests).hasValue(3);
    }

    @Test
    void startFailsWhenAccessIsForbidden() {
        KubernetesClientException refusal =
                new KubernetesClientException("leases is forbidden", HttpURLConnection.HTTP_FORBIDDEN, null);
        assertThatThrownBy(() -> Leadership.untilAnswered(
                        () -> {
                            requests.incrementAndGet();
                            throw refusal;
                        },
                        Duration.ZERO))
                .isSameAs(refusal);
        assertThat(requests).hasValue(1);
    }
}
