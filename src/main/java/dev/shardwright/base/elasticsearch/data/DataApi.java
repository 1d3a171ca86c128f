package dev.shardwright.base.elasticsearch.data;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.content.ContentApi;
import dev.shardwright.base.elasticsearch.content.ContentKind;
import dev.shardwright.base.elasticsearch.content.StoredSettings;
import dev.shardwright.base.elasticsearch.definition.Definition;
import dev.shardwright.base.elasticsearch.definition.DefinitionApi;
import dev.shardwright.base.elasticsearch.index.IndexApi;
import dev.shardwright.base.elasticsearch.index.LifecycleApi;
import dev.shardwright.base.elasticsearch.index.SwapApi;
import dev.shardwright.base.elasticsearch.inventory.InventoryApi;
import dev.shardwright.base.elasticsearch.layout.LayoutApi;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotApi;
import dev.shardwright.base.elasticsearch.target.Target;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** All requests about the data of a cluster: indices and snapshots. */
public interface DataApi extends SnapshotApi, IndexApi, LifecycleApi, SwapApi {

    /** The requests about pipelines, templates and policies, on the same connection. */
    DefinitionApi definitionApi();

    /** The index templates by name; empty if the server has no such templates, or the user may not read them. */
    default Reply<Optional<Map<String, JsonNode>>> indexTemplates() {
        Reply<Outcome<Optional<Map<String, JsonNode>>>> reply =
                definitionApi().definitions(Definition.Kind.IndexTemplate);
        if (reply instanceof Reply.Failure<?> failure && failure.problem() == FailureKind.FORBIDDEN) {
            return Reply.answer(Optional.empty());
        }
        return reply.then(outcome -> Reply.answer(
                outcome instanceof Outcome.Accepted<Optional<Map<String, JsonNode>>>(var templates)
                        ? templates
                        : Optional.empty()));
    }

    /** The requests of a ClusterContent, on the same connection. */
    ContentApi contentApi();

    /** The requests for a copy of documents, on the same connection. */
    LayoutApi layoutApi();

    /** The requests for scripts, users, roles and privileges, on the same connection. */
    InventoryApi inventoryApi();

    /** The definitions of the aliases of these indices, by index and alias. The indices must exist. */
    default Reply<Outcome<Map<String, Map<String, JsonNode>>>> aliasDefinitions(List<String> indices) {
        return contentApi().aliasesOf(indices);
    }

    /** The cluster settings that were set by the API. */
    default Reply<Outcome<StoredSettings>> storedSettings() {
        return contentApi().clusterSettings();
    }

    /** Sets persistent cluster settings. A null node removes a setting. */
    default Reply<Outcome<Done>> putPersistentSettings(Map<String, JsonNode> settings) {
        return contentApi().putClusterSettings(settings);
    }

    /** The definitions of all ingest pipelines, by name. */
    default Reply<Outcome<Map<String, JsonNode>>> pipelines() {
        return Outcome.map(definitionApi().definitions(Definition.Kind.Pipeline), all -> all.orElse(Map.of()));
    }

    /** Deletes an ingest pipeline, if it exists. */
    default Reply<Outcome<Done>> deletePipeline(String name) {
        return contentApi().deleteObject(ContentKind.Pipeline, name);
    }

    /** Replaces an ingest pipeline by one that refuses each document with this message. */
    default Reply<Outcome<Done>> putFailingPipeline(String name, String message) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        body.putArray("processors").addObject().putObject("fail").put("message", message);
        return contentApi().putObject(ContentKind.Pipeline, name, body, false);
    }

    /** A client that keeps its connections open between requests. */
    interface Connection extends DataApi, AutoCloseable {

        /** Sends the next requests to another target. Requests in progress are not affected. */
        void retarget(Target target);

        /** Cancels requests in progress and closes all connections. Later requests fail with UNREACHABLE. */
        @Override
        void close();
    }
}
