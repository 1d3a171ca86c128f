package dev.shardwright.migration;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.base.elasticsearch.OneDataServerTest;
import dev.shardwright.base.elasticsearch.TestClients;
import dev.shardwright.base.elasticsearch.TestServer;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.data.HttpData;
import dev.shardwright.base.elasticsearch.definition.Definition;
import dev.shardwright.base.elasticsearch.definition.Definition.Kind;
import dev.shardwright.base.elasticsearch.index.PolicyState;
import dev.shardwright.base.elasticsearch.target.Target;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Answers of Elasticsearch 8.15.1 with Elastic's modules, cut to a few objects, as the operator's client reads them. */
final class RecordedServer {
    private static final Map<Definition, JsonNode> BUILT_IN = new HashMap<>();

    /** During a snapshot: day-1 waits for its deletion, day-2 for the end of its shrink, and app-000001 for a rollover. */
    static final Map<String, PolicyState> STEPS =
            read("ilm-steps", api -> api.policyStates(List.of("day-1", "day-2", "shrink-ob6j-day-2", "app-000001")));

    static {
        Map.of(
                        Kind.IndexTemplate, "index-templates",
                        Kind.ComponentTemplate, "component-templates",
                        Kind.LifecyclePolicy, "ilm-policies",
                        Kind.Pipeline, "pipelines")
                .forEach((kind, file) -> read(file, api -> api.definitionApi().definitions(kind))
                        .orElseThrow()
                        .forEach((name, content) -> BUILT_IN.put(kind.named(name), content)));
    }

    private RecordedServer() {}

    /** Gives a fake cluster the templates, policies and pipelines that the real one creates by itself. */
    static void install(FakeDefinitions cluster) {
        BUILT_IN.forEach((definition, content) -> cluster.stored.put(definition, content.deepCopy()));
    }

    private static <T> T read(String file, Function<DataApi, Reply<Outcome<T>>> request) {
        try (TestServer server = TestServer.plain();
                HttpData api = TestClients.data(
                        new Target(List.of(server.endpoint("es")), false, "op", "pw", List.of(), Optional.empty()))) {
            server.answers(200, Files.readString(Path.of("src/test/resources/recorded/8.15.1", file + ".json")));
            return OneDataServerTest.acceptedValue(request.apply(api));
        } catch (Exception e) {
            throw new IllegalStateException(file, e);
        }
    }
}
