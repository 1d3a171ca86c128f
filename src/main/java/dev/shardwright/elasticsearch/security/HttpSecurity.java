package dev.shardwright.elasticsearch.security;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.elasticsearch.answer.Done;
import dev.shardwright.elasticsearch.answer.MalformedAnswerException;
import dev.shardwright.elasticsearch.answer.Outcome;
import dev.shardwright.elasticsearch.answer.Reply;
import dev.shardwright.elasticsearch.http.ClusterClient;
import dev.shardwright.elasticsearch.http.Limits;
import dev.shardwright.elasticsearch.http.Request;
import dev.shardwright.elasticsearch.security.SecurityApi.KeyInfo;
import dev.shardwright.elasticsearch.security.SecurityApi.KeyMark;
import dev.shardwright.elasticsearch.target.Authentication;
import dev.shardwright.elasticsearch.target.Endpoint;
import dev.shardwright.elasticsearch.target.Target;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The security API over HTTP. */
public final class HttpSecurity implements SecurityApi {
    private static final String MARK = "shardwright";
    private static final int PAGE = 1000;

    /** Applications can create keys without a limit. They must not fill the memory of the operator. */
    private static final int MOST_KEYS = 50_000;

    private static final String QUERY = "/_security/_query/api_key?filter_path=count,api_keys.id,api_keys.username,"
            + "api_keys.realm,api_keys.creation,api_keys._sort,api_keys.metadata." + MARK + ".roles";

    private final ClusterClient client;
    private Target target;

    public HttpSecurity(Target target) {
        this.target = target;
        this.client = new ClusterClient(target, Limits.STANDARD);
    }

    private record User(List<String> roles) {}

    private record Certificate(String serialNumber) {}

    private record Created(String encoded) {}

    private record Page(int count, Optional<List<Key>> apiKeys) {
        List<Key> keys() {
            List<Key> keys = apiKeys.orElse(List.of());
            MalformedAnswerException.require(keys.size() == count, "the number of API keys differs from its count");
            return keys;
        }
    }

    /** @param metadata an application can write anything there */
    private record Key(
            String id,
            String username,
            String realm,
            long creation,
            Optional<JsonNode> metadata,
            @JsonProperty("_sort") JsonNode sort) {
        KeyInfo info() {
            List<String> roles = new ArrayList<>();
            metadata.ifPresent(all -> all.path(MARK).path("roles").forEach(role -> roles.add(role.asText())));
            return new KeyInfo(id, username, realm, Instant.ofEpochMilli(creation), List.copyOf(roles));
        }
    }

    @Override
    public void retarget(Target other) {
        target = other;
        client.retarget(other);
    }

    /** It uses the same connections as the other requests, so 500 logins need one TLS handshake for each node. */
    @Override
    public Reply<Set<String>> logIn(Endpoint node, Authentication login) {
        client.retarget(new Target(target.endpoints(), target.tls(), login, target.trust(), target.prefix()));
        try {
            return client.askOnly(
                    node, Request.get("/_security/_authenticate", User.class, user -> Set.copyOf(user.roles())));
        } finally {
            client.retarget(target);
        }
    }

    @Override
    public Reply<Set<String>> certificates(Endpoint node) {
        return client.askOnly(node, Request.getList("/_ssl/certificates", Certificate.class, all -> all.stream()
                .map(certificate -> certificate.serialNumber().replaceFirst("^0+(?=.)", ""))
                .collect(Collectors.toUnmodifiableSet())));
    }

    @Override
    public Reply<Map<String, Role>> roles() {
        return client.ask(Request.getMap("/_security/role", JsonNode.class, roles -> {
            MalformedAnswerException.require(roles.containsKey("superuser"), "the built-in roles are missing");
            return roles.entrySet().stream()
                    .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, role -> role(role.getValue())));
        }));
    }

    private static Role role(JsonNode definition) {
        return new Role(
                RoleDigest.of(definition),
                definition.at("/transient_metadata/enabled").asBoolean(true));
    }

    @Override
    public Reply<Outcome<Authentication.ApiKey>> createKey(Authentication.Basic owner, KeyMark mark) {
        ObjectNode body = JsonNodeFactory.instance
                .objectNode()
                .put("grant_type", "password")
                .put("username", owner.username())
                .put("password", owner.password());
        ArrayNode roles = body.putObject("api_key")
                .put("name", mark.namespace() + "/" + mark.name())
                .putObject("metadata")
                .putObject(MARK)
                .put("namespace", mark.namespace())
                .put("name", mark.name())
                .put("uid", mark.uid())
                .putArray("roles");
        mark.roles().forEach(roles::add);
        // The first key creates the security index.
        return client.ask(Request.post(
                        "/_security/api_key/grant?refresh=true&filter_path=encoded",
                        body.toString(),
                        Created.class,
                        created -> new Authentication.ApiKey(created.encoded()))
                .as(Limits.Kind.SLOW)
                .refusable());
    }

    @Override
    public Reply<Outcome<List<KeyInfo>>> keys(String ownerPrefix) {
        return keys(ownerPrefix, Optional.empty(), new ArrayList<>());
    }

    private Reply<Outcome<List<KeyInfo>>> keys(String ownerPrefix, Optional<JsonNode> after, List<KeyInfo> found) {
        ObjectNode body = JsonNodeFactory.instance.objectNode().put("size", PAGE);
        ArrayNode filter = body.putObject("query").putObject("bool").putArray("filter");
        filter.addObject().putObject("prefix").put("username", ownerPrefix);
        filter.addObject().putObject("term").put("invalidated", false);
        body.putArray("sort").add("creation").add("_doc");
        after.ifPresent(sort -> body.set("search_after", sort));
        Request<List<Key>> request = Request.post(QUERY, body.toString(), Page.class, Page::keys);
        return Outcome.then(client.ask(request.refusable()), page -> {
            page.forEach(key -> found.add(key.info()));
            return page.size() < PAGE || found.size() >= MOST_KEYS
                    ? Outcome.accepted(Reply.answer(List.copyOf(found)))
                    : keys(ownerPrefix, Optional.of(page.getLast().sort()), found);
        });
    }

    @Override
    public Reply<Done> invalidate(List<String> keyIds) {
        Reply<Done> reply = Reply.answer(new Done());
        for (int from = 0; from < keyIds.size(); from += PAGE) {
            List<String> ids = keyIds.subList(from, Math.min(from + PAGE, keyIds.size()));
            reply = reply.then(done -> client.ask(Request.confirmed(
                            Map.of(),
                            typed -> typed.security()
                                            .invalidateApiKey(keys -> keys.ids(ids))
                                            .errorCount()
                                    == 0)
                    .as(Limits.Kind.SLOW)));
        }
        return reply;
    }

    @Override
    public void close() {
        client.close();
    }
}
