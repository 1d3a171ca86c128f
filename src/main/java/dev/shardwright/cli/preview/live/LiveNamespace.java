package dev.shardwright.cli.preview.live;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.cli.kubeconfig.JsonRequests;
import dev.shardwright.cli.preview.Manifest;
import dev.shardwright.cli.preview.ResourceId;
import dev.shardwright.cli.preview.ResourceReport.Change;
import dev.shardwright.cli.preview.live.ApiServer.DeniedException;
import dev.shardwright.cli.preview.schema.Kinds;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The resources of one namespace before and after the files are applied, and which of them the files concern. */
final class LiveNamespace {
    private final String name;
    private final ApiServer api;
    private final FileObjects files;
    private final Map<ResourceId, DryRun> runs = new LinkedHashMap<>();
    private final Map<Class<?>, List<ObjectNode>> lists = new HashMap<>();
    private final Map<Class<?>, String> denials = new HashMap<>();

    /**
     * Sends the dry runs.
     *
     * @param isNew whether the files contain the namespace itself
     */
    LiveNamespace(String name, List<Manifest> manifests, boolean isNew, ApiServer api) {
        this.name = name;
        this.api = api;
        this.files = new FileObjects(
                manifests.stream().filter(manifest -> !manifest.isOurs()).toList(),
                new NamespaceObjects(api, name),
                api);
        for (Manifest manifest : manifests.stream().filter(Manifest::isOurs).toList()) {
            JsonRequests.Resources kind =
                    JsonRequests.Resources.of(Kinds.type(manifest.id().kind()).orElseThrow(), name);
            runs.put(manifest.id(), DryRun.of(manifest, kind, api, isNew));
        }
    }

    String name() {
        return name;
    }

    /** Secrets and ConfigMaps after the change. */
    FileObjects files() {
        return files;
    }

    /** Secrets and ConfigMaps as they are. */
    FileObjects withoutFiles() {
        return new FileObjects(List.of(), files.live(), api);
    }

    /** Our resources in the files. */
    List<DryRun> runs() {
        return List.copyOf(runs.values());
    }

    /**
     * The existing resources of a kind that are not in the files.
     *
     * @param denied gets the missing right if the user may not list them
     */
    List<DryRun> others(Class<? extends HasMetadata> kind, Consumer<String> denied) {
        if (!lists.containsKey(kind)) {
            try {
                lists.put(kind, api.list(kind, name, ""));
            } catch (DeniedException e) {
                lists.put(kind, List.of());
                denials.put(kind, e.getMessage());
            }
        }
        Optional.ofNullable(denials.get(kind)).ifPresent(denied);
        return lists.get(kind).stream()
                .map(live -> DryRun.unchanged(Manifest.of(live, name).id(), live))
                .filter(run -> !runs.containsKey(run.id()))
                .toList();
    }

    /** The resources of a kind: those in the files, and the others in the namespace. */
    List<DryRun> known(Class<? extends HasMetadata> kind, Consumer<String> denied) {
        return Stream.concat(runs.values().stream().filter(run -> run.is(kind)), others(kind, denied).stream())
                .toList();
    }

    <T extends HasMetadata> Optional<T> before(DryRun run, Class<T> kind) {
        return run.before().map(json -> api.typed(json, kind));
    }

    /** A resource that the API server refuses stays as it is. */
    <T extends HasMetadata> Optional<T> after(DryRun run, Class<T> kind) {
        return run.after().or(run::before).map(json -> api.typed(json, kind)).map(resource -> {
            // Without a dry run, a resource lacks what the API server adds.
            ObjectMeta metadata = resource.getMetadata();
            metadata.setUid(Objects.requireNonNullElseGet(metadata.getUid(), () -> uid(resource, run.change())));
            metadata.setCreationTimestamp(Objects.requireNonNullElse(
                    metadata.getCreationTimestamp(), Instant.now().toString()));
            return resource;
        });
    }

    /** The StatefulSets name the owner that the user may not read. */
    private String uid(HasMetadata resource, Change change) {
        if (!(resource instanceof ElasticCluster cluster) || change != Change.UNKNOWN) {
            return "new";
        }
        return files.live().list(StatefulSet.class, cluster).stream()
                .flatMap(set -> set.getMetadata().getOwnerReferences().stream())
                .map(OwnerReference::getUid)
                .findFirst()
                .orElse("new");
    }
}
