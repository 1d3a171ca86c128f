package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import java.util.Map;

/** The Service for the HTTP port of one pool. */
public record PoolService(
        @JsonPropertyDescription("ClusterIP (default), NodePort or LoadBalancer.")
        HttpService.Type type,

        @JsonPropertyDescription("Annotations of the Service.")
        Map<String, String> annotations,

        @Size(max = 100)
        @JsonPropertyDescription(
                "For the type LoadBalancer: the addresses that may connect, for example 10.0.0.0/8. Default: all.")
        List<String> loadBalancerSourceRanges,

        @Size(min = 1, max = 317) @JsonPropertyDescription("For the type LoadBalancer: the class of the load balancer.")
        String loadBalancerClass) {
    public PoolService {
        type = type == null ? HttpService.Type.ClusterIP : type;
        annotations = Copies.of(annotations);
        loadBalancerSourceRanges = Copies.of(loadBalancerSourceRanges);
    }
}
