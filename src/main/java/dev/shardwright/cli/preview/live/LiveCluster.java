package dev.shardwright.cli.preview.live;

import dev.shardwright.base.kubernetes.json.ClientJson;
import dev.shardwright.cli.kubeconfig.Kubeconfig;
import dev.shardwright.cli.kubeconfig.KubernetesAccess;
import dev.shardwright.cli.preview.Baseline;
import dev.shardwright.cli.preview.Manifest;
import dev.shardwright.cli.preview.PreviewFailedException;
import dev.shardwright.cli.preview.ResourceReport;
import dev.shardwright.cli.preview.schema.Kinds;
import dev.shardwright.cli.terminal.CommandFailure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The Kubernetes cluster of the user's kubeconfig. */
public final class LiveCluster implements Baseline, AutoCloseable {
    private final KubernetesAccess access;
    private final ApiServer api;
    private final String namespace;

    /** Creates a baseline that owns the access: closing it closes the client. */
    public LiveCluster(KubernetesAccess access, String namespace) {
        this.access = access;
        this.api = new ApiServer(access.client());
        this.namespace = namespace;
    }

    /**
     * Creates a client for the cluster of a kubeconfig. Without a namespace, it takes that of the context.
     *
     * @throws PreviewFailedException if the kubeconfig names no cluster to use, or the login fails
     */
    public static LiveCluster connect(Kubeconfig kubeconfig, Optional<String> namespace) {
        try {
            KubernetesAccess access = kubeconfig.connect("preview", ClientJson.serialization());
            return new LiveCluster(access, namespace.orElse(access.namespace()));
        } catch (CommandFailure e) {
            throw new PreviewFailedException(e.getMessage());
        }
    }

    /** The namespace of a manifest that names none. */
    public String defaultNamespace() {
        return namespace;
    }

    @Override
    public List<ResourceReport> compare(List<Manifest> manifests) {
        Installation installation = Installation.read(api);
        Map<String, List<Manifest>> byNamespace = manifests.stream()
                .filter(manifest -> manifest.isOurs() || FileObjects.mayConcernPods(manifest))
                .collect(Collectors.groupingBy(
                        manifest -> manifest.id().namespace(), LinkedHashMap::new, Collectors.toList()));
        List<ResourceReport> reports = new ArrayList<>();
        byNamespace.forEach((name, own) -> {
            boolean isNew = manifests.stream()
                    .anyMatch(manifest -> manifest.id().kind().equals("Namespace")
                            && manifest.id().name().equals(name));
            reports.addAll(
                    new NamespacePreview(new LiveNamespace(name, own, isNew, api), installation, access).reports());
        });
        return reports;
    }

    @Override
    public Optional<List<Manifest>> existing(String kind, String inNamespace) {
        try {
            return Optional.of(api.list(Kinds.type(kind).orElseThrow(), inNamespace, "").stream()
                    .map(json -> Manifest.of(json, inNamespace))
                    .toList());
        } catch (ApiServer.DeniedException e) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        access.close();
    }
}
