package dev.shardwright.base.elasticsearch;

import dev.shardwright.base.elasticsearch.cluster.HttpElasticsearch;
import dev.shardwright.base.elasticsearch.data.HttpData;
import dev.shardwright.base.elasticsearch.http.Limits;
import dev.shardwright.base.elasticsearch.target.Target;
import java.time.Duration;

/** Clients for tests that are not about deadlines. The first request of a run loads hundreds of classes. */
public final class TestClients {
    public static final Duration NO_DEADLINE = Duration.ofMinutes(2);

    private TestClients() {}

    public static HttpElasticsearch elasticsearch(Target target) {
        return new HttpElasticsearch(target, new Limits(NO_DEADLINE, NO_DEADLINE));
    }

    public static HttpData data(Target target) {
        return new HttpData(target, new Limits(NO_DEADLINE, NO_DEADLINE));
    }
}
