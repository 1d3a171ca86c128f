package dev.shardwright.cli.convert.draft;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.Quantities;
import dev.shardwright.cli.convert.source.Field;
import dev.shardwright.cli.convert.source.ResourceMetadata;
import dev.shardwright.cli.convert.source.SourcePod;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The claim template with the data of a node. */
public final class DataVolume {
    /** What ECK requests by default. It is also enough for a node without data. */
    private static final String SMALL = "1Gi";

    private DataVolume() {}

    /** @param defaultName the volume that holds the data if none is mounted at the data directory; empty if there is none */
    public static void convert(PoolDraft pool, Field claims, String directory, String defaultName) {
        SourcePod pod = pool.pod();
        Optional<Field> mount = pod.mounts().stream()
                .filter(candidate -> SourcePod.pathOf(candidate).equals(directory))
                .findFirst();
        String name = mount.map(Field::name).orElse(defaultName);
        mount.ifPresent(found -> Stream.of("subPath", "subPathExpr").forEach(field -> found.get(field)
                .refuse("the data must be at the top of the volume. Move it there before a takeover")));
        mount.ifPresent(Field::skip);

        ObjectNode storage = pool.json().putObject("storage").put("size", SMALL);
        boolean claimed = false;
        for (Field claim : claims.items()) {
            if (claim.get("metadata", "name").requiredText().equals(name)) {
                claimed = true;
                read(claim, storage);
            } else {
                claim.refuse("a node has one volume claim, for its data. Add other volumes to podTemplate");
            }
        }
        Field volume = pod.spec().get("volumes").named(name);
        boolean keepsState = pool.holdsShards() || pool.roles().contains("master");
        if (!claimed && keepsState && (volume.exists() || defaultName.isEmpty())) {
            (volume.exists() ? volume : claims)
                    .warn("the data is not on a claim of each node. Here it always is: set storage.size, which is "
                            + SMALL);
        }
        volume.skip();
        pod.containers().stream()
                .flatMap(container -> container.get("volumeMounts").items().stream())
                .filter(other -> other.name().equals(name))
                .forEach(other -> other.get("name").replace(TextNode.valueOf(Names.DATA_VOLUME)));
    }

    private static void read(Field claim, ObjectNode storage) {
        claim.skipAll("apiVersion", "kind", "status");
        ResourceMetadata.skipServerFields(claim.get("metadata"));
        Field spec = claim.get("spec");
        Field size = spec.get("resources", "requests", "storage");
        storage.put(
                "size",
                size.quantity()
                        .filter(text -> Quantities.isMore(text, "0"))
                        .orElseThrow(() -> size.invalid("must be a size such as 10Gi")));
        Field storageClass = spec.get("storageClassName");
        if (storageClass.exists()) {
            // An empty name means no class, and not the default class.
            storage.put("storageClassName", storageClass.text().orElse(""));
        }
        spec.get("volumeAttributesClassName").text().ifPresent(name -> storage.put("volumeAttributesClassName", name));
        metadata(claim.get("metadata"), storage);
        spec.get("accessModes").skipIf("[\"ReadWriteOnce\"]");
        spec.get("volumeMode").skipIf("Filesystem");
    }

    private static void metadata(Field metadata, ObjectNode storage) {
        metadata.get("annotations", "volume.beta.kubernetes.io/storage-class")
                .refuse("a claim cannot change it. Set storage.storageClassName");
        for (String kind : List.of("labels", "annotations")) {
            metadata.get(kind).entries().forEach(entry -> ResourceMetadata.add(entry, "/metadata/" + kind, storage));
        }
    }
}
