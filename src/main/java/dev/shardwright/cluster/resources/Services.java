package dev.shardwright.cluster.resources;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.HttpService;
import dev.shardwright.kubernetes.Labels;
import dev.shardwright.kubernetes.Names;
import dev.shardwright.kubernetes.Ownership;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;

/** The two Services of a cluster. */
public final class Services {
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

    /** The Service for clients, with ready nodes only. Load balancer controllers set the other fields. */
    public static Service http(ElasticCluster cluster) {
        String name = cluster.getMetadata().getName();
        HttpService wanted = cluster.getSpec().http().service();
        return new ServiceBuilder()
                .withMetadata(Ownership.metadata(cluster, Names.httpService(name))
                        .addToAnnotations(wanted.annotations())
                        .build())
                .withNewSpec()
                .withType(wanted.type().name())
                .withSelector(Labels.selector(name))
                .withPorts(httpPort(cluster))
                .endSpec()
                .build();
    }

    private static ServicePort httpPort(ElasticCluster cluster) {
        return new ServicePortBuilder()
                .withName(cluster.getSpec().http().tls().enabled() ? "https" : "http")
                .withProtocol("TCP")
                .withPort(Names.HTTP_PORT)
                .withTargetPort(new IntOrString(Names.HTTP_PORT))
                .build();
    }
}
