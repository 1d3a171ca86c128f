package dev.shardwright.kubernetes.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.fabric8.kubernetes.api.model.CephFSVolumeSource;
import io.fabric8.kubernetes.api.model.EmptyDirVolumeSource;
import io.fabric8.kubernetes.api.model.EphemeralContainer;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeferredPropertiesTest {
    private static final String POD = """
            {"apiVersion":"v1","kind":"Pod","metadata":{"name":"a"},"spec":{"affinity":null,"initContainers":[null],
              "volumes":[{"name":"v","emptyDir":{"sizeLimit":"1Gi"},"future":{"a":1}}],
              "containers":[{"name":"c","readinessProbe":{"tcpSocket":{"port":"http"}},
                "resources":{"limits":{"cpu":2}}}]}}
            """;

    private final ObjectMapper deferred = new ObjectMapper().registerModule(DeferredProperties.module());

    @Test
    void clientInspectsOnlyTheClassesOfADocument() {
        Set<Class<?>> inspected = new HashSet<>();
        ObjectMapper mapper = new ObjectMapper();
        ClientJson.configure(mapper);
        mapper.registerModule(new SimpleModule("test").setDeserializerModifier(new BeanDeserializerModifier() {
            @Override
            public JsonDeserializer<?> modifyDeserializer(
                    DeserializationConfig config, BeanDescription description, JsonDeserializer<?> deserializer) {
                inspected.add(description.getBeanClass());
                return deserializer;
            }
        }));

        new KubernetesSerialization(mapper, false).unmarshal(POD, Pod.class);

        assertThat(inspected)
                .contains(EmptyDirVolumeSource.class)
                .doesNotContain(CephFSVolumeSource.class, EphemeralContainer.class);
    }

    @Test
    void readsTheSameObject() throws IOException {
        assertThat(deferred.readValue(POD, Pod.class)).isEqualTo(new ObjectMapper().readValue(POD, Pod.class));
        assertThat(ClientJson.serialization().unmarshal(POD, Pod.class))
                .isEqualTo(new KubernetesSerialization().unmarshal(POD, Pod.class));
    }

    @ParameterizedTest
    @ValueSource(strings = {"[]", "{\"volumes\":{}}", "{\"volumes\":[{\"emptyDir\":1}]}"})
    void reportsTheSameError(String spec) {
        String pod = "{\"spec\":" + spec + "}";

        assertThat(failure(deferred, pod))
                .hasMessage(failure(new ObjectMapper(), pod).getMessage());
    }

    private static JsonMappingException failure(ObjectMapper mapper, String pod) {
        return catchThrowableOfType(JsonMappingException.class, () -> mapper.readValue(pod, Pod.class));
    }
}
