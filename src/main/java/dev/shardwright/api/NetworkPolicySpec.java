package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import java.util.List;

/**
 * The NetworkPolicy of the cluster.
 *
 * @param httpFrom null if the spec does not have it. An empty list admits no client
 */
@ValidationRule(
        value = "!has(self.httpFrom) || !has(self.disabled) || !self.disabled",
        message = "networkPolicy.httpFrom has no effect with disabled: true: remove one of them",
        fieldPath = ".httpFrom")
@ValidationRule(
        value = "!has(self.httpFrom) || self.httpFrom.all(p,"
                + " has(p.ipBlock) != (has(p.podSelector) || has(p.namespaceSelector)))",
        message = "networkPolicy.httpFrom: an entry needs podSelector, namespaceSelector or both, or else only ipBlock",
        fieldPath = ".httpFrom")
public record NetworkPolicySpec(
        @Reported
        @JsonPropertyDescription(
                "true: no NetworkPolicy. Default false: only the nodes of the cluster can connect to the transport"
                        + " port, and httpFrom says who can connect to the HTTP port.")
        Boolean disabled,

        @Reported(Reported.As.ALL)
        @Size(max = 100)
        @JsonPropertyDescription(
                "Who may connect to the HTTP port, as in the field from of a NetworkPolicy. The operator"
                        + " adds itself, the nodes, and the Kibanas and the Jobs of copies in this namespace. An empty list"
                        + " admits only these. Default: all clients. If a NetworkPolicy limits the ingress of the whole"
                        + " namespace, a new cluster waits for this field. A change restarts no node.")
        List<NetworkPolicyPeer> httpFrom) {
    public NetworkPolicySpec {
        disabled = Boolean.TRUE.equals(disabled);
        httpFrom = httpFrom == null ? null : Copies.of(httpFrom);
    }
}
