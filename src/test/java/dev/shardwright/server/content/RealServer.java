package dev.shardwright.server.content;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.base.elasticsearch.data.HttpData;
import dev.shardwright.base.elasticsearch.target.Authentication;
import dev.shardwright.base.elasticsearch.target.BaseUrl;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.base.elasticsearch.target.Trust;
import dev.shardwright.cluster.Answer;
import dev.shardwright.content.ContentPasses;
import dev.shardwright.content.generated.Server;
import dev.shardwright.server.ServerClient;
import java.util.HashMap;
import java.util.Map;

/** The real server for the stories that also run on the fake. */
final class RealServer implements Server, AutoCloseable {
    private final Map<String, ContentPasses> contents = new HashMap<>();
    private final ServerClient elastic;
    private final HttpData client;

    RealServer(ServerClient elastic) {
        this.elastic = elastic;
        this.client = clientOf(new Authentication.Basic(elastic.user(), elastic.password()));
    }

    HttpData clientOf(Authentication user) {
        return new HttpData(Target.outside(BaseUrl.of(elastic.url()), user, new Trust.Public()));
    }

    @Override
    public Answer send(String method, String path, JsonNode body) {
        ServerClient.Response response = elastic.exchange(method, path, body == null ? null : body.toString());
        return new Answer(response.status(), response.json());
    }

    @Override
    public ContentPasses resource(String name, Map<String, String> records) {
        return new ContentPasses(name, client, client.contentApi(), records, contents);
    }

    @Override
    public boolean isReal() {
        return true;
    }

    @Override
    public void close() {
        client.close();
    }
}
