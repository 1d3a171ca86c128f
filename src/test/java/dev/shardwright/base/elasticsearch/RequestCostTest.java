package dev.shardwright.base.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.sun.net.httpserver.HttpExchange;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.cluster.DetailAnswers;
import dev.shardwright.base.elasticsearch.cluster.HttpElasticsearch;
import dev.shardwright.base.elasticsearch.definition.Definition;
import dev.shardwright.base.elasticsearch.index.CatalogServer;
import dev.shardwright.base.elasticsearch.index.IndexAnswers;
import dev.shardwright.base.elasticsearch.license.HttpLicense;
import dev.shardwright.base.elasticsearch.role.RoleLookup;
import dev.shardwright.base.elasticsearch.security.HttpSecurity;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.base.elasticsearch.upgrade.UpgradeFactsReader;
import dev.shardwright.cli.takeover.client.HttpTakeover;
import java.io.IOException;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Calls every method of every client, and judges the reads that it sends. A {@code filter_path} makes no request cheaper: the
 * server first writes everything that the path selects. For a new kind of request, read in the source of Elasticsearch what it
 * does, and add it to {@link #CHEAP}, or add its caller to {@link #NEEDED}.
 */
class RequestCostTest extends OneDataServerTest {
    private static final String NAME = "[^_/][^/]*";

    /** The paths of reads that write no mappings, and no templates or pipelines except those that they name. */
    private static final Pattern CHEAP = Pattern.compile(String.join(
            "|",
            "/",
            "/_cluster/(health(/" + NAME + ")?|settings)",
            "/_cluster/state/((version|master_node|nodes|blocks|customs|routing_table),?)+(/" + NAME + ")?",
            "/_cluster/state/[a-z_,]+/no%23index",
            "/_nodes/([^/]+/)?((settings|jvm|plugins|http),?)+",
            "/_nodes/(shutdown|_master|ingest:true|stats/fs|stats/repositories)",
            // Without a list of index metrics, each shard also looks at each of its fields for vectors and completions.
            "/_nodes/stats/indices[a-z_,]*/(?!.*(completion|vector|mappings|_all))[a-z_,]+",
            "/" + NAME + "/(_settings(/[^/]+)?|_alias|_count|_doc/[^/]+|_recovery|_stats/[a-z,]+)",
            "/_(alias|resolve/index|data_stream)/[^/]+",
            "/_(index_template|component_template|template|ingest/pipeline|ilm/policy)/[^*/][^/]*",
            "/_(synonyms|inference|ml/trained_models|scripts|enrich/policy|search/pipeline)/" + NAME,
            "/_(snapshot|security|xpack/security|(plugins|opendistro)/(_ism|_security))(/.*)?",
            "/_(tasks|recovery|license|ilm/status|slm/status|ssl/certificates|internal/desired_nodes/_latest)",
            "/[.]security/_search"));

    private static final String NAMED_METADATA = "/_cluster/state/(version,)?metadata/" + NAME;
    private static final String WHOLE_METADATA = "/_cluster/state/metadata";
    private static final String DEFINITIONS = "/_(index_template|component_template|template|ingest/pipeline|ilm/policy"
            + "|synonyms|inference|ml/trained_models|scripts|enrich/policy|search/pipeline)";

    /** @param why what the caller needs the answer for, or why it is not repeated */
    private record Needed(String method, String path, String why) {
        boolean allows(Sent sent) {
            return sent.method.matches(method) && sent.path.matches(path);
        }
    }

    private static final List<Needed> NEEDED = List.of(
            new Needed("HttpElasticsearch.indicesWithMappings", NAMED_METADATA, "system indices; kept for ten minutes"),
            new Needed("HttpData.indices", NAMED_METADATA, "the indices of Kibana; once for each cluster state"),
            new Needed("HttpData.rollovers", NAMED_METADATA, "once for each index, and after its rollover"),
            new Needed("HttpData.analysis", NAMED_METADATA, "a Migration needs the mappings; once for each state"),
            new Needed("HttpData.(enableS|s)treamLifecycle", NAMED_METADATA, "twice for each restored data stream"),
            new Needed("HttpData.policyStates", NAMED_METADATA, "once, at the end of a restore"),
            new Needed("HttpData.lifecyclePolicies", "/_ilm/policy", "once, at the end of a restore with policies"),
            new Needed("HttpData.indexTemplates", "/_index_template", "once, at the end of a restore of data streams"),
            new Needed("HttpData.features", "/_ilm/policy", "the names of all policies, before a restore"),
            new Needed("HttpData.pipelines", "/_ingest/pipeline", "which of them need a feature; twice in a recovery"),
            new Needed("HttpData.deleteLegacyTemplates", "/_template", "their names; no client is served then"),
            new Needed("HttpDefinitions.definitions", DEFINITIONS, "a Migration needs all that match its indices"),
            new Needed("HttpLayouts.layouts?", "/" + NAME, "a Migration copies the mappings of these indices"),
            new Needed("HttpContent.objects", "/_ilm/policy", "several policies, which have no mappings"),
            new Needed("HttpContent.indices", NAMED_METADATA, "the declared mappings are compared"),
            new Needed("HttpContent.indicesWith", NAMED_METADATA, "only for a new alias, or a blocked index"),
            new Needed("HttpContent.deletedIndices", WHOLE_METADATA, "once, before an index is created"),
            new Needed(
                    "HttpInventory.names",
                    WHOLE_METADATA,
                    "scripts have no other list; only for the checks of a Migration"),
            new Needed(
                    "HttpInventory.names",
                    "/_(enrich/policy|transform|slm/policy)",
                    "a Migration lists what it leaves behind"),
            new Needed("UpgradeFactsReader.read", "/_migration/deprecations", "only while an upgrade waits for it"));

    private record Sent(String method, String path) {}

    private final CatalogServer catalog = new CatalogServer().add("a").addTo("logs", ".ds-logs-1");
    private final Set<Sent> reads = new LinkedHashSet<>();

    @Test
    void noReadWritesMappingsTemplatesOrPipelinesWithoutNeed() throws ReflectiveOperationException {
        server.answers(this::answer);
        Target target = new Target(List.of(server.endpoint("es")), false, "op", "pw", List.of(), Optional.empty());
        try (HttpElasticsearch cluster = TestClients.elasticsearch(target);
                HttpTakeover takeover = new HttpTakeover(target);
                HttpLicense license = new HttpLicense(target);
                RoleLookup roles = new RoleLookup(target);
                HttpSecurity security = new HttpSecurity(target)) {
            for (Object client : List.of(
                    cluster,
                    takeover,
                    license,
                    roles,
                    security,
                    api,
                    api.contentApi(),
                    api.layoutApi(),
                    api.definitionApi(),
                    api.inventoryApi())) {
                callAll(client);
            }
        }
        assertThat(UpgradeFactsReader.read(api)).isInstanceOf(Reply.Answer.class);
        note("UpgradeFactsReader.read");

        List<Sent> expensive = reads.stream()
                .filter(read -> !CHEAP.matcher(read.path).matches())
                .toList();
        assertThat(expensive)
                .as("reads that are neither known to be cheap nor needed")
                .filteredOn(read -> NEEDED.stream().noneMatch(needed -> needed.allows(read)))
                .isEmpty();
        assertThat(NEEDED)
                .as("exceptions that are not used")
                .filteredOn(needed -> expensive.stream().noneMatch(needed::allows))
                .isEmpty();
    }

    /** Valid answers for the calls with several requests, so that they send all of them. */
    private void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String known =
                switch (path) {
                    case "/_cluster/health", "/_cluster/settings", "/_nodes/stats/fs" -> IndexAnswers.CAPACITY_8_19;
                    case "/_cluster/state/version,master_node,nodes,blocks,customs,routing_table" ->
                        DetailAnswers.STATE;
                    case "/_nodes/plugins" ->
                        IndexAnswers.FEATURES.replace("\"name\":\"a", "\"version\":\"9\",\"name\":\"a");
                    case "/_nodes/shutdown" -> "{\"nodes\":[]}";
                    case "/_migration/deprecations" ->
                        "{\"cluster_settings\":[],\"node_settings\":[],\"index_settings\":{}}";
                    default -> null;
                };
        if (known == null) {
            catalog.to(exchange);
        } else {
            TestServer.send(exchange, 200, known);
        }
    }

    private void callAll(Object client) throws ReflectiveOperationException {
        for (Method method : client.getClass().getMethods()) {
            if (method.getReturnType() != Reply.class || method.getTypeParameters().length > 0) {
                continue;
            }
            method.setAccessible(true);
            for (int variant = 0; variant < variants(method.getParameterTypes()); variant++) {
                List<Object> arguments = new ArrayList<>();
                for (Type type : method.getGenericParameterTypes()) {
                    arguments.add(example(type, variant));
                }
                method.invoke(client, arguments.toArray());
                note(client.getClass().getSimpleName() + "." + method.getName());
            }
        }
    }

    private void note(String method) {
        server.sent().stream()
                .filter(request -> request.startsWith("GET "))
                .forEach(request -> reads.add(new Sent(method, request.split("[ ?]", -1)[1])));
        server.sent().clear();
    }

    /** A method is called with each constant of an enum. */
    private static int variants(Class<?>... types) {
        return Stream.of(types)
                .mapToInt(type -> type.isEnum() ? constants(type).size() : 1)
                .max()
                .orElse(1);
    }

    /** There is no request for the policies of OpenSearch. */
    private static List<?> constants(Class<?> type) {
        return Stream.of(type.getEnumConstants())
                .filter(constant -> constant != Definition.Kind.IsmPolicy)
                .toList();
    }

    private Object example(Type type, int variant) throws ReflectiveOperationException {
        if (type instanceof ParameterizedType generic) {
            return example(generic, variant);
        }
        Class<?> plain = (Class<?>) type;
        List<Object> known = List.of(
                "a",
                1,
                1L,
                false,
                Duration.ofMinutes(1),
                Instant.EPOCH,
                server.endpoint("es"),
                new JsonMapper().createObjectNode());
        for (Object value : known) {
            if (MethodType.methodType(plain).wrap().returnType().isInstance(value)) {
                return value;
            }
        }
        if (plain.isEnum()) {
            return constants(plain).get(variant % constants(plain).size());
        }
        if (plain.isSealed()) {
            return example(plain.getPermittedSubclasses()[0], variant);
        }
        assertThat(plain.isRecord()).as("add an example of " + plain).isTrue();
        List<Object> components = new ArrayList<>();
        List<Class<?>> types = new ArrayList<>();
        for (RecordComponent component : plain.getRecordComponents()) {
            components.add(example(component.getGenericType(), variant));
            types.add(component.getType());
        }
        return plain.getConstructor(types.toArray(Class<?>[]::new)).newInstance(components.toArray());
    }

    private Object example(ParameterizedType type, int variant) throws ReflectiveOperationException {
        if (type.getRawType() == Optional.class) {
            return Optional.empty();
        }
        if (type.getRawType() == Map.class) {
            return Map.of();
        }
        Type of = type.getActualTypeArguments()[0];
        List<Object> elements = of == String.class ? List.of("a", "b") : List.of(example(of, variant));
        return type.getRawType() == Set.class ? new LinkedHashSet<>(elements) : elements;
    }
}
