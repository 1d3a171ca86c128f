package dev.shardwright.base.kubernetes.references;

import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.cli.preview.schema.Kinds;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** Writes {@link ReferenceFields} as the configuration with which Kustomize follows a renamed object. */
public final class NameReferences {
    public static final Path FILE = Path.of("deploy/kustomize/name-references.yaml");

    private NameReferences() {}

    public static String yaml() {
        Map<String, StringBuilder> byTarget = new TreeMap<>();
        for (String kind : Kinds.names()) {
            for (ReferenceFields.Field field : ReferenceFields.of(kind)) {
                byTarget.computeIfAbsent(field.kind(), target -> new StringBuilder())
                        .append("      - {group: %s, kind: %s, path: spec/%s}\n"
                                .formatted(Names.GROUP, kind, String.join("/", field.path())));
            }
        }
        StringBuilder text = new StringBuilder("# To use it, see docs/reference.md#use-kustomize\nnameReference:\n");
        byTarget.forEach((target, fields) -> text.append("  - kind: " + target + "\n")
                .append(Kinds.type(target).isPresent() ? "    group: " + Names.GROUP + "\n" : "")
                .append("    fieldSpecs:\n")
                .append(fields));
        return text.toString();
    }
}
