package dev.shardwright.e2e.modules;

import java.util.Map;
import org.elasticsearch.cluster.ClusterState;
import org.elasticsearch.cluster.metadata.DataStream;
import org.elasticsearch.cluster.metadata.IndexMetadata;
import org.elasticsearch.cluster.metadata.ProjectId;
import org.elasticsearch.cluster.metadata.ProjectMetadata;

/** From 9.1, data streams and indices belong to a project. */
final class StreamMetadata {
    private StreamMetadata() {}

    static Map<String, DataStream> streams(ClusterState state) {
        return state.metadata().getProject(ProjectId.DEFAULT).dataStreams();
    }

    static Iterable<IndexMetadata> indices(ClusterState state) {
        return state.metadata().getProject(ProjectId.DEFAULT);
    }

    static ClusterState without(ClusterState state, String stream) {
        ProjectMetadata project = state.metadata().getProject(ProjectId.DEFAULT);
        return ClusterState.builder(state)
                .putProjectMetadata(ProjectMetadata.builder(project).removeDataStream(stream))
                .build();
    }
}
