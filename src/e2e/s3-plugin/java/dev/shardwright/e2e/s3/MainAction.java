package dev.shardwright.e2e.s3;

import java.io.IOException;
import java.util.List;
import org.elasticsearch.Build;
import org.elasticsearch.action.admin.cluster.state.ClusterStateRequest;
import org.elasticsearch.action.admin.cluster.state.ClusterStateResponse;
import org.elasticsearch.action.support.master.MasterNodeReadRequest;
import org.elasticsearch.client.internal.node.NodeClient;
import org.elasticsearch.core.TimeValue;
import org.elasticsearch.rest.BaseRestHandler;
import org.elasticsearch.rest.RestRequest;
import org.elasticsearch.rest.RestResponse;
import org.elasticsearch.rest.RestStatus;
import org.elasticsearch.rest.action.RestBuilderListener;
import org.elasticsearch.xcontent.XContentBuilder;

/** Handles {@code GET /}, from which clients read the version. As in Elasticsearch, it needs the privilege monitor. */
final class MainAction extends BaseRestHandler {
    @Override
    public String getName() {
        return "main_action";
    }

    @Override
    public List<Route> routes() {
        return List.of(new Route(RestRequest.Method.GET, "/"));
    }

    @Override
    protected RestChannelConsumer prepareRequest(RestRequest request, NodeClient client) {
        ClusterStateRequest state =
                new ClusterStateRequest(TimeValue.timeValueSeconds(30)).clear().metadata(true);
        // Elasticsearch answers without a master. In version 9, this request is always local, and has another type.
        if ((Object) state instanceof MasterNodeReadRequest<?> ofVersion8) {
            ofVersion8.local(true);
        }
        return channel -> client.admin().cluster().state(state, new RestBuilderListener<>(channel) {
            @Override
            public RestResponse buildResponse(ClusterStateResponse answer, XContentBuilder body) throws IOException {
                body.startObject()
                        .field("cluster_name", answer.getClusterName().value())
                        .field("cluster_uuid", answer.getState().metadata().clusterUUID())
                        .startObject("version")
                        .field("number", Build.current().version())
                        .field("build_flavor", "default")
                        .endObject()
                        .field("tagline", "You Know, for Search")
                        .endObject();
                return new RestResponse(RestStatus.OK, body);
            }
        });
    }
}
