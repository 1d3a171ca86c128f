package dev.shardwright.witness;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The claims of the kinds that manage indices: ClusterContent and IndexLifecycle. */
final class IndexChecks {
    private IndexChecks() {}

    static void aliasesWork(Kubernetes kubernetes, PlainObject content) {
        Service.of(kubernetes, kubernetes.clusterOf(content)).useOne(elastic -> useDeclared(elastic, content));
    }

    /** Searches each declared index and alias, and writes through each alias that is declared for writes. */
    static void useDeclared(Http elastic, PlainObject content) {
        List<String> warned = content.at("/status/warnings").findValuesAsText("object");
        Map<String, List<JsonNode>> aliases = new TreeMap<>();
        List<String> excused = new ArrayList<>();
        content.at("/spec/indices").forEachEntry((index, body) -> {
            // With a warning, the status has said that the index is deleted, closed or blocked.
            if (warned.contains("indices/" + index)) {
                body.path("aliases").fieldNames().forEachRemaining(excused::add);
            } else {
                elastic.count("/" + index + "/_count");
                body.path("aliases")
                        .forEachEntry((alias, options) -> aliases.computeIfAbsent(alias, unused -> new ArrayList<>())
                                .add(options));
            }
        });
        excused.forEach(aliases::remove);
        aliases.forEach((alias, declarations) -> {
            elastic.count("/" + alias + "/_count");
            boolean only = declarations.size() == 1;
            if (declarations.stream()
                    .anyMatch(options -> options.path("is_write_index").asBoolean(only))) {
                write(elastic, alias);
            }
        });
    }

    /** An update of a missing document goes to the primary shard of the write index, and stores nothing there. */
    private static void write(Http elastic, String alias) {
        Http.Answer answer =
                elastic.send("POST", "/" + alias + "/_update/witness?require_alias=true&timeout=5s", "{\"doc\": {}}");
        if (!answer.body().contains("document_missing_exception")
                && !answer.body().contains("routing_missing_exception")) {
            throw answer.refusal("a write through the alias " + alias);
        }
    }

    /** The rules must not break searches by the names that they match. */
    static void managedIndicesAnswer(Kubernetes kubernetes, PlainObject lifecycle) {
        Service.of(kubernetes, kubernetes.clusterOf(lifecycle)).useOne(elastic -> searchManaged(elastic, lifecycle));
    }

    static void searchManaged(Http elastic, PlainObject lifecycle) {
        String patterns = String.join(",", Json.texts(lifecycle.at("/spec/indices")));
        elastic.count("/" + patterns + "/_count?ignore_unavailable=true");
    }
}
