package dev.shardwright.witness;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the answer to {@code GET _nodes} with what the user has written. */
record NodeComparison(PlainObject cluster, JsonNode answer) {
    /** Elasticsearch leaves settings out of its answer if they can be secret. */
    private static final Pattern HIDDEN = Pattern.compile(
            "xpack[.]security[.](authc[.]realms|hide_settings).*|.*[.]ssl[.].*|xpack[.](notification|monitoring)[.].*");

    private static final Path HOME = Path.of("/usr/share/elasticsearch");

    /** A value with a variable has another value in the node. */
    private static final Pattern VARIABLE = Pattern.compile("[$][{(]");

    /** The JVM rounds the size of the heap, and some collectors do not count one survivor space. */
    private static final double HEAP_TOLERANCE = 0.05;

    List<String> differences() {
        List<String> differences = new ArrayList<>();
        String name = cluster.at("/spec/clusterName").asText(cluster.name());
        if (!answer.path("cluster_name").asText().equals(name)) {
            differences.add("the cluster has the name " + answer.path("cluster_name") + ", not " + name);
        }
        for (JsonNode pool : cluster.at("/spec/nodePools")) {
            WrittenNode written = new WrittenNode(cluster.at("/spec"), pool);
            for (JsonNode node : nodesOf(pool)) {
                differences(written, node)
                        .forEach(found -> differences.add(node.path("name").asText() + " " + found));
            }
        }
        return differences;
    }

    List<String> wrongNumbersOfNodes() {
        List<String> wrong = new ArrayList<>();
        int others = answer.path("nodes").size();
        for (JsonNode pool : cluster.at("/spec/nodePools")) {
            int nodes = nodesOf(pool).size();
            int replicas = pool.path("replicas").asInt();
            boolean scales = pool.has("autoscaling");
            int least = pool.at("/autoscaling/minReplicas").asInt(scales ? 0 : replicas);
            int most = pool.at("/autoscaling/maxReplicas").asInt(replicas);
            if (nodes < least || nodes > most) {
                wrong.add("the pool " + pool.path("name").asText() + " has " + nodes + " nodes");
            }
            others -= nodes;
        }
        if (others > 0 && !cluster.at("/spec").has("takeover")) {
            wrong.add(others + " nodes are in no pool");
        }
        return wrong;
    }

    private List<JsonNode> nodesOf(JsonNode pool) {
        String names = Pattern.quote(cluster.name() + "-" + pool.path("name").asText()) + "-\\d+";
        return answer.path("nodes")
                .valueStream()
                .filter(node -> node.path("name").asText().matches(names))
                .toList();
    }

    private static List<String> differences(WrittenNode written, JsonNode node) {
        List<String> found = new ArrayList<>();
        String version = written.spec().path("version").asText();
        if (!node.path("version").asText().equals(version)) {
            found.add("runs " + node.path("version").asText() + ", not " + version);
        }
        Set<String> roles = new TreeSet<>(Json.texts(written.pool().path("roles")));
        if (!roles.equals(new TreeSet<>(Json.texts(node.path("roles"))))) {
            found.add("has the roles " + Json.texts(node.path("roles")) + ", not " + roles);
        }
        long heap = node.at("/jvm/mem/heap_max_in_bytes").asLong();
        long wanted = written.heap().orElse(heap);
        if (Math.abs(heap - wanted) > wanted * HEAP_TOLERANCE) {
            found.add("has a heap of %d MiB, not %d MiB".formatted(heap >> 20, wanted >> 20));
        }
        List<String> options = Json.texts(node.at("/jvm/input_arguments"));
        written.javaOptions().stream()
                // Java reports the content of such a file in place of the option.
                .filter(option -> !option.startsWith("-XX:VMOptionsFile="))
                .filter(option ->
                        !options.contains(option) && !VARIABLE.matcher(option).find())
                .forEach(option -> found.add("runs without the Java option " + option));
        found.addAll(missingPlugins(written, node));
        found.addAll(otherSettings(written, node));
        return found;
    }

    /** A URL does not tell the name of its plugin, so these are counted. */
    private static List<String> missingPlugins(WrittenNode written, JsonNode node) {
        List<String> missing = new ArrayList<>();
        List<String> plugins = new ArrayList<>(node.path("plugins").findValuesAsText("name"));
        List<String> modules = node.path("modules").findValuesAsText("name");
        List<String> urls = new ArrayList<>();
        for (String plugin : Json.texts(written.spec().path("plugins"))) {
            if (plugin.contains(":")) {
                urls.add(plugin);
            } else if (!plugins.remove(plugin) && !modules.contains(plugin)) {
                missing.add("does not have the plugin " + plugin);
            }
        }
        if (plugins.size() < urls.size()) {
            missing.add("has only the plugins " + plugins + " for " + urls);
        }
        return missing;
    }

    private static List<String> otherSettings(WrittenNode written, JsonNode node) {
        List<String> other = new ArrayList<>();
        written.settings().forEach((key, value) -> {
            JsonNode reported = node.path("settings").path(key);
            if (reported.isMissingNode()) {
                if (!HIDDEN.matcher(key).matches()) {
                    other.add("does not have the setting " + key);
                }
            } else if (!VARIABLE.matcher(value).find()
                    && !WrittenNode.text(reported).equals(asReported(key, value))) {
                other.add("has %s: %s, not %s".formatted(key, WrittenNode.text(reported), value));
            }
        });
        return other;
    }

    /** Elasticsearch reports its paths in their shortest, absolute form. */
    private static String asReported(String key, String value) {
        if (!key.startsWith("path.") || value.isEmpty()) {
            return value;
        }
        return Stream.of(value.split(",", -1))
                .map(path -> HOME.resolve(path.strip()).normalize().toString())
                .collect(Collectors.joining(","));
    }
}
