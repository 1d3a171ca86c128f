package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import java.util.Map;

/** The Service for the HTTP port. */
public record HttpService(
        @Default("ClusterIP") @JsonPropertyDescription("ClusterIP (default), NodePort or LoadBalancer.")
        Type type,

        @JsonPropertyDescription("Annotations of the Service, for example those a load balancer controller reads.")
        Map<String, String> annotations,

        @Size(max = 100)
        @JsonPropertyDescription(
                "For the type LoadBalancer: the addresses that may connect, for example 10.0.0.0/8. Default: all.")
        List<String> loadBalancerSourceRanges,

        @Size(min = 1, max = 317) @JsonPropertyDescription("For the type LoadBalancer: the class of the load balancer.")
        String loadBalancerClass,

        @Size(max = 30) @JsonPropertyDescription("The pools whose nodes get requests. Default: all.")
        List<String> pools) {

    public enum Type {
        ClusterIP,
        NodePort,
        LoadBalancer
    }

    public HttpService {
        type = type == null ? Type.ClusterIP : type;
        annotations = Copies.of(annotations);
        loadBalancerSourceRanges = Copies.of(loadBalancerSourceRanges);
        pools = Copies.of(pools);
    }
}
