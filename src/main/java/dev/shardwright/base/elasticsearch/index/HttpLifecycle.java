package dev.shardwright.base.elasticsearch.index;

import co.elastic.clients.elasticsearch.indices.ForcemergeRequest;
import co.elastic.clients.elasticsearch.indices.ModifyDataStreamRequest;
import co.elastic.clients.elasticsearch.indices.RolloverRequest;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.HandoverStatus;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Outcome.Accepted;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.answer.Reply.Answer;
import dev.shardwright.base.elasticsearch.cluster.ClusterHealth;
import dev.shardwright.base.elasticsearch.cluster.HealthReader;
import dev.shardwright.base.elasticsearch.http.ExactNameClient;
import dev.shardwright.base.elasticsearch.http.Limits.Kind;
import dev.shardwright.base.elasticsearch.http.Request;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Requests about old indices. */
public interface HttpLifecycle extends LifecycleApi {
    /** The connection to the cluster. */
    ExactNameClient client();

    /** Reads the metadata of this cluster. */
    MetadataReads metadata();

    @Override
    default Reply<ClusterHealth> health() {
        return HealthReader.of(client()::ask).read();
    }

    @Override
    default Reply<Boolean> isMerging() {
        return client().ask(Request.get(
                "/_tasks?actions=indices:admin/forcemerge*", LifecycleJson.Tasks.class, LifecycleJson.Tasks::any));
    }

    /** Each write of a document, also a single one or one by query, reaches its shard as bulk[s]; that of a follower index as bulk_shard_operations[s]. */
    @Override
    default Reply<Boolean> isWriting() {
        return client().ask(Request.get(
                        "/_tasks?actions=indices:data/write/bulk*%5Bs%5D*",
                        LifecycleJson.Tasks.class, LifecycleJson.Tasks::any)
                .as(Kind.TABLE));
    }

    /** Without such work, the filter leaves only the UUID. */
    @Override
    default Reply<Boolean> isChangingRepository() {
        return client().ask(Request.get(
                "/_cluster/state/customs?master_timeout=3s&filter_path=cluster_uuid,snapshots.snapshots.repository,snapshot_deletions.snapshot_deletions.repository",
                LifecycleJson.RepositoryWork.class,
                LifecycleJson.RepositoryWork::any));
    }

    @Override
    default Reply<Outcome<Done>> merge(String index) {
        var merge = ForcemergeRequest.of(request -> request.index(index).maxNumSegments(1L));
        return client().askRefusable(
                        Kind.SLOW,
                        Request.checked(
                                ForcemergeRequest._ENDPOINT,
                                merge,
                                IndexJson.Shards.class,
                                IndexJson.Shards::refreshed),
                        index);
    }

    @Override
    default Reply<Outcome<List<IndexSegments>>> segments(List<String> indices) {
        return client().askInParts(indices, part -> Request.get(
                        "/" + ExactNameClient.encoded(part) + "/_stats/segments,store?level=shards"
                                + "&filter_path=_shards,indices.*.shards.*.routing.node,"
                                + "indices.*.shards.*.segments.count,indices.*.shards.*.store.size_in_bytes",
                        LifecycleJson.Segments.class,
                        LifecycleJson.Segments::list)
                .as(Kind.SLOW));
    }

    @Override
    default Reply<Outcome<Map<String, Instant>>> rollovers(List<String> indices) {
        return Outcome.map(
                metadata().of(indices, "metadata.indices.*.rollover_info.*.time", LifecycleJson.Rollovers.class),
                parts -> {
                    Map<String, Instant> all = new HashMap<>();
                    parts.forEach(part -> all.putAll(part.latest()));
                    return all;
                });
    }

    @Override
    default Reply<Outcome<Map<String, PolicyState>>> policyStates(List<String> indices) {
        String fields = Stream.of(
                        "phase_definition",
                        "phase",
                        "action",
                        "step",
                        "failed_step",
                        "step_time",
                        "creation_date",
                        "shrink_index_name",
                        "rollup_index_name")
                .map("metadata.indices.*.ilm."::concat)
                .collect(Collectors.joining(","));
        return Outcome.map(metadata().of(indices, fields, LifecycleJson.States.class), parts -> {
            Map<String, PolicyState> all = new HashMap<>();
            parts.forEach(part -> all.putAll(part.byIndex()));
            return all;
        });
    }

