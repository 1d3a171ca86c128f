package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import java.util.Map;

/** A Service for the HTTP port: of a cluster, of one pool, or of a Kibana. Only that of a cluster has {@code pools}. */
@ValidationRule(
        value = HttpService.IS_BALANCER + " || !has(self.loadBalancerSourceRanges)"
                + " || size(self.loadBalancerSourceRanges) == 0",
        message = "loadBalancerSourceRanges needs type: LoadBalancer. Other types do not restrict who may connect",
        fieldPath = ".loadBalancerSourceRanges")
@ValidationRule(
        value = HttpService.IS_BALANCER + " || !has(self.loadBalancerClass)",
        message = "loadBalancerClass needs type: LoadBalancer",
        fieldPath = ".loadBalancerClass")
@ValidationRule(
        value = "!" + HttpService.IS_BALANCER + " || !has(oldSelf.type) || oldSelf.type != 'LoadBalancer'"
                + " || (has(self.loadBalancerClass) == has(oldSelf.loadBalancerClass)"
                + " && (!has(self.loadBalancerClass) || self.loadBalancerClass == oldSelf.loadBalancerClass))",
        message = "Kubernetes cannot change, add or remove the loadBalancerClass of a load balancer. First set type:"
                + " ClusterIP without the other loadBalancer fields, which deletes the load balancer and its address."
                + " Then set type: LoadBalancer with the new class",
        fieldPath = ".loadBalancerClass")
@ValidationRule(
        value = HttpService.IS_EXTERNAL + " || !has(self.nodePort)",
        message = "nodePort needs type: NodePort or LoadBalancer",
        fieldPath = ".nodePort")
@ValidationRule(
        value = HttpService.IS_EXTERNAL + " || !has(self.externalTrafficPolicy)",
        message = "externalTrafficPolicy needs type: NodePort or LoadBalancer",
        fieldPath = ".externalTrafficPolicy")
@ValidationRule(
        value = CommonMetadata.NO_OWN_LABEL,
        message = "service." + CommonMetadata.NO_OWN_LABEL_MESSAGE,
        fieldPath = ".labels")
public record HttpService(
        @Reported @Default("ClusterIP") @JsonPropertyDescription("ClusterIP (default), NodePort or LoadBalancer.")
        Type type,

        @Reported(Reported.As.ALL)
        @JsonPropertyDescription("Labels of this Service alone. They win over those of spec.metadata.")
        Map<String, String> labels,

        @Reported(Reported.As.ANNOTATIONS)
        @JsonPropertyDescription("Annotations of the Service, for example those a load balancer controller reads.")
        Map<String, String> annotations,

        @Size(max = 100)
        @JsonPropertyDescription("Only for the type LoadBalancer: the addresses that may connect, in CIDR notation,"
                + " for example 10.0.0.0/8 or 203.0.113.7/32. Default: all.")
        List<String> loadBalancerSourceRanges,

        @Reported
        @Size(min = 1, max = 317)
        @ValidationRule(
                value = "self.matches('^([a-z0-9]([-.a-z0-9]*[a-z0-9])?/)?[A-Za-z0-9]([-_.A-Za-z0-9]*[A-Za-z0-9])?$')",
                message = "loadBalancerClass must be a name such as internal or example.com/internal")
        @JsonPropertyDescription("Only for the type LoadBalancer: the controller that creates the load balancer, for"
                + " example service.k8s.aws/nlb. Default: that of the Kubernetes cluster. It cannot change while the"
                + " type is LoadBalancer.")
        String loadBalancerClass,

        @Reported
        @Size(max = 30)
        @JsonPropertyDescription("The names of the pools whose nodes get requests, for example all without the role"
                + " master. Default: all pools. A change restarts no node.")
        List<String> pools,

        @Reported
        @Min(1)
        @Max(65535)
        @JsonPropertyDescription(
                "Only for the types NodePort and LoadBalancer: the port on each Kubernetes node. It must"
                        + " be free, and in the range of the Kubernetes cluster, usually 30000 to 32767. Default: the port that"
                        + " the Service has, or one that Kubernetes selects.")
        Integer nodePort,

        @Reported
        @JsonPropertyDescription("Only for the types NodePort and LoadBalancer. Local: a Kubernetes node sends requests"
                + " only to its own pods, which then see the address of the client. Cluster: to all pods. Default: the"
                + " value that another client has set, or Cluster.")
        TrafficPolicy externalTrafficPolicy) {
    static final String IS_EXTERNAL = "(has(self.type) && self.type != 'ClusterIP')";

    static final String IS_BALANCER = "(has(self.type) && self.type == 'LoadBalancer')";

    public enum Type {
        ClusterIP,
        NodePort,
        LoadBalancer
    }

    public enum TrafficPolicy {
        Cluster,
        Local
    }

    public HttpService {
        type = type == null ? Type.ClusterIP : type;
        labels = Copies.of(labels);
        annotations = Copies.of(annotations);
        loadBalancerSourceRanges = Copies.of(loadBalancerSourceRanges);
        pools = Copies.of(pools);
    }
}
