package dev.shardwright.cluster.resources;

import static dev.shardwright.kubernetes.pods.UserContainers.each;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.NodePool;
import dev.shardwright.kubernetes.pods.YmlSettings;
import io.fabric8.kubernetes.api.model.Container;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The Elasticsearch settings that a user gives to the nodes of a pool: in config, as variables, and on the command line.
 *
 * @param values the values by name; an empty string if only the pod knows the value
 * @param mayHaveMore whether envFrom can add settings, which only the pod knows
 */
record UserSettings(Map<String, String> values, boolean mayHaveMore) {
    private static final Pattern ASSIGNMENT = Pattern.compile("(?<![\\w.-])(?:--?E)?([A-Za-z_][\\w.-]*)=([\\w-]*)");

    static UserSettings of(ElasticCluster cluster, NodePool pool) {
        Map<String, String> values = new TreeMap<>();
        YmlSettings.flatten(cluster.getSpec().config()).forEach((name, value) -> put(values, name, value));
        YmlSettings.flatten(pool.config()).forEach((name, value) -> put(values, name, value));
        Optional<Container> container = ElasticsearchContainer.ofPodTemplate(pool);
        container.stream()
                .flatMap(c -> each(c.getEnv()))
                .filter(variable -> variable.getName() != null)
                .forEach(variable -> EnvironmentSettings.setting(variable.getName())
                        .ifPresent(name -> put(values, name, variable.getValue())));
        container.stream()
                .flatMap(ElasticsearchContainer::commandLine)
                .flatMap(part -> ASSIGNMENT.matcher(part).results())
                .forEach(found -> EnvironmentSettings.setting(found.group(1))
                        .ifPresent(name -> put(values, name, found.group(2))));
        return new UserSettings(
                values,
                container.stream().flatMap(c -> each(c.getEnvFrom())).findAny().isPresent());
    }

    /** Elasticsearch treats force.x as x. */
    private static void put(Map<String, String> values, String name, Object value) {
        values.put(name.replaceFirst("^force[.]", ""), Objects.toString(value, ""));
    }
}
