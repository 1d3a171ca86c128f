package dev.shardwright.api;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The lists of all kinds. Those of the plugin and the console are parts of files that people edit. */
final class KindLists {
    private static final Path KUSTOMIZATION = Path.of("deploy/crds/kustomization.yaml");
    private static final Path PLUGIN = Path.of("src/main/java/dev/shardwright/cli/kubectl/OwnKind.java");
    private static final Path CONSOLE =
            Path.of("src/main/resources/dev/shardwright/command-line/console/kubernetes.js");

    private KindLists() {}

    /** The names of a kind. */
    record Names(String kind, String plural, String shortName) {
        static Names of(JsonNode crd) {
            JsonNode names = crd.at("/spec/names");
            return new Names(
                    names.path("kind").asText(),
                    names.path("plural").asText(),
                    names.at("/shortNames/0").asText());
        }
    }

    /** The content of each file, by its path. */
    static Map<Path, String> files(List<? extends JsonNode> crds, String header) {
        List<Names> kinds = crds.stream()
                .map(Names::of)
                .sorted(Comparator.comparing(Names::plural))
                .toList();
        return Map.of(
                KUSTOMIZATION,
                header + "apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\nresources:\n"
                        + lines(kinds, names -> "  - " + names.plural() + ".shardwright.dev.yaml"),
                PLUGIN,
                withPart(
                        PLUGIN,
                        "run make crds.\n",
                        lines(kinds, names -> "    %s(\"%s\", \"%s\"),"
                                .formatted(names.kind(), names.plural(), names.shortName())),
                        "    ;\n"),
                CONSOLE,
                withPart(
                        CONSOLE,
                        "\nexport const KINDS = {\n",
                        lines(kinds, names -> "    %s: '%s',".formatted(names.plural(), names.kind())),
                        "};\n"));
    }

    private static String lines(List<Names> kinds, Function<Names, String> line) {
        return kinds.stream().map(line).collect(Collectors.joining("\n", "", "\n"));
    }

    /** The file, with this text between the start and the next end. */
    private static String withPart(Path file, String start, String text, String end) {
        return new GeneratedParts(file).with(start, text, end).text();
    }
}
