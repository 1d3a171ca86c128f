package dev.shardwright.witness;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URLEncoder;
import java.util.List;
import java.util.Set;

/** The claim of an ElasticUser: an application that has only its Secret can do what its roles allow. */
final class UserCheck {
    private static final Set<String> READ = Set.of("all", "read");
    private static final Set<String> WRITE = Set.of("all", "write", "index", "create", "create_doc");

    private UserCheck() {}

    static void secretWorks(Kubernetes kubernetes, PlainObject user) {
        PlainObject cluster = kubernetes.clusterOf(user);
        Service service = Service.ofUser(kubernetes, user);
        service.useEach(node -> node.get("/_security/_authenticate"));
        List<JsonNode> roles = Service.of(kubernetes, cluster)
                .ask(elastic -> Json.texts(user.at("/spec/roles")).stream()
                        .map(role -> definition(kubernetes, cluster, elastic, role))
                        .toList());
        service.useOne(application -> roles.forEach(role -> use(application, role)));
    }

    /** Uses the first index privileges of a role, without a change in the cluster, and asks for its cluster privileges. */
    static void use(Http application, JsonNode role) {
        ObjectNode wanted = JsonNodeFactory.instance.objectNode();
        Json.texts(role.path("cluster")).forEach(wanted.withArray("cluster")::add);
        JsonNode indices = role.at("/indices/0");
        List<String> privileges = Json.texts(indices.path("privileges"));
        if (!privileges.isEmpty()) {
            ObjectNode entry = wanted.withArray("index").addObject();
            Json.texts(indices.path("names")).forEach(entry.withArray("names")::add);
            privileges.forEach(entry.withArray("privileges")::add);
            Json.texts(indices.path("names")).stream()
                    .filter(name -> name.matches("[a-z0-9*][a-z0-9*._-]*"))
                    .findFirst()
                    .ifPresent(name -> useIndex(application, name.replace("*", "witness"), privileges));
        }
        if (wanted.isEmpty()) {
            return;
        }
        JsonNode granted = application
                .send("POST", "/_security/user/_has_privileges", wanted.toString())
                .accepted("the request for its privileges");
        if (!granted.path("has_all_requested").asBoolean()) {
            throw Objection.forNow("the user lacks privileges of its role: " + granted);
        }
    }

    /** Elasticsearch authorizes a request before it looks for the index or the pipeline. */
    private static void useIndex(Http application, String index, List<String> privileges) {
        if (privileges.stream().anyMatch(READ::contains)) {
            assertAuthorized(application.send("GET", "/" + index + "/_count", ""), "a search of " + index);
        }
        if (privileges.stream().anyMatch(WRITE::contains)) {
            String path = "/" + index + "/_doc?require_alias=true&pipeline=witness-stores-nothing";
            assertAuthorized(application.send("POST", path, "{}"), "a write to " + index);
        }
    }

    private static void assertAuthorized(Http.Answer answer, String request) {
        if (answer.status() == 401 || answer.status() == 403) {
            throw answer.refusal(request);
        }
    }

    /** A built-in role overrides one in a file, which overrides one of the API. */
    private static JsonNode definition(Kubernetes kubernetes, PlainObject cluster, Http elastic, String role) {
        String path = "/_security/role/" + URLEncoder.encode(role, UTF_8).replace("+", "%20");
        Http.Answer answer = elastic.send("GET", path, "");
        JsonNode stored = Json.parse(answer.body()).path(role);
        if (stored.at("/metadata/_reserved").asBoolean()) {
            return stored;
        }
        for (JsonNode source : cluster.at("/spec/auth/roles")) {
            PlainObject secret = kubernetes.get(
                    "Secret", cluster.namespace(), source.path("secretName").asText());
            JsonNode file = Json.yaml(secret.data("roles.yml"));
            if (file.has(role)) {
                return file.get(role);
            }
        }
        return answer.accepted("the request for the role " + role).path(role);
    }
}
