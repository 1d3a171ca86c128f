package dev.shardwright.convert;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.cluster.resources.PodPaths;
import dev.shardwright.convert.text.Documents;
import dev.shardwright.convert.text.SyntaxException;
import java.util.List;
import java.util.Optional;

/** The files that a chart mounts into the configuration directory. */
final class ChartFiles {
    private ChartFiles() {}

    /** Reads the settings of a file like elasticsearch.yml, if the pod has one of this name. */
    static void settings(ClusterDraft cluster, PoolDraft pool, String name) {
        for (Field mount : pool.pod().mounts()) {
            if (SourcePod.pathOf(mount).equals(PodPaths.CONFIG + "/" + name)) {
                content(cluster, pool, mount)
                        .ifPresentOrElse(
                                file -> parse(file)
                                        .forEach(settings -> pool.settings().addAll(file.content(settings))),
                                () -> mount.warn(
                                        "the settings in " + name + " are not in a ConfigMap of the input. Add it to"
                                                + " the input, or copy them to config"));
                mount.skip();
            }
        }
    }

    /** A file with options of Java stays mounted. The operator must know the heap that it sets. */
    static void heap(ClusterDraft cluster, PoolDraft pool) {
        pool.pod().mounts().stream()
                .filter(mount -> SourcePod.pathOf(mount).startsWith(PodPaths.CONFIG + "/jvm.options"))
                .forEach(mount -> content(cluster, pool, mount)
                        .ifPresent(file -> Memory.heap(pool, file.text().orElse(""), file)));
    }

    private static Optional<Field> content(ClusterDraft cluster, PoolDraft pool, Field mount) {
        return pool.pod().file(SourcePod.pathOf(mount)).flatMap(file -> cluster.input()
                .file(file.configMapName(), file.key(), mount));
    }

    private static List<JsonNode> parse(Field file) {
        try {
            return Documents.parse(file.text().orElse("")).list();
        } catch (SyntaxException e) {
            throw file.invalid("has a problem in its " + e.place() + ": " + e.getMessage());
        }
    }
}
