package dev.shardwright.e2e.modules;

import java.io.IOException;
import org.elasticsearch.action.support.master.MasterNodeRequest;
import org.elasticsearch.common.io.stream.StreamInput;
import org.elasticsearch.core.TimeValue;

/** From 8.15, the constructor takes the timeout. */
public abstract class MasterRequest<Q extends MasterNodeRequest<Q>> extends MasterNodeRequest<Q> {
    MasterRequest(TimeValue timeout) {
        super(timeout);
    }

    MasterRequest(StreamInput in) throws IOException {
        super(in);
    }
}