    @Override
    default Reply<Outcome<Done>> moveToStep(String index, PolicyState from, Optional<String> to) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        ObjectNode action = body.objectNode().put("phase", from.phase()).put("action", from.action());
        body.set("current_step", action.deepCopy().put("name", from.step()));
        to.ifPresent(name -> action.put("name", name));
        body.set("next_step", action);
        return client().askRefusable(
                        Kind.SLOW,
                        Request.post(
                                "/_ilm/move/" + ExactNameClient.encoded(index),
                                body.toString(),
                                LifecycleJson.Moved.class,
                                LifecycleJson.Moved::done),
                        index);
    }

    @Override
    default Reply<Outcome<Boolean>> arePoliciesRunning() {
        return client().ask(Request.get("/_ilm/status", LifecycleJson.Mode.class, LifecycleJson.Mode::isRunning)
                .refusable());
    }

    /** A server without the module answers 400 or 405. */
    @Override
    default Reply<Boolean> isStopped(HandoverStatus.Policies policies) {
        String path = policies == HandoverStatus.Policies.ILM ? "/_ilm/status" : "/_slm/status";
        return client().ask(Request.get(path, LifecycleJson.Mode.class, mode -> !mode.isRunning())
                .accepting(error ->
                        error.status() == 400 || error.status() == 405 ? Optional.of(false) : Optional.empty()));
    }

    @Override
    default Reply<Outcome<Done>> addBackingIndex(String stream, String index, Optional<String> replaced) {
        var modify = ModifyDataStreamRequest.of(request -> {
            replaced.ifPresent(name -> request.actions(action -> action.removeBackingIndex(
                    member -> member.dataStream(stream).index(name))));
            return request.actions(action ->
                    action.addBackingIndex(member -> member.dataStream(stream).index(index)));
        });
        return client().askRefusable(
                        Kind.SLOW,
                        Request.confirmed(
                                Map.of(),
                                es -> es.indices().modifyDataStream(modify).acknowledged()),
                        Stream.concat(Stream.of(stream, index), replaced.stream())
                                .toArray(String[]::new));
    }

    @Override
    default Reply<Outcome<Done>> removePolicy(String index) {
        return client().askRefusable(
                        Kind.SLOW,
                        Request.confirmed(Map.of(), es -> !es.ilm()
                                .removePolicy(remove -> remove.index(index))
                                .hasFailures()),
                        index);
    }

    @Override
    default Reply<Outcome<String>> rollOverTarget(String target) {
        var rollover =
                RolloverRequest.of(request -> request.alias(target).waitForActiveShards(shards -> shards.count(0)));
        return client().askRefusable(
                        Kind.SLOW,
                        Request.checked(
                                RolloverRequest._ENDPOINT,
                                rollover,
                                LifecycleJson.RolledOver.class,
                                LifecycleJson.RolledOver::confirmed),
                        target);
    }

    @Override
    default Reply<Outcome<String>> rollOverAs(String alias, String name) {
        String path = "/" + ExactNameClient.encoded(alias) + "/_rollover/" + ExactNameClient.encoded(name)
                + "?master_timeout=20s&timeout=20s&wait_for_active_shards=0";
        return client().askRefusable(
                        Kind.SLOW,
                        Request.post(path, "{}", LifecycleJson.RolledOver.class, LifecycleJson.RolledOver::confirmed),
                        alias);
    }

    /**
     * Reads the ISM policies at the path of OpenSearch, and then at the older path of Amazon's service with
     * Elasticsearch. Elasticsearch itself has neither, and no such policies.
     */
    @Override
    default Reply<Outcome<List<IndexPolicy>>> policies(List<String> indices) {
        Reply<Outcome<List<IndexPolicy>>> now = policies("/_plugins", indices);
        Reply<Outcome<List<IndexPolicy>>> reply = isNone(now) ? policies("/_opendistro", indices) : now;
        return isNone(reply)
                ? Reply.answer(new Accepted<>(indices.stream()
                        .map(index -> new IndexPolicy(index, Optional.empty()))
                        .toList()))
                : reply;
    }

    private Reply<Outcome<List<IndexPolicy>>> policies(String plugins, List<String> indices) {
        return client().askInParts(indices, part -> Request.getMap(
                        plugins + "/_ism/explain/" + ExactNameClient.encoded(part),
                        JsonNode.class,
                        explained -> LifecycleJson.policies(explained, part))
                .accepting(error -> error.isNoSuchRequest() ? Optional.of(List.of()) : Optional.empty())
                .as(Kind.SLOW));
    }

    /**
     * Whether the server does not have the path. An empty list stands for that, because a real answer is never empty.
     */
    private static boolean isNone(Reply<Outcome<List<IndexPolicy>>> reply) {
        return reply instanceof Answer<Outcome<List<IndexPolicy>>>(Accepted<List<IndexPolicy>>(var list))
                && list.isEmpty();
    }

    @Override
    default Reply<Outcome<List<NewestDate>>> newestDates(List<String> indices, String field) {
        return client().askInParts(indices, part -> Request.post(
                        "/" + ExactNameClient.encoded(part) + "/_search?allow_partial_search_results=false",
                        newest(field, part.size()).toString(),
                        LifecycleJson.Dates.class,
                        LifecycleJson.Dates::list)
                .as(Kind.SLOW));
    }

    private static ObjectNode newest(String field, int indices) {
        ObjectNode search = JsonNodeFactory.instance.objectNode().put("size", 0).put("track_total_hits", false);
        ObjectNode byIndex = search.putObject("aggs").putObject("indices");
        byIndex.putObject("terms").put("field", "_index").put("size", indices);
        byIndex.putObject("aggs")
                .putObject("newest")
                .putObject("max")
                .put("field", field)
                .put("format", "strict_date_optional_time");
        return search;
    }
}
