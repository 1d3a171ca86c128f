package dev.shardwright.elasticsearch.content;

import static dev.shardwright.elasticsearch.http.ExactNameClient.encoded;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.elasticsearch.answer.Done;
import dev.shardwright.elasticsearch.answer.Outcome;
import dev.shardwright.elasticsearch.answer.Reply;
import dev.shardwright.elasticsearch.definition.Definition;
import dev.shardwright.elasticsearch.definition.HttpDefinitions;
import dev.shardwright.elasticsearch.definition.PolicyWriter;
import dev.shardwright.elasticsearch.http.ExactNameClient;
import dev.shardwright.elasticsearch.http.Limits.Kind;
import dev.shardwright.elasticsearch.http.Request;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Requests about settings, templates, pipelines, policies, roles and the definitions of indices. */
public record HttpContent(ExactNameClient client) implements ContentApi {
    private static final String PATIENT = "?master_timeout=20s";

    /** Unlike the index API, the cluster state does not leave out the indices for which the user has no privilege. */
    private static final String STATE = "/_cluster/state/metadata";

    private static final String FILTER = "?master_timeout=3s&filter_path=metadata.cluster_uuid,";
    private static final String ANY = "&ignore_unavailable=true&expand_wildcards=all";

    private static String path(ContentKind kind) {
        return switch (kind) {
            case LifecyclePolicy -> "/_ilm/policy";
            case Pipeline -> "/_ingest/pipeline";
            case ComponentTemplate -> "/_component_template";
            case IndexTemplate -> "/_index_template";
            case Role -> "/_security/role";
            case RoleMapping -> "/_security/role_mapping";
        };
    }

    @Override
    public Reply<Outcome<Optional<Map<String, JsonNode>>>> objects(ContentKind kind) {
        HttpDefinitions definitions = new HttpDefinitions(client);
        return switch (kind) {
            case LifecyclePolicy -> definitions.definitions(Definition.Kind.LifecyclePolicy);
            case Pipeline -> definitions.definitions(Definition.Kind.Pipeline);
            case ComponentTemplate -> definitions.definitions(Definition.Kind.ComponentTemplate);
            case IndexTemplate -> definitions.definitions(Definition.Kind.IndexTemplate);
            case Role, RoleMapping ->
                client.ask(Request.get(path(kind), ObjectNode.class, answer -> Optional.of(ContentJson.objects(answer)))
                        .accepting(error -> error.isNoSuchRequest() ? Optional.of(Optional.empty()) : Optional.empty())
                        .as(Kind.TABLE)
                        .refusable());
        };
    }

    @Override
    public Reply<Outcome<Done>> putObject(ContentKind kind, String name, ObjectNode body, boolean isNew) {
        String path = path(kind) + "/" + encoded(name);
        return switch (kind) {
            case LifecyclePolicy -> new PolicyWriter(client).put(name, body);
            case Pipeline -> client.askRefusable(Kind.SLOW, Request.put(path + PATIENT, body), name);
            case ComponentTemplate, IndexTemplate ->
                client.askRefusable(Kind.SLOW, Request.put(path + PATIENT + "&create=" + isNew, body), name);
            case Role, RoleMapping ->
                client.askRefusable(
                        Kind.SLOW, Request.post(path, body.toString(), ObjectNode.class, ContentJson::stored), name);
        };
    }

    @Override
    public Reply<Outcome<PolicyWriter.User>> policyUser(List<String> patterns) {
        return new PolicyWriter(client).user(patterns);
    }

    @Override
    public Reply<Outcome<Done>> deleteObject(ContentKind kind, String name) {
        Request<Done> request = Request.delete(path(kind) + "/" + encoded(name), ObjectNode.class, ContentJson::deleted)
                .accepting(error -> error.status() == 404 ? Optional.of(new Done()) : Optional.empty());
        return client.askRefusable(Kind.SLOW, request, name);
    }

    @Override
    public Reply<Outcome<StoredSettings>> clusterSettings() {
        return client.ask(
                Request.get("/_cluster/settings?master_timeout=3s&flat_settings=true", StoredSettings.class, all -> all)
                        .refusable());
    }

    /** A key with * would reset all settings that match it. */
    @Override
    public Reply<Outcome<Done>> putClusterSettings(Map<String, JsonNode> settings) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        body.putObject("persistent").setAll(settings);
        return client.askRefusable(
                Kind.SLOW,
                Request.put("/_cluster/settings" + PATIENT, body),
                settings.keySet().toArray(String[]::new));
    }

    @Override
    public Reply<Outcome<Map<String, StoredIndex>>> indices(List<String> names) {
        String fields = "metadata.indices.*.state,metadata.indices.*.settings,metadata.indices.*.mappings";
        return inParts(
                names,
                part -> Request.get(
                        STATE + "/" + encoded(part) + FILTER + fields + ANY + "&flat_settings=true",
                        ContentJson.Definitions.class,
                        state -> state.named(part)));
    }

    @Override
    public Reply<Outcome<Map<String, Map<String, JsonNode>>>> aliasesOf(List<String> indices) {
        return inParts(
                indices,
                part -> Request.getMap(
                        "/" + encoded(part) + "/_alias", ContentJson.Aliases.class, ContentJson.Aliases::byIndex));
    }

    @Override
    public Reply<Outcome<Map<String, List<String>>>> indicesWith(List<String> aliases) {
        return inParts(
                aliases,
                part -> Request.get(
                        STATE + "/" + encoded(part) + FILTER + "metadata.indices.*.aliases" + ANY,
                        ContentJson.AliasNames.class,
                        ContentJson.AliasNames::byIndex));
    }

    private <T> Reply<Outcome<Map<String, T>>> inParts(
            List<String> names, Function<List<String>, Request<List<Map.Entry<String, T>>>> request) {
        return Outcome.map(
                client.askInParts(names, part -> request.apply(part).as(Kind.TABLE)), entries -> entries.stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (first, same) -> first)));
    }

    @Override
    public Reply<Outcome<Map<String, String>>> deletedIndices() {
        return client.ask(Request.get(
                        STATE + FILTER + "metadata.index-graveyard",
                        ContentJson.Deletions.class,
                        ContentJson.Deletions::lastByName)
                .as(Kind.TABLE)
                .refusable());
    }

    @Override
    public Reply<Outcome<Done>> createIndex(String name, ObjectNode body) {
        String path = "/" + encoded(name) + PATIENT + "&wait_for_active_shards=0";
        return client.askRefusable(Kind.SLOW, Request.put(path, body), name);
    }

    @Override
    public Reply<Outcome<Done>> putIndexSettings(String index, Map<String, JsonNode> settings) {
        ObjectNode body = JsonNodeFactory.instance.objectNode().setAll(settings);
        String[] names =
                Stream.concat(Stream.of(index), settings.keySet().stream()).toArray(String[]::new);
        return client.askRefusable(Kind.SLOW, Request.put("/" + encoded(index) + "/_settings" + PATIENT, body), names);
    }

    @Override
    public Reply<Outcome<Done>> putMappings(String index, ObjectNode mappings) {
        return client.askRefusable(
                Kind.SLOW, Request.put("/" + encoded(index) + "/_mapping" + PATIENT, mappings), index);
    }

    /** In this request, the fields index and alias of a body would replace those in the path. */
    @Override
    public Reply<Outcome<Done>> putAlias(String index, String alias, ObjectNode body) {
        String path = "/" + encoded(index) + "/_alias/" + encoded(alias) + PATIENT;
        return client.askRefusable(
                Kind.SLOW, Request.put(path, body.deepCopy().remove(List.of("index", "alias"))), index, alias);
    }
}
