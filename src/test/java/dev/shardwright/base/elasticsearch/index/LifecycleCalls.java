package dev.shardwright.base.elasticsearch.index;

import static dev.shardwright.base.elasticsearch.DataCall.quick;
import static dev.shardwright.base.elasticsearch.DataCall.slow;

import dev.shardwright.base.elasticsearch.DataCall;
import dev.shardwright.base.elasticsearch.SnapshotAnswers;
import dev.shardwright.base.elasticsearch.data.DataApi;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The calls for the index lifecycle, and responses of several servers, shortened. */
public final class LifecycleCalls {
    static final String HEALTH = """
            {"cluster_name":"lab","status":"yellow","timed_out":false,"number_of_nodes":3,"number_of_data_nodes":2,
            "active_primary_shards":7,"active_shards":11,"relocating_shards":1,"initializing_shards":2,
            "unassigned_shards":3,"delayed_unassigned_shards":0,"number_of_pending_tasks":0}""";

    static final String TASKS = """
            {"nodes":{"W7bNoHEnTAm":{"name":"a2","transport_address":"10.0.0.2:9300","tasks":{"W7bNoHEnTAm:418":
            {"node":"W7bNoHEnTAm","id":418,"type":"transport","action":"indices:admin/forcemerge",
            "running_time_in_nanos":161112867379,"cancellable":false,"headers":{}}}}}}""";

    /** Two shards of one index on the same node, and a copy on another one. */
    static final String SEGMENTS = """
            {"_shards":{"total":3,"successful":3,"failed":0},"indices":{"a":{"shards":{
            "0":[{"routing":{"node":"n1"},"segments":{"count":4},"store":{"size_in_bytes":9000000000}},
            {"routing":{"node":"n2"},"segments":{"count":7},"store":{"size_in_bytes":8000000000}}],
            "1":[{"routing":{"node":"n1"},"segments":{"count":1},"store":{"size_in_bytes":1000000000}}]}}}}""";

    static final String ROLLOVERS = """
            {"metadata":{"cluster_uuid":"k3ozFkIASrq","indices":{"a":{"rollover_info":{"x":{"time":1795326401588},
            "y":{"time":1795326400000}}}}}}""";

    /** From 8.15.1 with its own ILM, after a restore without the policies. */
    static final String STATES = """
            {"metadata":{"cluster_uuid":"k3ozFkIASrq","indices":{"a":{"ilm":{
            "phase_definition":"{\\"policy\\":\\"month\\",\\"version\\":1,\\"modified_date_in_millis\\":1799392562050}",
            "phase":"hot",
            "action":"complete","step":"complete","creation_date":"1799392564407","step_time":"1799392564589"}}}}}""";

    static final String ROLLED_OVER = """
            {"acknowledged":true,"shards_acknowledged":true,"old_index":".ds-logs-2027.01.08-000002",
            "new_index":".ds-logs-2027.01.08-000003","rolled_over":true,"dry_run":false,"lazy":false,"conditions":{}}""";

    static final String POLICIES = """
            {"a":{"index.plugins.index_state_management.policy_id":"hot-warm",
            "index.opendistro.index_state_management.policy_id":"hot-warm","index":"a","policy_id":"hot-warm",
            "enabled":true},
            "b":{"index.plugins.index_state_management.policy_id":null,
            "index.opendistro.index_state_management.policy_id":null,"enabled":null},"total_managed_indices":1}""";

    /** One index has no date in this field. */
    static final String DATES = """
            {"took":1,"timed_out":false,"_shards":{"total":2,"successful":2,"skipped":0,"failed":0},
            "hits":{"max_score":null,"hits":[]},"aggregations":{"indices":{"doc_count_error_upper_bound":0,
            "sum_other_doc_count":0,"buckets":[{"key":"a","doc_count":3,"newest":{"value":1.795326401588E12,
            "value_as_string":"2026-11-22T05:46:41.588Z"}},{"key":"b","doc_count":1,"newest":{"value":null}}]}}}""";

    private LifecycleCalls() {}

    public static Stream<DataCall> all() {
        return Stream.of(
                quick("health", DataApi::health, "GET /_cluster/health?master_timeout=3s&timeout=3s ", HEALTH),
                quick("merges", DataApi::isMerging, "GET /_tasks?actions=indices:admin/forcemerge* ", TASKS),
                slow(
                        "merge",
                        api -> api.merge("a b"),
                        "POST /a%20b/_forcemerge?max_num_segments=1 ",
                        SnapshotAnswers.REFRESHED),
                slow(
                        "segments",
                        api -> api.segments(List.of("a")),
                        "GET /a/_stats/segments,store?level=shards&filter_path=_shards,"
                                + "indices.*.shards.*.routing.node,indices.*.shards.*.segments.count,"
                                + "indices.*.shards.*.store.size_in_bytes ",
                        SEGMENTS),
                slow(
                        "rollovers",
                        api -> api.rollovers(List.of("a")),
                        "GET /_cluster/state/version,metadata/a?ignore_unavailable=true&expand_wildcards=all"
                                + "&master_timeout=3s&flat_settings=true&filter_path=state_uuid,metadata.cluster_uuid,"
                                + "metadata.indices.*.rollover_info.*.time ",
                        ROLLOVERS),
                slow(
                        "states of ILM",
                        api -> api.policyStates(List.of("a")),
                        "GET /_cluster/state/version,metadata/a?ignore_unavailable=true&expand_wildcards=all"
                                + "&master_timeout=3s&flat_settings=true&filter_path=state_uuid,metadata.cluster_uuid,"
                                + "metadata.indices.*.ilm.phase_definition,metadata.indices.*.ilm.phase,"
                                + "metadata.indices.*.ilm.action,metadata.indices.*.ilm.step,"
                                + "metadata.indices.*.ilm.failed_step,metadata.indices.*.ilm.step_time,"
                                + "metadata.indices.*.ilm.creation_date,metadata.indices.*.ilm.shrink_index_name,"
                                + "metadata.indices.*.ilm.rollup_index_name ",
                        STATES),
                slow(
                        "another backing index",
                        api -> api.addBackingIndex("logs", "a", Optional.of("b")),
                        "POST /_data_stream/_modify {\"actions\":[{\"remove_backing_index\":{\"data_stream\":\"logs\",\"index\":\"b\"}},"
                                + "{\"add_backing_index\":{\"data_stream\":\"logs\",\"index\":\"a\"}}]}",
                        "{\"acknowledged\":true}"),
                slow(
                        "removal of a policy",
                        api -> api.removePolicy("a"),
                        "POST /a/_ilm/remove ",
                        "{\"has_failures\":false,\"failed_indexes\":[]}"),
                slow(
                        "rollover",
                        api -> api.rollOverTarget("logs"),
                        "POST /logs/_rollover?wait_for_active_shards=0 ",
                        ROLLED_OVER),
                slow("policies", api -> api.policies(List.of("a", "b")), "GET /_plugins/_ism/explain/a,b ", POLICIES),
                slow(
                        "newest dates",
                        api -> api.newestDates(List.of("a", "b"), "@timestamp"),
                        "POST /a,b/_search?allow_partial_search_results=false {\"size\":0,\"track_total_hits\":false,"
                                + "\"aggs\":{\"indices\":{\"terms\":{\"field\":\"_index\",\"size\":2},\"aggs\":"
                                + "{\"newest\":{\"max\":{\"field\":\"@timestamp\","
                                + "\"format\":\"strict_date_optional_time\"}}}}}}",
                        DATES));
    }
}
