package dev.shardwright.cluster.resources.pod;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.NodePool;
import dev.shardwright.base.kubernetes.pods.SharedPodTemplate;
import dev.shardwright.base.kubernetes.pods.YmlSettings;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The clients for Azure that have settings. Elasticsearch does not start with such a setting unless the keystore has the
 * account of the same client.
 */
public final class AzureClients {
    private static final String PREFIX = "azure.client.";

    /** Only max_connections does not depend on the account. */
    private static final String SETTING = "azure[.]client[.](?<client>[-\\w]+)[.](?:endpoint|endpoint_suffix"
            + "|secondary_endpoint|timeout|read_timeout|max_retries|proxy[.](?:type|host|port))";

    private static final Pattern NAME = Pattern.compile(SETTING);
    private static final Pattern LINE = Pattern.compile("(?m)^\"" + SETTING + "\": ");

    private AzureClients() {}

    /** The beginning of the settings and keystore entries of a client. */
    public static String prefix(String client) {
        return PREFIX + client + ".";
    }

    /** The clients that the spec configures for the nodes of a pool, each with one of its settings. */
    public static Map<String, String> of(ElasticCluster cluster, NodePool pool) {
        Map<String, String> clients = new TreeMap<>();
        UserSettings.of(cluster, pool).values().keySet().stream()
                .map(NAME::matcher)
                .filter(Matcher::matches)
                .forEach(setting -> clients.putIfAbsent(setting.group("client"), setting.group()));
        return clients;
    }

    /** The clients with which these StatefulSets start new pods, whatever the spec says now. */
    public static Set<String> in(List<StatefulSet> sets) {
        return sets.stream()
                .flatMap(set -> PodFiles.settings(set.getSpec().getTemplate()).stream())
                .filter(yml -> yml.contains(PREFIX))
                .flatMap(yml -> LINE.matcher(yml).results())
                .map(line -> line.group("client"))
                .collect(Collectors.toSet());
    }

    /**
     * Whether the nodes of a pool can have keystore entries that the operator does not know.
     *
     * @param hasSecureSettings whether the operator creates a keystore, which replaces that of the image
     */
    public static boolean mayHaveOwnKeystore(ElasticCluster cluster, NodePool pool, boolean hasSecureSettings) {
        NodePool whole = SharedPodTemplate.addTo(cluster, pool);
        Optional<Container> elasticsearch = ElasticsearchContainer.ofPodTemplate(whole);
        boolean hasOwnImage = cluster.getSpec().image() != null
                || elasticsearch.map(Container::getImage).isPresent();
        boolean hasInitContainers = whole.podTemplate().get("spec") instanceof Map<?, ?> pod
                && pod.get("initContainers") instanceof List<?> containers
                && containers.stream()
                        .anyMatch(c -> c instanceof Map<?, ?> fields && fields.get("volumeMounts") != null);
        return (hasOwnImage && !hasSecureSettings)
                || hasInitContainers
                || elasticsearch.stream()
                        .flatMap(ElasticsearchContainer::commandLine)
                        .findAny()
                        .isPresent();
    }

    /** A config without the settings of these clients; the same one if it has none. */
    public static Map<String, Object> without(Map<String, Object> config, Set<String> clients) {
        Map<String, Object> flat = YmlSettings.flatten(config);
        return flat.keySet().removeIf(name -> clients.stream().anyMatch(client -> name.startsWith(prefix(client))))
                ? flat
                : config;
    }
}
