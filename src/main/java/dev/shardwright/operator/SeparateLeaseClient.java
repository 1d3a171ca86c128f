package dev.shardwright.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseList;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.NamespacedKubernetesClient;
import io.fabric8.kubernetes.client.NamespacedKubernetesClientAdapter;
import io.fabric8.kubernetes.client.dsl.MixedOperation;
import io.fabric8.kubernetes.client.dsl.NamespaceableResource;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.vertx.VertxHttpClientFactory;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;

/**
 * A Kubernetes client that sends requests for leases over its own connections, with its own network thread.
 *
 * <p>A client parses watch events and lists on its network threads. After thousands of changes, they are busy for many
 * seconds. A renewal of the lease would wait behind them, and the operator would exit. The operator framework has one
 * client for its caches and its elector, so the requests are separated here.
 */
final class SeparateLeaseClient extends NamespacedKubernetesClientAdapter<NamespacedKubernetesClient> {
    private final Vertx network;
    private final KubernetesClient forLeases;

    /** All other requests use the given client, which is closed together with this one. */
    SeparateLeaseClient(KubernetesClient shared) {
        super(NamespacedKubernetesClient.class);
        init(shared);
        network = Vertx.vertx(new VertxOptions()
                .setEventLoopPoolSize(1)
                .setUseDaemonThread(true)
                .setFileSystemOptions(
                        new FileSystemOptions().setFileCachingEnabled(false).setClassPathResolvingEnabled(false)));
        forLeases = new KubernetesClientBuilder()
                .withConfig(shared.getConfiguration())
                .withKubernetesSerialization(shared.getKubernetesSerialization())
                .withHttpClientFactory(new VertxHttpClientFactory(network))
                .build();
    }

    @Override
    public MixedOperation<Lease, LeaseList, Resource<Lease>> leases() {
        return forLeases.leases();
    }

    @Override
    public <T extends HasMetadata> MixedOperation<T, KubernetesResourceList<T>, Resource<T>> resources(Class<T> kind) {
        return kind == Lease.class ? forLeases.resources(kind) : super.resources(kind);
    }

    @Override
    public <T extends HasMetadata> NamespaceableResource<T> resource(T object) {
        return object instanceof Lease ? forLeases.resource(object) : super.resource(object);
    }

    @Override
    public void close() {
        super.close();
        forLeases.close();
        network.close();
    }
}
