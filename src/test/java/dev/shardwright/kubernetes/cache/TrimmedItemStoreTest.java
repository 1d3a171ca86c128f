package dev.shardwright.kubernetes.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import org.junit.jupiter.api.Test;

class TrimmedItemStoreTest {
    private static Secret secret() {
        return new SecretBuilder()
                .withNewMetadata()
                .withNamespace("search")
                .withName("es-ca")
                .withResourceVersion("7")
                .addNewManagedField()
                .withManager("kubectl")
                .endManagedField()
                .endMetadata()
                .addToData("key", "value")
                .build();
    }

    @Test
    void removesOnlyManagedFields() {
        TrimmedItemStore<Secret> store = new TrimmedItemStore<>();
        Secret object = secret();
        assertThat(store.put(store.getKey(object), object)).isNull();

        Secret kept = store.get("search/es-ca");
        assertThat(kept.getMetadata().getManagedFields()).isEmpty();
        assertThat(kept.getMetadata().getResourceVersion()).isEqualTo("7");
        assertThat(kept.getData()).containsEntry("key", "value");
    }

    @Test
    void appliesTheTrimmer() {
        TrimmedItemStore<Secret> store = new TrimmedItemStore<>(s -> s.setData(null));
        store.put("search/es-ca", secret());
        assertThat(store.get("search/es-ca").getData()).isNull();
    }

    /** The informer uses the previous object to distinguish an update from an addition. */
    @Test
    void putReturnsThePreviousObject() {
        TrimmedItemStore<Secret> store = new TrimmedItemStore<>();
        Secret first = secret();
        store.put("search/es-ca", first);
        assertThat(store.put("search/es-ca", secret())).isSameAs(first);
    }
}
