package dev.shardwright.base.elasticsearch.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.http.Request;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Reads the health of a cluster, and asks again when it has turned red. A master that steps down while it answers reports
 * red, whatever the state of the shards is. The second request waits for the next master.
 */
public final class HealthReader<T> {
    private final Supplier<Reply<T>> ask;
    private final Predicate<T> isRed;
    private volatile boolean wasRed;

    private HealthReader(Supplier<Reply<T>> ask, Predicate<T> isRed) {
        this.ask = ask;
        this.isRed = isRed;
    }

    /** Creates a reader that sends its requests with this function. */
    public static HealthReader<ClusterHealth> of(Function<Request<ClusterHealth>, Reply<ClusterHealth>> client) {
        return new HealthReader<>(
                () -> client.apply(Request.get(HttpElasticsearch.HEALTH, ClusterHealth.class, health -> health)),
                health -> health.status() == ClusterHealth.Status.RED);
    }

    /** Creates a reader that keeps all fields of the answer. */
    static HealthReader<ObjectNode> ofJson(Function<Request<ObjectNode>, Reply<ObjectNode>> client) {
        return new HealthReader<>(
                () -> client.apply(Request.get(HttpElasticsearch.HEALTH, ObjectNode.class, health -> health)),
                health -> health.path("status").asText().equals("red"));
    }

    /** The health, or the reason why there is none. */
    public Reply<T> read() {
        Reply<T> first = ask.get();
        Reply<T> reply = saysRed(first) && !wasRed ? ask.get() : first;
        wasRed = saysRed(reply);
        return reply;
    }

    private boolean saysRed(Reply<T> reply) {
        return reply.asOptional().filter(isRed).isPresent();
    }
}
