package dev.shardwright.elasticsearch;

import dev.shardwright.elasticsearch.cluster.HttpElasticsearch;
import dev.shardwright.elasticsearch.data.HttpData;
import dev.shardwright.elasticsearch.http.Limits;
import dev.shardwright.elasticsearch.target.Target;
import java.time.Duration;

/** Clients for tests that are not about deadlines. The first request of a run loads hundreds of classes. */
public final class TestClients {
    static final Duration NO_DEADLINE = Duration.ofMinutes(2);

    private TestClients() {}

    public static HttpElasticsearch elasticsearch(Target target) {
        return new HttpElasticsearch(target, NO_DEADLINE);
    }

    public static HttpData data(Target target) {
        return new HttpData(target, new Limits(NO_DEADLINE, NO_DEADLINE));
    }
}
