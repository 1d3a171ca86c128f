package dev.shardwright.api;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.PreserveUnknownFields;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** A group of nodes with the same configuration: one StatefulSet. */
@ValidationRule(
        value = "!('voting_only' in self.roles) || 'master' in self.roles",
        message = "roles: voting_only needs the role master too",
        fieldPath = ".roles")
@ValidationRule(
        value = ResourceRules.LIMIT_IS_QUANTITY,
        message = ResourceRules.QUANTITIES_MESSAGE,
        fieldPath = ".resources.limits")
@ValidationRule(
        value = ResourceRules.REQUEST_IS_QUANTITY,
        message = ResourceRules.QUANTITIES_MESSAGE,
        fieldPath = ".resources.requests")
@ValidationRule(
        value = "!has(self.heap) || !isQuantity(self.heap) || " + ResourceRules.NO_LIMIT
                + " || (type(" + ResourceRules.LIMIT + ") == int"
                + " ? quantity(self.heap).asApproximateFloat() < double(" + ResourceRules.LIMIT + ")"
                + " : quantity(self.heap).isLessThan(quantity(" + ResourceRules.LIMIT + ")))",
        messageExpression = "'heap (' + self.heap + ') must be below resources.limits.memory (' +"
                + " string(self.resources.limits.memory) + '): Elasticsearch needs about the same amount of"
                + " memory outside the heap; raise the limit, lower heap, or remove heap (default: half of the"
                + " limit)'",
        message = "heap must be below resources.limits.memory: Elasticsearch needs about the same amount of memory"
                + " outside the heap; raise the limit, lower heap, or remove heap (default: half of the"
                + " limit)",
        fieldPath = ".heap")
@ValidationRule(
        value = "!has(self.heap) || !isQuantity(self.heap) || has(self.podTemplate) || (has(self.resources) &&"
                + " ((has(self.resources.limits) && has(self.resources.limits.memory))"
                + " || (has(self.resources.requests) && has(self.resources.requests.memory))))"
                + " || quantity(self.heap).isLessThan(quantity('2Gi'))",
        message = "heap must be below the memory limit, which is 2Gi by default: set resources.limits.memory to about"
                + " twice the heap",
        fieldPath = ".heap")
@ValidationRule(
        value = "!has(self.autoscaling) || (['data', 'data_content', 'data_hot', 'data_warm', 'data_cold']"
                + ".exists(r, r in self.roles)"
                + " && !('data_frozen' in self.roles))",
        message = "autoscaling needs a pool with a data role and without data_frozen: frozen nodes always fill"
                + " their disks with a cache",
        fieldPath = ".autoscaling")
@ValidationRule(
        value = "!has(self.autoscaling) || !('master' in self.roles)"
                + " || self.autoscaling.minReplicas == self.autoscaling.maxReplicas",
        message = "autoscaling cannot change the number of master nodes: use a separate pool for data, or set"
                + " minReplicas and maxReplicas to the same number, so that only volumes grow",
        fieldPath = ".autoscaling")
@ValidationRule(
        value = "!has(self.autoscaling) || !has(self.autoscaling.maxStorage) || !isQuantity(self.storage.size)"
                + " || !isQuantity(self.autoscaling.maxStorage)"
                + " || quantity(self.autoscaling.maxStorage).compareTo(quantity(self.storage.size)) >= 0",
        message = "autoscaling.maxStorage must not be below storage.size",
        fieldPath = ".autoscaling.maxStorage")
