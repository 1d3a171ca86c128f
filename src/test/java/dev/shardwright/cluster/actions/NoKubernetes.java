package dev.shardwright.cluster.actions;

import dev.shardwright.kubernetes.KubernetesApi;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Map;
import java.util.Optional;

/** An API server that is not to be asked anything: tests answer what they expect. */
public class NoKubernetes implements KubernetesApi {
    @Override
    public <T extends HasMetadata> T apply(T object) {
        throw unexpected("apply");
    }

    @Override
    public <T extends HasMetadata> T create(T object) {
        throw unexpected("create");
    }

    @Override
    public <T extends HasMetadata> T patchMetadata(
            T object, Map<String, String> labels, Map<String, String> annotations) {
        throw unexpected("patchMetadata");
    }

    @Override
    public void dryRun(HasMetadata object) {
        throw unexpected("rehearse");
    }

    @Override
    public <T extends HasMetadata> Optional<T> read(T like) {
        throw unexpected("read");
    }

    @Override
    public void delete(HasMetadata object) {
        throw unexpected("delete");
    }

    private static AssertionError unexpected(String request) {
        return new AssertionError("nobody should ask for " + request);
    }
}
