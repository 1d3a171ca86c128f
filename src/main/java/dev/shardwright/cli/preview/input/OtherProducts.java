package dev.shardwright.cli.preview.input;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.cli.convert.text.Documents;
import dev.shardwright.cli.convert.text.SyntaxException;
import dev.shardwright.cli.manifests.ManifestFiles;
import dev.shardwright.cli.preview.Manifest;
import dev.shardwright.cli.preview.files.Deployers;
import dev.shardwright.cli.terminal.TextFile;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A file, divided into the documents of other products and the rest. Of their large parts, only a digest is kept.
 *
 * @param rest has its lines at their old places
 */
record OtherProducts(List<JsonNode> documents, TextFile rest) {
    private static final Pattern DOCUMENT = Pattern.compile("(?m)^(?=---\\s)");
    private static final Pattern NEEDED_WHOLE = Pattern.compile(".*Secret.*|Certificate|ConfigMap");
    private static final int LARGE = 4000;

    static OtherProducts in(TextFile file) {
        List<JsonNode> others = new ArrayList<>();
        StringBuilder rest = new StringBuilder();
        DOCUMENT.splitAsStream(file.text()).forEachOrdered(text -> {
            List<Manifest> objects = objectsIn(text);
            if (objects.isEmpty() || objects.stream().anyMatch(Manifest::isOurs)) {
                rest.append(text);
            } else {
                objects.forEach(object -> others.add(shortened(object)));
                rest.repeat("\n", (int) text.lines().count());
            }
        });
        return new OtherProducts(others, new TextFile(file.name(), rest.toString()));
    }

    private static List<Manifest> objectsIn(String text) {
        try {
            return text.length() > ManifestFiles.MOST_MEGABYTES * TextFile.MEGABYTE
                    ? List.of()
                    : Manifest.allIn(Documents.parse(text).list(), "");
        } catch (SyntaxException e) {
            // The reader of the rest reports it, with the right line.
            return List.of();
        }
    }

    private static JsonNode shortened(Manifest object) {
        ObjectNode json = object.json();
        if (object.id().kind().equals("ConfigMap")) {
            json.path("data").properties().stream()
                    .filter(entry -> entry.getValue().asText().length() > LARGE)
                    .filter(entry -> !entry.getValue().asText().contains("-----BEGIN"))
                    .forEach(entry -> entry.setValue(
                            json.textNode(Manifest.digest(entry.getValue().asText()))));
        }
        if (NEEDED_WHOLE.matcher(object.id().kind()).matches()
                || Deployers.isOne(object)
                || json.toString().length() <= LARGE) {
            return json;
        }
        return json.put("digest", Manifest.digest(json.toString())).retain("apiVersion", "kind", "metadata", "digest");
    }
}
