package dev.shardwright.base.connection;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.HasCluster;
import dev.shardwright.base.connection.directory.ClusterDirectory;
import dev.shardwright.base.kubernetes.errors.Rejection;
import dev.shardwright.base.kubernetes.secrets.NamedSecrets;
import dev.shardwright.base.util.Digest;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Finds the cluster of each resource of one kind, and watches the Secrets that are needed for external clusters. */
public final class ClusterLink implements AutoCloseable {
    /**
     * How long after its first reconcile a formed cluster without known nodes counts as not seen yet, and not as
     * unreachable. The first reconciles can end before they know the nodes, for example after an error.
     */
    private static final Duration UNTIL_SEEN = Duration.ofMinutes(2);

    private final KubernetesClient client;
    private final InstantSource clock;
    private final ClusterDirectory directory;
    private final NamedSecrets secrets;
    private final KubernetesIdentity kubernetes;

    /**
     * Creates the link for the resources of one kind.
     *
     * @param changed called with each resource whose Secrets have changed
     */
    public ClusterLink(
            KubernetesClient client, InstantSource clock, ClusterDirectory directory, Consumer<ResourceID> changed) {
        this.client = client;
        this.clock = clock;
        this.directory = directory;
        this.kubernetes = new KubernetesIdentity(client);
        this.secrets = new NamedSecrets(client, changed);
    }

    /** The state of the cluster that a resource names. A resource with two clusters needs a link for each. */
    public LinkState state(HasMetadata resource, HasCluster cluster) {
        Map<String, Optional<Secret>> named =
                secrets.of(ResourceID.fromResource(resource), ExternalCluster.secrets(cluster));
        return cluster.clusterRef() == null
                ? ExternalCluster.find(cluster.external(), named)
                : duringHandover(resource, cluster, state(id(resource, cluster)));
    }

    /** The state of an ElasticCluster. */
    public LinkState state(ResourceID cluster) {
        return state(cluster, false);
    }

    /** The state for a resource that takes part in a recovery, and so does not wait for its end. */
    public LinkState stateDuringRecovery(HasMetadata resource, HasCluster cluster) {
        return cluster.clusterRef() == null
                ? state(resource, cluster)
                : duringHandover(resource, cluster, state(id(resource, cluster), true));
    }

    private LinkState duringHandover(HasMetadata resource, HasCluster cluster, LinkState state) {
        return entry(resource, cluster)
                .flatMap(ClusterDirectory.Entry::handover)
                .flatMap(stage -> LinkRule.handedOver(id(resource, cluster), stage, resource))
                .orElse(state);
    }

    private static ResourceID id(HasMetadata resource, HasCluster cluster) {
        return new ResourceID(
                cluster.clusterRef().name(), resource.getMetadata().getNamespace());
    }

    private LinkState state(ResourceID cluster, boolean recovers) {
        Instant now = clock.instant();
        // The cache can start or stop during the read.
        boolean wasComplete = directory.isComplete();
        Optional<ElasticCluster> resource = directory.resource(cluster);
        if (!wasComplete || !directory.isComplete()) {
            return new LinkState.NotSeenYet();
        }
        Optional<Instant> first = directory.firstReconcile(cluster);
        Optional<ClusterDirectory.Entry> entry =
                directory.find(cluster.getNamespace().orElseThrow(), cluster.getName());
        if (first.isEmpty() && entry.isEmpty()) {
            directory.requestReconcile(cluster);
        }
        boolean isStarting = first.isEmpty() || now.isBefore(first.get().plus(UNTIL_SEEN));
        LinkState state = LinkRule.of(cluster, resource, entry, isStarting);
        return state instanceof LinkState.Usable
                        && !recovers
                        && entry.orElseThrow().recovery().isOpen()
                ? LinkRule.restoring(cluster, entry.orElseThrow().recovery().isStandby())
                : state;
    }

    /** The ElasticCluster; empty for an external cluster. */
    public Optional<ElasticCluster> resource(HasMetadata resource, HasCluster cluster) {
        return cluster.clusterRef() == null ? Optional.empty() : directory.resource(id(resource, cluster));
    }

    /** Identifies the Kubernetes, the namespace and the name of an ElasticCluster. Only one cluster can run there. */
    public Optional<String> home(HasMetadata resource, HasCluster cluster) {
        return Optional.ofNullable(cluster.clusterRef()).flatMap(ref -> kubernetes
                .read()
                .map(uid -> home(uid, resource.getMetadata().getNamespace(), ref.name())));
    }

    /**
     * The digest that identifies the place of a cluster. Snapshots store it, so it must stay the same in every release.
     */
    public static String home(String kubernetesUid, String namespace, String name) {
        return Digest.of(List.of(kubernetesUid, namespace, name)).substring(0, 20);
    }

    /** What the operator knows about the nodes of the cluster; empty for an external one. */
    public Optional<ClusterDirectory.Entry> entry(HasMetadata resource, HasCluster cluster) {
        return cluster.clusterRef() == null
                ? Optional.empty()
                : directory.find(
                        resource.getMetadata().getNamespace(),
                        cluster.clusterRef().name());
    }

    /**
     * Whether the resource can never send a request to the cluster again. A finalizer may be removed because of this, so
     * the API server is asked and not a cache. An external cluster can be used while its Secrets can exist.
     */
    public boolean isDeleted(HasMetadata resource, HasCluster cluster) {
        String namespace = resource.getMetadata().getNamespace();
        if (cluster.clusterRef() == null) {
            return isTerminating(namespace);
        }
        return client.resources(ElasticCluster.class)
                        .inNamespace(namespace)
                        .withName(cluster.clusterRef().name())
                        .get()
                == null;
    }

    /**
     * Whether the namespace is being deleted. Nothing can be created in such a namespace, so this tries to create a
     * ConfigMap in a dry run. Reading the namespace itself would need another permission.
     */
    private boolean isTerminating(String namespace) {
        try {
            client.resource(new ConfigMapBuilder()
                            .withNewMetadata()
                            .withNamespace(namespace)
                            .withGenerateName("shardwright-")
                            .endMetadata()
                            .build())
                    .dryRun()
                    .create();
            return false;
        } catch (KubernetesClientException e) {
            return Rejection.isNamespaceTerminating(e);
        }
    }

    /** Stops watching the Secrets of a resource. */
    public void forget(ResourceID resource) {
        secrets.forget(resource);
    }

    @Override
    public void close() {
        secrets.close();
    }
}
