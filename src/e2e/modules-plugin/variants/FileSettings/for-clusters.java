package dev.shardwright.e2e.modules;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.elasticsearch.cluster.ClusterState;
import org.elasticsearch.reservedstate.ReservedClusterStateHandler;
import org.elasticsearch.reservedstate.ReservedClusterStateHandlerProvider;
import org.elasticsearch.reservedstate.TransformState;
import org.elasticsearch.xcontent.XContentParser;

/**  */
public final class FileSettings implements ReservedClusterStateHandlerProvider {
    @Override
    public Collection<ReservedClusterStateHandler<?>> handlers() {
        return List.of(new EmptySection("ilm"), new EmptySection("slm"));
    }

    /** No policy runs here, so a section that has one is refused. */
    private record EmptySection(String name) implements ReservedClusterStateHandler<Object> {
        @Override
        public Object fromXContent(XContentParser parser) throws IOException {
            Map<String, Object> policies = parser.map();
            if (!policies.isEmpty()) {
                throw new IllegalArgumentException("the test image accepts only an empty section [" + name + "]");
            }
            return policies;
        }

        @Override
        public TransformState transform(Object policies, TransformState before) {
            return before;
        }

        public ClusterState remove(TransformState before) {
            return before.state();
        }
    }
}
