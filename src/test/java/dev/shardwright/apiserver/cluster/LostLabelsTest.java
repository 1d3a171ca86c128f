package dev.shardwright.apiserver.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.apiserver.Controllers;
import dev.shardwright.apiserver.operator.OperatorTest;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The operator finds objects by their labels. It must not treat an object without them as deleted. */
@DisplayName("a user removes or changes labels of a formed cluster")
@Controllers(ElasticCluster.class)
class LostLabelsTest extends OperatorTest {
    private static final String UUID = "q1w2e3r4t5y6u7i8o9p0aA";

    @BeforeEach
    void formedCluster() {
        for (int i = 0; i < 3; i++) {
            claim("master", i, Labels.MASTER_ELIGIBLE);
        }
        for (int i = 0; i < 2; i++) {
            claim("data", i, Labels.HOLDS_SHARDS);
        }
        create("es", SMALL);
        patiently().untilAsserted(() -> assertThat(replicas("es-data")).isEqualTo(2));
        settle();
    }

    @ParameterizedTest(name = "{0}={1}")
    @CsvSource({Labels.MANAGED_BY + ",", Labels.CLUSTER + ",", Labels.CLUSTER + ",other", Labels.KIBANA + ",kb"})
    @DisplayName("a node that is down is not removed because its volume claim has lost a label")
    void nodeWithDataStays(String label, String value) {
        stop();
        PersistentVolumeClaim claim = claim("data-es-data-1");
        setLabel(claim, label, value);
        update("es", SMALL.replace("replicas: 2", "replicas: 1"));
        startOperator();
        settle();
        assertThat(replicas("es-data")).isEqualTo(2);
        awaitLabels(claim);
    }

    /** The operator writes none of these objects if it does not see them. */
    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("labels of the certificate authorities and of a pool that is being removed are restored")
    void objectsThatAreNotWritten() {
        update("es", SMALL.replace("name: data", "name: store"));
        settle();
        for (HasMetadata object : List.of(statefulSet("es-data"), secret("es-ca"))) {
            setLabel(object, Labels.MANAGED_BY, null);
            awaitLabels(object);
        }
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("the label of a Kibana is removed from an object of a cluster")
    void labelOfAKibana() {
        HasMetadata secret = secret("es-elastic-user");
        setLabel(secret, Labels.KIBANA, "kb");
        awaitLabels(secret);
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("a claim with the data of another cluster keeps its labels, and a paused cluster is not changed")
    void noRepair() {
        stop();
        setLabel(claim("data-es-data-1"), Labels.CLUSTER, "other");
        setLabel(claim("data-es-data-1"), Labels.CLUSTER_UUID, "anotherUuid0123456789a");
        startOperator();
        settle();
        assertThat(claim("data-es-data-1").getMetadata().getLabels()).containsEntry(Labels.CLUSTER, "other");

        update("es", SMALL + "paused: true\n");
        settle();
        setLabel(claim("data-es-data-0"), Labels.MANAGED_BY, null);
        settle();
        assertThat(claim("data-es-data-0").getMetadata().getLabels()).doesNotContainKey(Labels.MANAGED_BY);
    }

    private void claim(String pool, int ordinal, String role) {
        Map<String, String> labels = new HashMap<>(Labels.ofClaim("es"));
        labels.putAll(Map.of(Labels.POOL, pool, Labels.CLUSTER_UUID, UUID, role, "true"));
        keepClaim("data-es-" + pool + "-" + ordinal, labels);
    }

    private PersistentVolumeClaim claim(String name) {
        return client.persistentVolumeClaims()
                .inNamespace(namespace)
                .withName(name)
                .get();
    }

    /** Sets a label, or removes it if the value is null. */
    private void setLabel(HasMetadata object, String label, String value) {
        String labels = "{\"%s\":%s}".formatted(label, Serialization.asJson(value));
        client.resource(object)
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\":{\"labels\":" + labels + "}}");
    }

    private void awaitLabels(HasMetadata before) {
        patiently().untilAsserted(() -> assertThat(
                        client.resource(before).get().getMetadata().getLabels())
                .isEqualTo(before.getMetadata().getLabels()));
    }
}
