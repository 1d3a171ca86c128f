package dev.shardwright.e2e.modules;

import java.util.function.UnaryOperator;
import org.elasticsearch.action.ActionListener;
import org.elasticsearch.action.ActionType;
import org.elasticsearch.action.support.ActionFilters;
import org.elasticsearch.cluster.ClusterState;
import org.elasticsearch.cluster.ClusterStateUpdateTask;
import org.elasticsearch.cluster.block.ClusterBlockException;
import org.elasticsearch.cluster.block.ClusterBlockLevel;
import org.elasticsearch.cluster.metadata.IndexNameExpressionResolver;
import org.elasticsearch.cluster.service.ClusterService;
import org.elasticsearch.common.Priority;
import org.elasticsearch.common.io.stream.Writeable.Reader;
import org.elasticsearch.injection.guice.Inject;
import org.elasticsearch.tasks.Task;
import org.elasticsearch.transport.TransportService;

/** An action that runs on the elected master. Methods without {@code @Override} exist in some versions only. */
public abstract class MapAction extends MasterAction<MapRequest, MapResponse> {
    /** The services of the node that every action needs. */
    public static final class Services {
        private final TransportService transport;
        private final ClusterService cluster;
        private final ActionFilters filters;
        private final IndexNameExpressionResolver resolver;

        @Inject
        public Services(
                TransportService transport,
                ClusterService cluster,
                ActionFilters filters,
                IndexNameExpressionResolver resolver) {
            this.transport = transport;
            this.cluster = cluster;
            this.filters = filters;
            this.resolver = resolver;
        }
    }

    MapAction(ActionType<MapResponse> type, Services node) {
        super(
                type.name(),
                node.transport,
                node.cluster,
                node.filters,
                node.resolver,
                MapRequest::new,
                MapResponse::new);
    }

    @SuppressWarnings("unchecked")
    static ActionType<MapResponse> type(String name) {
        Reader<MapResponse> reader = MapResponse::new;
        return Calls.create(ActionType.class, name, reader);
    }

    protected abstract void masterOperation(MapRequest request, ClusterState state, ActionListener<MapResponse> answer);

    @Override
    protected void masterOperation(
            Task task, MapRequest request, ClusterState state, ActionListener<MapResponse> answer) {
        masterOperation(request, state, answer);
    }

    @Override
    protected ClusterBlockException checkBlock(MapRequest request, ClusterState state) {
        return state.blocks().globalBlockedException(ClusterBlockLevel.METADATA_WRITE);
    }

    /** Changes the cluster state, and continues when the change is published. A failure becomes the answer. */
    @SuppressWarnings({"unused", "EffectivelyPrivate"})
    final void update(UnaryOperator<ClusterState> change, ActionListener<?> answer, Runnable next) {
        // The methods with a source are those of 7.17.
        ClusterStateUpdateTask task = new ClusterStateUpdateTask(Priority.URGENT) {
            @Override
            public ClusterState execute(ClusterState state) {
                return change.apply(state);
            }

            public void clusterStateProcessed(ClusterState before, ClusterState after) {
                next.run();
            }

            public void clusterStateProcessed(String source, ClusterState before, ClusterState after) {
                next.run();
            }

            public void onFailure(Exception e) {
                answer.onFailure(e);
            }

            public void onFailure(String source, Exception e) {
                answer.onFailure(e);
            }
        };
        Calls.invoke(clusterService, "submit(Unbatched)?StateUpdateTask", actionName, task);
    }

    /** Acknowledges the request when another step has succeeded. */
    static <T> ActionListener<T> acknowledging(ActionListener<MapResponse> answer) {
        return answer.map(done -> MapResponse.acknowledged());
    }
}
