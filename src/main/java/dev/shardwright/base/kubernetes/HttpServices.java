package dev.shardwright.base.kubernetes;

import dev.shardwright.api.HttpService;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import java.util.Map;
import java.util.Objects;

/** Creates the Services that a spec configures: of a cluster, of a pool, and of a Kibana. */
public final class HttpServices {
    private HttpServices() {}

    /** A Service with ready pods only. Fields that the spec does not have are left to Kubernetes and other clients. */
    public static Service of(
            ObjectMetaBuilder metadata, HttpService wanted, Map<String, String> selector, ServicePort port) {
        return new ServiceBuilder()
                .withMetadata(metadata.addToLabels(SpecMetadata.users(wanted.labels()))
                        .addToAnnotations(wanted.annotations())
                        .build())
                .withNewSpec()
                .withType(wanted.type().name())
                .withLoadBalancerSourceRanges(wanted.loadBalancerSourceRanges())
                .withLoadBalancerClass(wanted.loadBalancerClass())
                .withExternalTrafficPolicy(Objects.toString(wanted.externalTrafficPolicy(), null))
                .withSelector(selector)
                .withPorts(new ServicePortBuilder(port)
                        .withNodePort(wanted.nodePort())
                        .build())
                .endSpec()
                .build();
    }

    /** Service meshes derive the protocol from the name of the port. */
    public static ServicePort port(int number, boolean tls) {
        return new ServicePortBuilder()
                .withName(tls ? "https" : "http")
                .withProtocol("TCP")
                .withPort(number)
                .withTargetPort(new IntOrString(number))
                .build();
    }
}
