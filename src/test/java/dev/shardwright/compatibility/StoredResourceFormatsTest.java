package dev.shardwright.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.api.user.ElasticUser;
import dev.shardwright.base.kubernetes.json.ClientJson;
import dev.shardwright.base.util.Json;
import dev.shardwright.snapshot.StoredSamples;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Resources as a release has stored them: with a standby, kept copies, copyFrom, and remedies without a description. */
class StoredResourceFormatsTest {
    @ParameterizedTest
    @ValueSource(
            classes = {
                ElasticCluster.class,
                SnapshotRepository.class,
                Snapshot.class,
                SnapshotSchedule.class,
                Restore.class,
                Migration.class,
                Kibana.class,
                IndexLifecycle.class,
                ClusterContent.class,
                ElasticUser.class
            })
    void eachValueIsReadUnlessItsNameIsRemoved(Class<?> kind) throws IOException {
        String stored = StoredSamples.text("resource." + kind.getSimpleName());
        List<RemovedName> removed = RemovedName.in(Files.readString(Path.of("docs/upgrade-notes.md")));
        Map<String, String> expected = values(kind, stored);
        expected.keySet()
                .removeIf(path -> removed.stream().anyMatch(name -> name.covers(path.replaceAll("\\[\\d+]", "[]"))));
        KubernetesSerialization client = ClientJson.serialization();

        String read = client.asJson(client.unmarshal(stored, kind));

        assertThat(values(kind, read)).containsAllEntriesOf(expected);
    }

    /** The plain values of a resource, by their paths. */
    private static Map<String, String> values(Class<?> kind, String json) {
        Map<String, String> values = new TreeMap<>();
        collect(kind.getSimpleName() + "/v1alpha1", Json.parse(json).orElseThrow(), values);
        return values;
    }

    private static void collect(String path, JsonNode node, Map<String, String> values) {
        if (node.isValueNode()) {
            values.put(path, node.toString());
        } else if (node.isArray()) {
            for (int i = 0; i < node.size(); i++) {
                collect(path + "[" + i + "]", node.get(i), values);
            }
        } else {
            node.properties().forEach(field -> collect(path + "." + field.getKey(), field.getValue(), values));
        }
    }
}
