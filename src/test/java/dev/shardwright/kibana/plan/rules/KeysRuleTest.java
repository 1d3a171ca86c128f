package dev.shardwright.kibana.plan.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.Reason;
import dev.shardwright.api.kibana.KibanaReason;
import dev.shardwright.base.kubernetes.Message;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * With another key, Kibana cannot read alerting rules and connectors. No keys are created while such objects may exist.
 */
class KeysRuleTest {
    private static final Map<String, String> KEYS = keys("a");
    private static final Map<String, String> OTHERS = keys("b");

    private Optional<String> shared = Optional.empty();

    @Test
    void newKeysOnlyWithoutSavedObjects() {
        assertThat(decide(false, null, null, "", false)).isEqualTo(new KeysRule.Create());
        assertThat(reason(decide(false, null, null, "", true))).isEqualTo(KibanaReason.KeysLost);
        assertThat(reason(decide(false, null, null, "", null))).isEqualTo(KibanaReason.WaitingForCluster);
    }

    @Test
    void lostKeysHaveARemedyThatShowsNoKey() {
        Message lost =
                ((KeysRule.Stop) decide(false, null, null, "", true)).why().explanation();

        assertThat(lost.remedies()).singleElement().satisfies(remedy -> {
            assertThat(remedy.text())
                    .startsWith("kubectl create secret generic ")
                    .endsWith(" --from-env-file=keys.env -n shop");
            assertThat(remedy.description()).contains(KeysRule.NAMES);
        });
    }

    @Test
    void keysOutliveTheKibana() {
        assertThat(decide(false, KEYS, null, "", true)).isEqualTo(new KeysRule.Use(KEYS));
    }

    @Test
    void deletedSecretGetsTheKeysOfTheRunningPods() {
        assertThat(decide(false, null, KEYS, "", true)).isEqualTo(new KeysRule.Restore(KEYS));
    }

    @Test
    void anotherKeyIsRefusedUnlessKibanaKnowsTheEarlierOne() {
        assertThat(reason(decide(false, OTHERS, KEYS, "", null))).isEqualTo(KibanaReason.KeysLost);
        assertThat(decide(false, OTHERS, KEYS, "[" + KEYS.get(KeysRule.SAVED_OBJECTS) + "]", null))
                .isEqualTo(new KeysRule.Use(OTHERS));
    }

    @Test
    void theKeysForSessionsAndReportsCanChange() {
        Map<String, String> sessions = new HashMap<>(KEYS);
        sessions.put("xpack.security.encryptionKey", "c".repeat(32));
        assertThat(decide(false, sessions, KEYS, "", null)).isEqualTo(new KeysRule.Use(sessions));
    }

    @Test
    void shortAndMissingKeysAreNamed() {
        Map<String, String> bad = new HashMap<>(KEYS);
        bad.put("xpack.reporting.encryptionKey", "short");
        assertThat(decide(true, bad, null, "", false)).isInstanceOfSatisfying(KeysRule.Stop.class, stop -> assertThat(
                        stop.why().message())
                .contains("Secret keys needs the key xpack.reporting.encryptionKey", "32"));
        assertThat(reason(decide(true, null, KEYS, "", false))).isEqualTo(KibanaReason.SecretMissing);
    }

    /** Otherwise the user would create new keys, and each Kibana could not read what the other one writes. */
    @Test
    void secondKibanaOfAClusterUsesTheKeysOfTheFirst() {
        shared = Optional.of("first-encryption-keys");
        for (boolean savedObjects : new boolean[] {true, false}) {
            assertThat(decide(false, null, null, "", savedObjects))
                    .isInstanceOfSatisfying(
                            KeysRule.Stop.class, stop -> assertThat(stop.why().message())
                                    .contains("set spec.encryptionKeysSecretName to first-encryption-keys"));
        }
        assertThat(decide(true, KEYS, null, "", true)).isEqualTo(new KeysRule.Use(KEYS));
    }

    private KeysRule decide(
            boolean named, Map<String, String> stored, Map<String, String> deployed, String earlier, Boolean objects) {
        return KeysRule.decide(
                "shop",
                "keys",
                named,
                Optional.ofNullable(stored),
                Optional.ofNullable(deployed),
                earlier,
                Optional.ofNullable(objects),
                shared);
    }

    private static Reason reason(KeysRule rule) {
        return ((KeysRule.Stop) rule).why().reason();
    }

    private static Map<String, String> keys(String letter) {
        Map<String, String> keys = new HashMap<>();
        KeysRule.NAMES.forEach(name -> keys.put(name, letter.repeat(32)));
        return Map.copyOf(keys);
    }
}