@RecordBuilder
public record NodePool(
        @Reported
        @Required
        @Size(max = 30)
        @ValidationRule(
                value = "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')",
                message = "name of a pool must contain only lower-case letters, digits and -, and begin and end"
                        + " with a letter or digit")
        @JsonPropertyDescription("Name of the pool, unique in the cluster. The StatefulSet is called"
                + " <cluster>-<pool>, its nodes <cluster>-<pool>-0 and so on.")
        String name,

        @Reported
        @Required
        @Max(500)
        @ValidationRule(value = "self >= 0", message = "replicas must not be negative")
        @JsonPropertyDescription("Number of nodes. With 0, the nodes are drained and removed, and the pool stays. With"
                + " autoscaling: the initial number; the current one is in status.autoscaling.")
        Integer replicas,

        @Reported
        @Required
        @Size(max = 12)
        @JsonPropertyDescription("Roles of the nodes, as in node.roles. An empty list means coordinating-only"
                + " nodes. Of the pools with nodes, at least one must have master, and one data or data_content."
                + " Without data, a new cluster also needs data_hot: the condition Stalled reports it.")
        List<NodeRole> roles,

        @Reported(Reported.As.RESOURCES)
        @JsonPropertyDescription("CPU and memory of the Elasticsearch container. Default: 2Gi of memory, requested and"
                + " limited, and no CPU request. Set requests.memory equal to limits.memory: the condition Stalled"
                + " reports a request above its limit. You can also set"
                + " them in podTemplate, but not both to different values.")
        ResourceRequirements resources,

        @Reported
        @Size(max = 30)
        @ValidationRule(
                value = "(isQuantity(self) && quantity(self).isGreaterThan(quantity('0')))"
                        + " || self.matches('^[1-9][0-9]{0,6}g$')",
                message = "heap must be a positive quantity, for example 1Gi or 400Mi, or a size as in -Xmx, for"
                        + " example 1g or 400m")
        @JsonPropertyDescription("Java heap, for example 4Gi. As in -Xmx, 4g means 4Gi and 512m means 512Mi. As in"
                + " Kubernetes, G and M are powers of 1000. Default: half of the memory limit of the Elasticsearch"
                + " container, at most 31Gi (above that the JVM loses compressed object pointers).")
        String heap,

        @Reported @Required @JsonPropertyDescription("The volume of each node.")
        Storage storage,

        @Reported(Reported.As.SETTINGS)
        @SchemaFrom(type = Object.class)
        @PreserveUnknownFields
        @JsonPropertyDescription("Settings in elasticsearch.yml for this pool, flat (cluster.routing.x: y) or"
                + " nested. They override spec.config. Settings that the operator sets itself are refused: the"
                + " condition Stalled names them.")
        Map<String, Object> config,

        @Reported(Reported.As.OBJECT)
        @SchemaFrom(type = Object.class)
        @PreserveUnknownFields
        @JsonPropertyDescription("Changes to the pod template: labels, annotations, env, tolerations, node"
                + " selector, sidecars, service account and so on. The name of the Elasticsearch container is"
                + " elasticsearch. Lists whose entries have names (containers, env, volumes) are merged by name, and"
                + " affinity rules and tolerations are added. Init containers without an image use the image of"
                + " Elasticsearch."
                + " Labels, volumes, environment variables and Elasticsearch settings that the operator sets"
                + " cannot be changed: the condition Stalled names them.")
        Map<String, Object> podTemplate,

        @Reported
        @JsonPropertyDescription("The operator changes the number of nodes and the size of the volumes, depending"
                + " on disk usage and number of shards. Only for pools with a data role. The current sizes are in"
                + " status.autoscaling; the operator does not change the spec. Before you remove this entry, copy"
                + " these sizes to replicas and storage.size: without autoscaling, the pool gets the number of"
                + " nodes in replicas.")
        Autoscaling autoscaling,

        @Reported
        @JsonPropertyDescription("The Service <cluster>-<pool>-pool, for the HTTP port of the nodes of this pool. {} is"
                + " sufficient. Default: none. It is deleted when you remove this entry. A change restarts no node.")
        HttpService service) {

    /** For Kubernetes, m means thousandths. With so few digits, that would be less than any heap. */
    private static final Pattern JVM_SIZE = Pattern.compile("[1-9][0-9]{0,6}[mg]");

    public NodePool {
        heap = heap != null && JVM_SIZE.matcher(heap).matches() ? heap.toUpperCase(Locale.ROOT) + "i" : heap;
        roles = Copies.of(roles);
        config = config == null ? Map.of() : config;
        podTemplate = podTemplate == null ? Map.of() : podTemplate;
    }

    public NodePool sized(int nodes, String volume) {
        return NodePoolBuilder.builder(this)
                .replicas(nodes)
                .storage(new Storage(
                        volume,
                        storage.storageClassName(),
                        storage.replaceLostVolumeAfter(),
                        storage.volumeAttributesClassName(),
                        storage.metadata()))
                .build();
    }

    public NodePool withPodTemplate(Map<String, Object> overlay) {
        return NodePoolBuilder.builder(this).podTemplate(overlay).build();
    }

    /** Whether the operator selects its size. */
    public boolean scalesItself() {
        return autoscaling != null;
    }

    /** Whether nodes of this pool can be elected as master. */
    @JsonIgnore
    public boolean isMasterEligible() {
        return roles.contains(NodeRole.MASTER);
    }

    /** Whether the volumes of its nodes hold shards or the cluster state. */
    public boolean hasState() {
        return holdsShards() || isMasterEligible();
    }

    public boolean holdsShards() {
        return roles.stream().anyMatch(NodeRole::holdsShards);
    }
}
