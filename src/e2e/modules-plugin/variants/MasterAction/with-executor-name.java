package dev.shardwright.e2e.modules;

import org.elasticsearch.action.ActionResponse;
import org.elasticsearch.action.support.ActionFilters;
import org.elasticsearch.action.support.master.MasterNodeRequest;
import org.elasticsearch.action.support.master.TransportMasterNodeAction;
import org.elasticsearch.cluster.metadata.IndexNameExpressionResolver;
import org.elasticsearch.cluster.service.ClusterService;
import org.elasticsearch.common.io.stream.Writeable.Reader;
import org.elasticsearch.threadpool.ThreadPool;
import org.elasticsearch.transport.TransportService;

/** The constructor of versions such as 7.17 and 8.5. */
public abstract class MasterAction<Q extends MasterNodeRequest<Q>, R extends ActionResponse>
        extends TransportMasterNodeAction<Q, R> {
    MasterAction(
            String name,
            TransportService transport,
            ClusterService cluster,
            ActionFilters filters,
            IndexNameExpressionResolver resolver,
            Reader<Q> requests,
            Reader<R> responses) {
        super(
                name,
                transport,
                cluster,
                transport.getThreadPool(),
                filters,
                requests,
                resolver,
                responses,
                ThreadPool.Names.MANAGEMENT);
    }
}
