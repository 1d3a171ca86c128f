package dev.shardwright.witness;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.regex.Pattern;

/** The claim of a Restore: the indices that the user asked for can be searched, and have the counted documents. */
final class RestoreCheck {
    private RestoreCheck() {}

    static void documentsAreBack(Kubernetes kubernetes, PlainObject restore) {
        String name = restore.text("/spec/repositoryRef/name");
        if (name.isEmpty()) {
            name = kubernetes
                    .get("Snapshot", restore.namespace(), restore.text("/spec/snapshotRef/name"))
                    .text("/spec/repositoryRef/name");
        }
        PlainObject repository = kubernetes.get("SnapshotRepository", restore.namespace(), name);
        PlainObject cluster = kubernetes.clusterOf(restore.at("/spec").has("clusterRef") ? restore : repository);
        Service.of(kubernetes, cluster).useOne(elastic -> search(elastic, restore));
    }

    static void search(Http elastic, PlainObject restore) {
        String path = "/_snapshot/%s/%s?verbose=false"
                .formatted(restore.text("/status/repository"), restore.text("/status/snapshot"));
        search(elastic, restore, elastic.get(path).at("/snapshots/0/indices"));
    }

    /** Indices of data streams and of Elasticsearch itself begin with a dot. They have rules of their own. */
    static void search(Http elastic, PlainObject restore, JsonNode inSnapshot) {
        String pattern = restore.text("/spec/rename/pattern");
        List<String> restored = Json.texts(inSnapshot).stream()
                .filter(index -> !index.startsWith(".") && isSelected(index, Json.texts(restore.at("/spec/indices"))))
                .map(index ->
                        pattern.isEmpty() ? index : index.replaceAll(pattern, restore.text("/spec/rename/replacement")))
                .toList();
        // The list does not show which indices are mounted.
        boolean skips = restore.text("/spec/mountedIndices").equals("Skip");
        long documents = restored.stream()
                .mapToLong(index -> elastic.count("/" + index + "/_count?ignore_unavailable=" + skips))
                .sum();
        JsonNode counted = restore.at("/status/verification");
        // Applications can have added documents.
        if (!skips
                && counted.path("indices").asInt() == restored.size()
                && documents < counted.path("documents").asLong()) {
            throw Objection.forNow(
                    "%s have %d documents, not %s".formatted(restored, documents, counted.get("documents")));
        }
    }

    private static boolean isSelected(String index, List<String> patterns) {
        boolean selected = patterns.isEmpty() || patterns.getFirst().startsWith("-");
        for (String pattern : patterns) {
            boolean excludes = pattern.startsWith("-");
            if (index.matches(Pattern.quote(pattern.substring(excludes ? 1 : 0)).replace("*", "\\E.*\\Q"))) {
                selected = !excludes;
            }
        }
        return selected;
    }
}
