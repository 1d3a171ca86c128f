package dev.shardwright.e2e.modules;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.elasticsearch.action.ActionListener;
import org.elasticsearch.action.ActionType;
import org.elasticsearch.action.admin.indices.delete.DeleteIndexRequest;
import org.elasticsearch.action.datastreams.ModifyDataStreamsAction;
import org.elasticsearch.client.internal.Client;
import org.elasticsearch.client.internal.OriginSettingClient;
import org.elasticsearch.cluster.ClusterState;
import org.elasticsearch.cluster.metadata.DataStream;
import org.elasticsearch.cluster.metadata.DataStreamAction;
import org.elasticsearch.cluster.metadata.MetadataCreateDataStreamService;
import org.elasticsearch.cluster.metadata.MetadataCreateDataStreamService.CreateDataStreamClusterStateUpdateRequest;
import org.elasticsearch.cluster.metadata.MetadataDataStreamsService;
import org.elasticsearch.common.regex.Regex;
import org.elasticsearch.core.TimeValue;
import org.elasticsearch.index.Index;
import org.elasticsearch.index.IndexNotFoundException;
import org.elasticsearch.injection.guice.Inject;

/** The routes below /_data_stream. The server itself has the data streams, but no route to them. */
public final class DataStreams {
    static final ActionType<MapResponse> CREATE = MapAction.type("cluster:admin/test/data_stream/create");
    static final ActionType<MapResponse> GET = MapAction.type("cluster:monitor/test/data_stream/get");
    static final ActionType<MapResponse> MODIFY = MapAction.type("cluster:admin/test/data_stream/modify");
    static final ActionType<MapResponse> DELETE = MapAction.type("cluster:admin/test/data_stream/delete");

    private static final TimeValue TIMEOUT = TimeValue.timeValueSeconds(30);

    private DataStreams() {}

    /** The streams of a request. A wildcard matches hidden streams only if the request asks for them. */
    private static List<DataStream> matching(MapRequest request, ClusterState state) {
        boolean hidden = request.text("expand_wildcards").orElse("").matches(".*(all|hidden).*");
        Map<String, DataStream> all = StreamMetadata.streams(state);
        Map<String, DataStream> found = new TreeMap<>();
        for (String name : request.text("name").orElse("*").split(",", -1)) {
            if (Regex.isSimpleMatchPattern(name)) {
                all.values().stream()
                        .filter(stream -> Regex.simpleMatch(name, stream.getName()) && (hidden || !stream.isHidden()))
                        .forEach(stream -> found.put(stream.getName(), stream));
            } else if (all.containsKey(name)) {
                found.put(name, all.get(name));
            } else {
                throw new IndexNotFoundException(name);
            }
        }
        return List.copyOf(found.values());
    }

    /** Creates a stream for which a template exists. */
    public static final class Create extends MapAction {
        private final MetadataCreateDataStreamService streams;

        @Inject
        public Create(Services node, MetadataCreateDataStreamService streams) {
            super(CREATE, node);
            this.streams = streams;
        }

        @Override
        protected void masterOperation(MapRequest request, ClusterState state, ActionListener<MapResponse> answer) {
            var creation = Calls.create(CreateDataStreamClusterStateUpdateRequest.class, request.required("name"));
            Calls.invokeIfPresent(creation, "ackTimeout", TIMEOUT);
            streams.createDataStream(creation, acknowledging(answer));
        }
    }

    /** Lists streams with their backing indices. */
    public static final class Get extends MapAction {
        @Inject
        public Get(Services node) {
            super(GET, node);
        }

        @Override
        protected void masterOperation(MapRequest request, ClusterState state, ActionListener<MapResponse> answer) {
            List<Object> streams = new ArrayList<>();
            for (DataStream stream : matching(request, state)) {
                List<Object> indices = new ArrayList<>();
                stream.getIndices()
                        .forEach(i -> indices.add(
                                new HashMap<>(Map.of("index_name", i.getName(), "index_uuid", i.getUUID()))));
                Map<String, Object> json = new LinkedHashMap<>();
                json.put("name", stream.getName());
                json.put("indices", indices);
                json.put("generation", stream.getGeneration());
                json.put("hidden", stream.isHidden());
                json.put("system", stream.isSystem());
                streams.add(json);
            }
            answer.onResponse(new MapResponse("data_streams", streams));
        }
    }

    /** Adds and removes backing indices. */
    public static final class Modify extends MapAction {
        private final MetadataDataStreamsService streams;

        @Inject
        public Modify(Services node, MetadataDataStreamsService streams) {
            super(MODIFY, node);
            this.streams = streams;
        }

        @Override
        protected void masterOperation(MapRequest request, ClusterState state, ActionListener<MapResponse> answer) {
            List<DataStreamAction> actions = new ArrayList<>();
            for (Object action : (List<?>) request.get("actions")) {
                ((Map<?, ?>) action).forEach((kind, names) -> actions.add(action((String) kind, (Map<?, ?>) names)));
            }
            Object change = Calls.create(ModifyDataStreamsAction.Request.class, actions, TIMEOUT);
            Calls.invoke(streams, "modifyDataStream", change, acknowledging(answer));
        }

        private static DataStreamAction action(String kind, Map<?, ?> names) {
            String stream = (String) names.get("data_stream");
            String index = (String) names.get("index");
            return switch (kind) {
                case "add_backing_index" -> DataStreamAction.addBackingIndex(stream, index);
                case "remove_backing_index" -> DataStreamAction.removeBackingIndex(stream, index);
                default -> throw new IllegalArgumentException("unknown action [" + kind + "]");
            };
        }
    }

    /** Removes streams, and then their backing indices. */
    public static final class Delete extends MapAction {
        private final Client client;

        @Inject
        public Delete(Services node, Client client) {
            super(DELETE, node);
            this.client = new OriginSettingClient(client, GeoipIndex.ORIGIN);
        }

        @Override
        protected void masterOperation(MapRequest request, ClusterState state, ActionListener<MapResponse> answer) {
            List<DataStream> streams = matching(request, state);
            String[] indices = streams.stream()
                    .flatMap(stream -> stream.getIndices().stream())
                    .map(Index::getName)
                    .toArray(String[]::new);
            if (indices.length == 0) {
                answer.onResponse(MapResponse.acknowledged());
                return;
            }
            update(
                    current -> {
                        ClusterState changed = current;
                        for (DataStream stream : streams) {
                            changed = StreamMetadata.without(changed, stream.getName());
                        }
                        return changed;
                    },
                    answer,
                    () -> client.admin().indices().delete(new DeleteIndexRequest(indices), acknowledging(answer)));
        }
    }
}
