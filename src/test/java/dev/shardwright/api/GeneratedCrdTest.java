package dev.shardwright.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** The checked-in generated files match the API types. {@code -Dcrds.write=true} rewrites them. */
class GeneratedCrdTest {
    @TestFactory
    Stream<DynamicTest> generatedFilesAreUpToDate() {
        return CrdFiles.all().entrySet().stream()
                .map(file -> DynamicTest.dynamicTest(
                        file.getKey().toString(), () -> compareOrWrite(file.getKey(), file.getValue())));
    }

    /**
     * With a default inside a list, each kubectl apply is a change, and Argo CD always reports a difference. The same
     * is true for maps with arbitrary keys.
     */
    @TestFactory
    Stream<DynamicTest> noDefaultInsideAList() {
        return CrdFiles.all().entrySet().stream()
                .filter(file -> file.getKey().toString().endsWith(".shardwright.dev.yaml"))
                .map(file -> DynamicTest.dynamicTest(file.getKey().toString(), () -> {
                    JsonNode crd = new YAMLMapper().readTree(file.getValue());
                    assertThat(crd.findValues("openAPIV3Schema")).isNotEmpty().allSatisfy(schema -> assertThat(
                                    defaultsInLists(schema, "", false))
                            .as("set the default in the record")
                            .isEmpty());
                }));
    }

    private static List<String> defaultsInLists(JsonNode schema, String path, boolean inList) {
        List<String> found = new ArrayList<>();
        if (inList && schema.has("default")) {
            found.add(path);
        }
        schema.path("properties")
                .properties()
                .forEach(field -> found.addAll(defaultsInLists(field.getValue(), path + "." + field.getKey(), inList)));
        for (String entries : List.of("items", "additionalProperties")) {
            if (schema.path(entries).isObject()) {
                found.addAll(defaultsInLists(schema.get(entries), path + "[]", true));
            }
        }
        return found;
    }

    private static void compareOrWrite(Path path, String content) throws IOException {
        if (Boolean.getBoolean("crds.write")) {
            Files.createDirectories(path.getParent());
            Files.writeString(path, content);
        }
        assertThat(Files.exists(path) ? Files.readString(path) : "")
                .as("%s does not match the types in dev.shardwright.api: run make crds and commit the result", path)
                .isEqualTo(content);
    }
}
