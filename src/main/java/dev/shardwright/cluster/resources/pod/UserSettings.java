package dev.shardwright.cluster.resources.pod;

import static dev.shardwright.base.kubernetes.pods.UserContainers.each;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.NodePool;
import dev.shardwright.base.kubernetes.pods.SharedPodTemplate;
import dev.shardwright.base.kubernetes.pods.YmlSettings;
import io.fabric8.kubernetes.api.model.Container;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The Elasticsearch settings that a user gives to the nodes of a pool: in config, as variables, and on the command line.
 *
 * @param entries each place that sets one. A later entry overrides an earlier one
 * @param mayHaveMore whether envFrom can add settings, which only the pod knows
 */
public record UserSettings(List<Entry> entries, boolean mayHaveMore) {
    private static final String COMMAND_LINE = "the command line in ";
    private static final Pattern ASSIGNMENT = Pattern.compile("(?<![\\w.-])(?:--?E)?([A-Za-z_][\\w.-]*)=([\\w-]*)");

    /**
     * One setting in one place.
     *
     * @param text its value; an empty string if only the pod knows it. A list is a text with commas
     * @param isLiteral whether a node gets exactly this text
     * @param place where a user finds it
     */
    public record Entry(String name, String text, boolean isLiteral, String place) {
        public Entry {
            // Elasticsearch treats force.x as x.
            name = name.replaceFirst("^force[.]", "");
            isLiteral &= !text.isEmpty() && !text.contains("${") && !text.contains("$(");
        }

        public boolean isOnCommandLine() {
            return place.startsWith(COMMAND_LINE);
        }
    }

    public static UserSettings of(ElasticCluster cluster, NodePool pool) {
        String field = "spec.nodePools[" + pool.name() + "]";
        String template = SharedPodTemplate.field(cluster, pool.name());
        Set<String> ofPool = YmlSettings.flatten(pool.config()).keySet();
        List<Entry> entries = new ArrayList<>();
        add(entries, cluster.getSpec().config(), "spec.config", ofPool);
        add(entries, pool.config(), field + ".config", Set.of());
        Optional<Container> container = ElasticsearchContainer.ofPodTemplate(SharedPodTemplate.addTo(cluster, pool));
        container.stream()
                .flatMap(c -> each(c.getEnv()))
                .filter(variable -> variable.getName() != null)
                .forEach(variable -> EnvironmentSettings.setting(variable.getName())
                        .ifPresent(name -> entries.add(new Entry(
                                name,
                                Objects.toString(variable.getValue(), ""),
                                true,
                                "the variable " + variable.getName() + " in " + template))));
        container.stream()
                .flatMap(ElasticsearchContainer::commandLine)
                .forEach(part -> ASSIGNMENT.matcher(part).results().forEach(found -> EnvironmentSettings.setting(
                                found.group(1))
                        .ifPresent(name -> entries.add(new Entry(
                                name,
                                found.group(2),
                                part.startsWith("-E") && part.equals(found.group()),
                                COMMAND_LINE + template)))));
        return new UserSettings(
                List.copyOf(entries),
                container.stream().flatMap(c -> each(c.getEnvFrom())).findAny().isPresent());
    }

    /** Whether the podTemplate of a pool mounts a file with options of Java. */
    public static boolean mountsJavaOptions(NodePool pool) {
        return ElasticsearchContainer.ofPodTemplate(pool)
                .filter(c -> !ElasticsearchContainer.mountsAt(c, PodPaths.CONFIG + "/jvm.options.d")
                        .isEmpty())
                .isPresent();
    }

    /** The values that are in force, by name. */
    Map<String, String> values() {
        Map<String, String> values = new TreeMap<>();
        entries.forEach(entry -> values.put(entry.name, entry.text));
        return values;
    }

    /** Each key is flattened alone, because a setting can be there twice: flat and nested. */
    private static void add(List<Entry> entries, Map<String, Object> config, String place, Set<String> replaced) {
        config.forEach((key, content) -> YmlSettings.flatten(Collections.singletonMap(key, content))
                .forEach((name, value) -> {
                    if (!replaced.contains(name)) {
                        entries.add(new Entry(name, text(value), !(value instanceof Map), place));
                    }
                }));
    }

    private static String text(Object value) {
        return value instanceof List<?> list
                ? list.stream().filter(Objects::nonNull).map(String::valueOf).collect(Collectors.joining(","))
                : String.valueOf(value);
    }
}
