package dev.shardwright.user;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;

/** A list from the API server that is read at most twice a minute, however many users need it. */
final class RecentList<T> {
    private static final Duration MAX_AGE = Duration.ofSeconds(30);

    private final Supplier<List<T>> read;
    private Instant asked = Instant.MIN;
    private List<T> last;
    private KubernetesClientException failure;

    RecentList(Supplier<List<T>> read) {
        this.read = read;
    }

    /**
     * After a failure, the last list stays.
     *
     * @throws KubernetesClientException if it could never be read
     */
    List<T> get(Instant now) {
        if (!now.isBefore(asked.plus(MAX_AGE))) {
            try {
                last = read.get();
            } catch (KubernetesClientException e) {
                failure = e;
            }
            asked = now;
        }
        if (last == null) {
            throw failure;
        }
        return last;
    }
}
