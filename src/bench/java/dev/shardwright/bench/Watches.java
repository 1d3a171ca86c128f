package dev.shardwright.bench;

import dev.shardwright.e2e.harness.TestNamespace;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Watches of one namespace, which are closed together. */
public final class Watches implements AutoCloseable {
    private final TestNamespace namespace;
    private final List<SharedIndexInformer<?>> informers = new ArrayList<>();

    public Watches(TestNamespace namespace) {
        this.namespace = namespace;
    }

    /** Passes each object of the kind on when it is created or changed. */
    public <R extends HasMetadata> void add(Class<R> kind, Consumer<R> see) {
        informers.add(
                namespace.client().resources(kind).inNamespace(namespace.name()).inform(new ResourceEventHandler<>() {
                    @Override
                    public void onAdd(R resource) {
                        see.accept(resource);
                    }

                    @Override
                    public void onUpdate(R before, R resource) {
                        see.accept(resource);
                    }

                    @Override
                    public void onDelete(R resource, boolean isStateUnknown) {}
                }));
    }

    @Override
    public void close() {
        informers.forEach(SharedIndexInformer::close);
    }
}
