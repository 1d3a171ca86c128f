package dev.shardwright.e2e.modules;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.elasticsearch.action.ActionRequestValidationException;
import org.elasticsearch.common.io.stream.StreamInput;
import org.elasticsearch.common.io.stream.StreamOutput;
import org.elasticsearch.core.TimeValue;

/** The parameters and the body of an HTTP request, on their way to the master. All versions write them alike. */
public final class MapRequest extends MasterRequest<MapRequest> {
    private final Map<?, ?> values;

    MapRequest(Map<String, Object> values, TimeValue timeout) {
        super(timeout);
        this.values = values;
    }

    MapRequest(StreamInput in) throws IOException {
        super(in);
        this.values = (Map<?, ?>) in.readGenericValue();
    }

    Object get(String name) {
        return values.get(name);
    }

    Optional<String> text(String name) {
        return Optional.ofNullable(values.get(name)).map(Object::toString);
    }

    String required(String name) {
        return text(name).orElseThrow(() -> new IllegalArgumentException("Required [" + name + "]"));
    }

    @Override
    public void writeTo(StreamOutput out) throws IOException {
        super.writeTo(out);
        out.writeGenericValue(values);
    }

    @Override
    public ActionRequestValidationException validate() {
        return null;
    }
}
