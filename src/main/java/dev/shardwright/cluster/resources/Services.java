package dev.shardwright.cluster.resources;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.HttpService;
import dev.shardwright.api.NodePool;
import dev.shardwright.base.kubernetes.HttpServices;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.Ownership;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** The Services of a cluster. */
public final class Services {
    private static final String OF_NO_POD = Names.GROUP + "/restored";

    private Services() {}

    /** The headless Service of all nodes, ready or not: they must find each other before the cluster has formed. */
    public static Service nodes(ElasticCluster cluster) {
        String name = cluster.getMetadata().getName();
        return new ServiceBuilder()
                .withMetadata(
                        Ownership.metadata(cluster, Names.nodesService(name)).build())
                .withNewSpec()
                .withClusterIP("None")
                .withPublishNotReadyAddresses(true)
                .withSelector(Labels.selector(name))
                .addNewPort()
                .withName("transport")
                .withProtocol("TCP")
                .withPort(Names.TRANSPORT_PORT)
                .withTargetPort(new IntOrString(Names.TRANSPORT_PORT))
                .endPort()
                // The operator connects to pod addresses, and a service mesh uses mutual TLS only for declared ports.
                .addToPorts(httpPort(cluster))
                .endSpec()
                .build();
    }

    /** The Service for clients. It selects the nodes of http.service.pools by their label. */
    public static Service http(ElasticCluster cluster) {
        Map<String, String> selector =
                new HashMap<>(Labels.selector(cluster.getMetadata().getName()));
        if (!cluster.getSpec().http().service().pools().isEmpty()) {
            selector.put(Labels.SERVES_HTTP, "true");
        }
        return http(cluster, selector);
    }

    /** The Service for clients with all nodes, for the time until those of http.service.pools can take the requests. */
    public static Service httpOfAllNodes(ElasticCluster cluster) {
        return http(cluster, Labels.selector(cluster.getMetadata().getName()));
    }

    /** The Service of a pool that has one in the spec. */
    public static Service pool(ElasticCluster cluster, NodePool pool) {
        String name = cluster.getMetadata().getName();
        return HttpServices.of(
                Ownership.metadata(cluster, Names.poolService(name, pool.name()))
                        .addToLabels(Labels.POOL, pool.name()),
                pool.service(),
                Labels.selector(name, pool.name()),
                httpPort(cluster));
    }

    /** The same Service without endpoints: no pod has this label. */
    public static Service closed(Service service) {
        return new ServiceBuilder(service)
                .editSpec()
                .addToSelector(OF_NO_POD, "true")
                .endSpec()
                .build();
    }

    public static boolean isClosed(Service service) {
        return service.getSpec() != null && service.getSpec().getSelector().containsKey(OF_NO_POD);
    }

    /** What the spec says about each Service for clients, by its name. That of the cluster is the first. */
    public static Map<String, HttpService> forClients(ElasticCluster cluster) {
        String name = cluster.getMetadata().getName();
        Map<String, HttpService> services = new LinkedHashMap<>();
        services.put(Names.httpService(name), cluster.getSpec().http().service());
        cluster.getSpec().nodePools().stream()
                .filter(pool -> pool.service() != null)
                .forEach(pool -> services.put(Names.poolService(name, pool.name()), pool.service()));
        return services;
    }

    private static Service http(ElasticCluster cluster, Map<String, String> selector) {
        return HttpServices.of(
                Ownership.metadata(
                        cluster, Names.httpService(cluster.getMetadata().getName())),
                cluster.getSpec().http().service(),
                selector,
                httpPort(cluster));
    }

    private static ServicePort httpPort(ElasticCluster cluster) {
        return HttpServices.port(Names.HTTP_PORT, cluster.getSpec().http().tls().enabled());
    }
}
