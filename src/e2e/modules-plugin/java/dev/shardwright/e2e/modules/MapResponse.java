package dev.shardwright.e2e.modules;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.elasticsearch.action.ActionResponse;
import org.elasticsearch.common.io.stream.StreamInput;
import org.elasticsearch.common.io.stream.StreamOutput;
import org.elasticsearch.xcontent.ToXContentObject;
import org.elasticsearch.xcontent.XContentBuilder;

/** An answer of the master, which becomes the JSON of the HTTP response. */
public final class MapResponse extends ActionResponse implements ToXContentObject {
    private final Object values;

    MapResponse(String name, Object value) {
        this(Map.of(name, value));
    }

    MapResponse(Map<String, Object> values) {
        this.values = new LinkedHashMap<>(values);
    }

    MapResponse(StreamInput in) throws IOException {
        this.values = in.readGenericValue();
    }

    static MapResponse acknowledged() {
        return new MapResponse("acknowledged", true);
    }

    @Override
    public void writeTo(StreamOutput out) throws IOException {
        out.writeGenericValue(values);
    }

    @Override
    public XContentBuilder toXContent(XContentBuilder json, Params params) throws IOException {
        return json.value(values);
    }
}
