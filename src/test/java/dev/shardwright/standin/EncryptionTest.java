package dev.shardwright.standin;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Secrets of saved objects are readable with the key that they were written with, and with no other. */
class EncryptionTest {
    private static final String PLUGIN = "xpack.encryptedSavedObjects.";

    @Test
    @DisplayName("the original key decrypts, also from decryptionOnlyKeys; another key does not")
    void keys() {
        JsonNode first = TextNode.valueOf("a".repeat(32));
        JsonNode second = TextNode.valueOf("b".repeat(32));
        String encrypted = encryption(Map.of(PLUGIN + "encryptionKey", first)).encrypt("id", "secret");

        assertThat(encrypted).doesNotContain("secret");
        assertThat(encryption(Map.of(PLUGIN + "encryptionKey", first)).decrypt("id", encrypted))
                .contains("secret");
        assertThat(encryption(Map.of(PLUGIN + "encryptionKey", first)).decrypt("other", encrypted))
                .isEmpty();
        assertThat(encryption(Map.of(PLUGIN + "encryptionKey", second)).decrypt("id", encrypted))
                .isEmpty();
        assertThat(encryption(Map.of(
                                PLUGIN + "encryptionKey",
                                second,
                                PLUGIN + "keyRotation.decryptionOnlyKeys",
                                JsonNodeFactory.instance.arrayNode().add(first)))
                        .decrypt("id", encrypted))
                .contains("secret");
    }

    private static Encryption encryption(Map<String, JsonNode> settings) {
        return new Encryption(new Settings(settings));
    }
}
