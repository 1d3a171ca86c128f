package dev.shardwright.cluster;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.Http;
import dev.shardwright.api.HttpService;
import dev.shardwright.api.HttpTls;
import dev.shardwright.certificates.LeafRequest;
import io.fabric8.kubernetes.api.model.Service;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The addresses that a load balancer gave to the HTTP Service, as further names for the HTTP certificate. Only
 * controllers of the Kubernetes cluster write them.
 */
final class LoadBalancerNames {
    private LoadBalancerNames() {}

    /** The cluster with these addresses in http.tls.subjectAltNames. */
    static ElasticCluster addTo(ElasticCluster cluster, Optional<Service> service) {
        Http http = cluster.getSpec().http();
        List<String> names = http.service().type() == HttpService.Type.LoadBalancer
                ? service.stream().flatMap(LoadBalancerNames::of).toList()
                : List.of();
        if (names.isEmpty()) {
            return cluster;
        }
        List<String> all = new ArrayList<>(http.tls().subjectAltNames());
        all.addAll(names);
        HttpTls tls = http.tls().withSubjectAltNames(all);
        return cluster.withSpec(cluster.getSpec().withHttp(new Http(tls, http.service())));
    }

    private static Stream<String> of(Service service) {
        return Stream.ofNullable(service.getStatus())
                .flatMap(status -> Stream.ofNullable(status.getLoadBalancer()))
                .flatMap(balancer -> balancer.getIngress().stream())
                .flatMap(ingress -> Stream.of(ingress.getHostname(), ingress.getIp()))
                .filter(name -> name != null && LeafRequest.isName(name));
    }
}
