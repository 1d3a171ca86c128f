package dev.shardwright.cluster.resources;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.MaxMapCount;
import dev.shardwright.api.NodePool;
import dev.shardwright.api.NodeRole;
import dev.shardwright.elasticsearch.ClusterSettings;
import dev.shardwright.elasticsearch.ClusterView.NodeView;
import dev.shardwright.kubernetes.Names;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The elasticsearch.yml of a pool: the entries of the user, then those of the operator, which the user cannot set. */
final class ElasticsearchYml {
    private static final ObjectMapper JSON = new ObjectMapper();
    

    private ElasticsearchYml() {}

    /** One line for each entry, sorted. Values are JSON, which is valid YAML. */
    static String of(ElasticCluster cluster, NodePool pool) {
        TreeMap<String, Object> settings = new TreeMap<>();
        settings.putAll(Settings.flatten(cluster.getSpec().config()));
        settings.putAll(Settings.flatten(pool.config()));
        settings.putAll(OwnedSettings.values(cluster, pool));
        return settings.entrySet().stream()
                .map(e -> json(e.getKey()) + ": " + json(e.getValue()))
                .collect(joining("\n", "", "\n"));
    }

    /** The roles in a file that this class created; none if it is not valid. */
    static List<String> roles(String yml) {
        String key = json(OwnedSettings.ROLES) + ": ";
        return yml.lines()
                .filter(line -> line.startsWith(key))
                .findFirst()
                .map(line -> texts(line.substring(key.length())))
                .orElse(List.of());
    }

    private static List<String> texts(String list) {
        try {
            return List.of(JSON.readValue(list, String[].class));
        } catch (JsonProcessingException e) {
            return List.of();
        }
    }



    private static String json(Object value) {
        try {
            return JSON.writeValueAsString(value);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("a setting is not representable as JSON", e);
        }
    }
}
