package dev.shardwright.operator.metrics;

import java.util.List;
import java.util.stream.Collectors;

/** The responses of Elasticsearch 9 to the requests for metrics, for a cluster of three nodes. */
final class NodeStats {
    static final String HEALTH = """
            {"cluster_name":"search","status":"yellow","timed_out":false,"number_of_nodes":3,"number_of_data_nodes":2,
             "active_primary_shards":7,"active_shards":12,"relocating_shards":0,"initializing_shards":1,
             "unassigned_shards":1,"unassigned_primary_shards":0,"delayed_unassigned_shards":1,
             "number_of_pending_tasks":2,"number_of_in_flight_fetch":0,"task_max_waiting_in_queue_millis":15,
             "active_shards_percent_as_number":85.7}
            """;
    static final String SETTINGS = """
            {"persistent":{"cluster.max_shards_per_node":"1200"},"transient":{},
             "defaults":{"cluster.routing.allocation.enable":"all"}}
            """;
    static final String NODES = """
            {"nodes":{"a":%s,"b":%s,"c":%s}}
            """.formatted(
                    node("search-master-0", "[\"master\"]"),
                    node("search-hot-0", "[\"data_hot\",\"data_content\",\"ingest\"]"),
                    node("search-frozen-0", "[\"data_frozen\"]"));

    private NodeStats() {}

    private static String node(String name, String roles) {
        return """
                {"name":"%s","host":"10.0.0.7","roles":%s,
                 "indices":{"docs":{"count":5,"deleted":1},"store":{"size_in_bytes":900},
                   "indexing":{"index_total":8,"index_time_in_millis":1500,"delete_total":1,"delete_time_in_millis":2,
                     "is_throttled":false,"throttle_time_in_millis":0},
                   "get":{"total":3,"time_in_millis":1,"exists_total":2,"exists_time_in_millis":1,"missing_total":1,
                     "missing_time_in_millis":0},
                   "search":{"query_total":4,"query_time_in_millis":30,"fetch_total":4,"fetch_time_in_millis":3,
                     "scroll_total":0,"scroll_time_in_millis":0,"suggest_total":0,"suggest_time_in_millis":0},
                   "merges":{"current":0,"current_size_in_bytes":0,"total":1,"total_time_in_millis":9,"total_docs":5,
                     "total_size_in_bytes":700,"total_throttled_time_in_millis":0},
                   "refresh":{"total":6,"total_time_in_millis":20},"flush":{"total":2,"total_time_in_millis":11},
                   "query_cache":{"memory_size_in_bytes":0,"total_count":3,"hit_count":2,"miss_count":1,"cache_size":1,
                     "cache_count":1,"evictions":0},
                   "request_cache":{"memory_size_in_bytes":0,"evictions":0,"hit_count":1,"miss_count":2},
                   "fielddata":{"memory_size_in_bytes":0,"evictions":0},
                   "segments":{"count":3,"memory_in_bytes":0,"index_writer_memory_in_bytes":0,
                     "version_map_memory_in_bytes":0,"fixed_bit_set_memory_in_bytes":48},
                   "translog":{"operations":4,"size_in_bytes":600}},
                 "os":{"cpu":{"percent":12,"load_average":{"1m":0.52,"5m":0.4,"15m":0.3}},
                   "mem":{"free_in_bytes":100,"used_in_bytes":300}},
                 "process":{"open_file_descriptors":400,"max_file_descriptors":65536,
                   "cpu":{"percent":3,"total_in_millis":90500},"mem":{"total_virtual_in_bytes":9999}},
                 "jvm":{"uptime_in_millis":60000,
                   "mem":{"heap_used_in_bytes":600,"heap_committed_in_bytes":1000,"heap_max_in_bytes":1000,
                     "non_heap_used_in_bytes":80,"non_heap_committed_in_bytes":90,"pools":{%s}},
                   "gc":{"collectors":{%s}},
                   "buffer_pools":{"direct":{"used_in_bytes":8},"mapped":{"used_in_bytes":7}}},
                 "thread_pool":{%s},
                 "fs":{"total":{"total_in_bytes":1000,"free_in_bytes":300,"available_in_bytes":250},
                   "io_stats":{"total":{"read_operations":5,"write_operations":6,"read_kilobytes":7,"write_kilobytes":8}}},
                 "transport":{"rx_count":10,"rx_size_in_bytes":2000,"tx_count":11,"tx_size_in_bytes":2100},
                 "breakers":{%s}}
                """.formatted(
                        name,
                        roles,
                        each(
                                List.of("young", "survivor", "old"),
                                "{\"used_in_bytes\":1,\"max_in_bytes\":0,\"peak_used_in_bytes\":2,\"peak_max_in_bytes\":0}"),
                        each(
                                List.of("young", "old", "G1 Concurrent GC"),
                                "{\"collection_count\":4,\"collection_time_in_millis\":250}"),
                        each(
                                List.of("write", "search", "management", "refresh", "ml_utility"),
                                "{\"threads\":2,\"queue\":1,\"active\":1,\"rejected\":3,\"largest\":2,\"completed\":99}"),
                        each(
                                List.of("parent", "request", "fielddata", "inflight_requests", "model_inference"),
                                "{\"limit_size_in_bytes\":950,\"estimated_size_in_bytes\":20,\"overhead\":1.0,\"tripped\":1}"));
    }

    private static String each(List<String> names, String value) {
        return names.stream().map(name -> "\"" + name + "\":" + value).collect(Collectors.joining(","));
    }
}
