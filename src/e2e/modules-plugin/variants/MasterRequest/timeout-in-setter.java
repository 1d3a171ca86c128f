package dev.shardwright.e2e.modules;

import java.io.IOException;
import org.elasticsearch.action.support.master.MasterNodeRequest;
import org.elasticsearch.common.io.stream.StreamInput;
import org.elasticsearch.core.TimeValue;

/** Earlier versions have only a setter for the timeout. */
public abstract class MasterRequest<Q extends MasterNodeRequest<Q>> extends MasterNodeRequest<Q> {
    MasterRequest(TimeValue timeout) {
        masterNodeTimeout(timeout);
    }

    MasterRequest(StreamInput in) throws IOException {
        super(in);
    }
}
