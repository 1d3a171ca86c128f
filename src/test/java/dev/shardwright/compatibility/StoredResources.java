package dev.shardwright.compatibility;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.shardwright.base.kubernetes.json.ClientJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;

/** Resources with names that are removed now, in each format that an operator has stored. */
public final class StoredResources {
    /** The commit of each format, oldest first. */
    public static final List<String> FORMATS =
            List.of("e168811", "5b8961f7", "581871e7", "60df3306", "04fea0f7", "629cba45", "2330dbb3");

    private StoredResources() {}

    public static ObjectNode json(String format, Class<?> kind) {
        Path file = Path.of("src/test/resources/compatibility", format, "removed-names.yaml");
        try (var documents = new YAMLMapper().readerFor(ObjectNode.class).<ObjectNode>readValues(file.toFile())) {
            return documents.readAll().stream()
                    .filter(document -> document.path("kind").asText().equals(kind.getSimpleName()))
                    .findFirst()
                    .orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** As the operator reads it while the earlier CRDs are installed, so that nothing is pruned. */
    public static <T> T read(String format, Class<T> kind) {
        return ClientJson.serialization().unmarshal(json(format, kind).toString(), kind);
    }
}
