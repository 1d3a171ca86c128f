package dev.shardwright.kubernetes.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Collections;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CompactionTest {
    private static final String POD = """
            apiVersion: v1
            kind: Pod
            metadata: {name: es-0, labels: {a: b}, annotations: {}}
            spec:
              containers:
              - name: elasticsearch
                resources: {limits: {memory: 1Gi}}
            """;

    @Test
    void everyPartHasTheSameEmptyMap() {
        Pod pod = Serialization.unmarshal(POD, Pod.class);
        Compaction.apply(pod);
        Container container = pod.getSpec().getContainers().getFirst();
        Quantity memory = container.getResources().getLimits().get("memory");
        assertThat(pod.getAdditionalProperties()).isSameAs(Collections.emptyMap());
        assertThat(pod.getMetadata().getAdditionalProperties()).isSameAs(Collections.emptyMap());
        assertThat(container.getAdditionalProperties()).isSameAs(Collections.emptyMap());
        assertThat(memory.getAdditionalProperties()).isSameAs(Collections.emptyMap());
    }

    @Test
    void contentIsUnchanged() {
        Pod pod = Serialization.unmarshal(POD, Pod.class);
        Compaction.apply(pod);
        assertThat(pod).isEqualTo(Serialization.unmarshal(POD, Pod.class));
        assertThat(Serialization.asJson(pod)).isEqualTo(Serialization.asJson(Serialization.unmarshal(POD, Pod.class)));
        assertThat(new PodBuilder(pod).editSpec().withNodeName("n").endSpec().build())
                .extracting(p -> p.getSpec().getNodeName())
                .isEqualTo("n");
    }

    @Test
    void mapsKeepTheOrderOfTheirKeysAndObjectsShareTexts() {
        String yaml = POD.replace("{a: b}", "{z: shared, a: '2', m: '3'}");
        Pod one = Serialization.unmarshal(yaml, Pod.class);
        Pod other = Serialization.unmarshal(yaml, Pod.class);

        Compaction.apply(one);
        Compaction.apply(other);

        Map<String, String> labels = one.getMetadata().getLabels();
        assertThat(labels).isInstanceOf(CompactMap.class).doesNotContainKey("shared");
        assertThat(labels.keySet()).containsExactly("z", "a", "m");
        assertThat(labels.get("z"))
                .isEqualTo("shared")
                .isSameAs(other.getMetadata().getLabels().get("z"));
        assertThat(one).hasSameHashCodeAs(Serialization.unmarshal(yaml, Pod.class));
    }

    @Test
    void unknownFieldsAreKept() {
        Pod pod = Serialization.unmarshal(POD, Pod.class);
        pod.getSpec().setAdditionalProperty("newInKubernetes", true);
        Compaction.apply(pod);
        assertThat(pod.getSpec().getAdditionalProperties()).containsEntry("newInKubernetes", true);
    }
}
