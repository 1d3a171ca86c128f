package dev.shardwright.elasticsearch;

import dev.shardwright.elasticsearch.cluster.HttpElasticsearch;
import dev.shardwright.elasticsearch.target.Target;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** A test with one server and an {@link HttpElasticsearch} client for it. */
abstract class OneServerTest {
    TestServer server;
    HttpElasticsearch api;

    @BeforeEach
    void open() throws Exception {
        server = TestServer.plain();
        api = TestClients.elasticsearch(
                new Target(List.of(server.endpoint("es")), false, "op", "pw", List.of(), Optional.empty()));
    }

    @AfterEach
    void close() {
        api.close();
        server.close();
    }
}
