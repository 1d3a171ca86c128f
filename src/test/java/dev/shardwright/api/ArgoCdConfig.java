package dev.shardwright.api;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The Argo CD settings for our kinds, generated from scripts in the format of the Argo CD repository. A ConfigMap key
 * cannot contain a wildcard, so each kind has its own key, with a YAML alias for the same script.
 */
final class ArgoCdConfig {
    static final Path FILE = Path.of("deploy/argocd/argocd-cm.yaml");

    private static final Path SCRIPTS = FILE.resolveSibling("shardwright.dev");
    private static final String KEY = "  resource.customizations.%s.shardwright.dev_%s: %s\n";

    private ArgoCdConfig() {}

    static String yaml(String health, List<String> kinds) {
        StringBuilder text = new StringBuilder("""
                # Generated from deploy/argocd/shardwright.dev: do not edit, run make crds.
                # Adds the health and the actions of our kinds to Argo CD: docs/argo-cd.md
                apiVersion: v1
                kind: ConfigMap
                metadata:
                  name: argocd-cm
                  labels:
                    app.kubernetes.io/part-of: argocd
                data:
                """);
        text.append(KEY.formatted("health", kinds.getFirst(), "&health |")).append(indented(health, 4));
        kinds.stream().skip(1).forEach(kind -> text.append(KEY.formatted("health", kind, "*health")));
        kinds.stream().filter(kind -> Files.exists(SCRIPTS.resolve(kind))).forEach(kind -> text.append(
                        KEY.formatted("actions", kind, "|"))
                .append(actions(kind)));
        return text.toString();
    }

    private static String actions(String kind) {
        Path folder = Path.of(kind, "actions");
        return "    discovery.lua: |\n" + script(folder.resolve("discovery.lua"), 6) + "    definitions:\n"
                + Stream.of("pause", "restart", "resume")
                        .map(name -> "    - name: " + name + "\n      action.lua: |\n"
                                + script(folder.resolve(name).resolve("action.lua"), 8))
                        .collect(joining());
    }

    private static String script(Path file, int indent) {
        try {
            return indented(Files.readString(SCRIPTS.resolve(file)), indent);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String indented(String script, int indent) {
        return script.lines()
                .map(line -> line.isEmpty() ? "\n" : " ".repeat(indent) + line + "\n")
                .collect(joining());
    }
}
