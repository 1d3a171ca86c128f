package dev.shardwright.e2e.modules;

import java.util.Map;
import org.elasticsearch.cluster.ClusterState;
import org.elasticsearch.cluster.metadata.DataStream;
import org.elasticsearch.cluster.metadata.IndexMetadata;
import org.elasticsearch.cluster.metadata.Metadata;

/** Up to 9.0, data streams and indices belong to the metadata of the cluster. */
final class StreamMetadata {
    private StreamMetadata() {}

    static Map<String, DataStream> streams(ClusterState state) {
        return state.metadata().dataStreams();
    }

    static Iterable<IndexMetadata> indices(ClusterState state) {
        return state.metadata();
    }

    static ClusterState without(ClusterState state, String stream) {
        return ClusterState.builder(state)
                .metadata(Metadata.builder(state.metadata()).removeDataStream(stream))
                .build();
    }
}
