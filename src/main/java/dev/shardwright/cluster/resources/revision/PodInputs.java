package dev.shardwright.cluster.resources.revision;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.HttpTls.ClientAuthentication;
import dev.shardwright.api.Kernel;
import dev.shardwright.api.MaxMapCount;
import dev.shardwright.api.NodePool;
import dev.shardwright.api.NodePoolBuilder;
import dev.shardwright.api.NodeRole;
import dev.shardwright.api.Placement;
import dev.shardwright.api.PodUser;
import dev.shardwright.base.util.Digest;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * All settings in the spec for the pods of one pool. Their digest is the name of the pool's revision. While it does not
 * change, pods do not change either, even if a newer operator would create them differently.
 *
 * <p>Only settings of the user belong here, and nothing that the operator adds. For secure settings, this is a number
 * that increases with every change.
 *
 * <p>A new field must be null or empty in a spec that does not use it. Otherwise an upgrade of the operator restarts all
 * pods. A field of a pool has the same name here as in {@link NodePool}: messages and the preview find it by that name.
 */
public record PodInputs(
        String version,
        String clusterName,
        String image,
        String pool,
        List<NodeRole> roles,
        ResourceRequirements resources,
        String heap,
        Map<String, Object> clusterConfig,
        Map<String, Object> config,
        Map<String, Object> podTemplate,
        Placement placement,
        Kernel kernel,
        Boolean httpPlain,
        Integer secureSettingsGeneration,
        String restartTrigger,
        List<String> plugins,
        PodUser podUser,
        Integer stopDelaySeconds,
        ClientAuthentication clientAuthentication) {

    /** The fields of a pool that restart its nodes. */
    public static final List<String> POOL_FIELDS = fields(NodePool.class)
            .filter(fields(PodInputs.class).toList()::contains)
            .toList();

    public PodInputs {
        roles = roles == null ? List.of() : roles;
        clusterConfig = clusterConfig == null ? Map.of() : clusterConfig;
        config = config == null ? Map.of() : config;
        podTemplate = podTemplate == null ? Map.of() : podTemplate;
        plugins = plugins == null ? List.of() : plugins;
    }

    /**
     * The settings for the pods of a pool.
     *
     * @param secureSettings the generation of the cluster's secure settings; empty if it never had any
     */
    public static PodInputs of(ElasticCluster cluster, NodePool pool, OptionalInt secureSettings) {
        ElasticClusterSpec spec = cluster.getSpec();
        return new PodInputs(
                spec.version(),
                cluster.getMetadata().getName().equals(spec.clusterName()) ? null : spec.clusterName(),
                spec.image(),
                pool.name(),
                pool.roles(),
                pool.resources(),
                pool.heap(),
                spec.config(),
                pool.config(),
                pool.podTemplate(),
                spec.placement(),
                inDigest(spec.kernel().maxMapCount()),
                spec.http().tls().disabled(),
                secureSettings.isPresent() ? secureSettings.getAsInt() : null,
                spec.update().restartTrigger(),
                spec.plugins(),
                spec.podUser() == PodUser.Image ? null : spec.podUser(),
                spec.update().stopDelaySeconds(),
                spec.http().tls().asksClients() ? spec.http().tls().clientAuthentication() : null);
    }

    /** An unset field has the value with which existing revisions are named, whatever a new revision does without it. */
    private static Kernel inDigest(MaxMapCount count) {
        return new Kernel(new MaxMapCount(
                Objects.requireNonNullElse(count.mode(), MaxMapCount.Mode.InitContainer),
                Objects.requireNonNullElse(count.value(), MaxMapCount.NEEDED)));
    }

    /** The pool with these settings. It has no storage: its StatefulSet exists, and keeps its volume claim template. */
    public NodePool asPool(int replicas) {
        return NodePoolBuilder.builder()
                .name(pool)
                .replicas(replicas)
                .roles(roles)
                .resources(resources)
                .heap(heap)
                .config(config)
                .podTemplate(podTemplate)
                .build();
    }

    /** The name of the pool's revision: ten hexadecimal digits. */
    public String revision() {
        return Digest.shortOf(this);
    }

    private static Stream<String> fields(Class<? extends Record> type) {
        return Stream.of(type.getRecordComponents()).map(RecordComponent::getName);
    }
}
