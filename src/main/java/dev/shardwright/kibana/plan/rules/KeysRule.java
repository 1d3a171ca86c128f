package dev.shardwright.kibana.plan.rules;

import dev.shardwright.api.Remedy;
import dev.shardwright.api.kibana.KibanaReason;
import dev.shardwright.base.kubernetes.KibanaNames;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.kubernetes.status.ResourceFinding;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Decides which encryption keys Kibana uses. Alerting rules and connectors are encrypted with the first one: with another
 * key, Kibana cannot read them. So keys are never created again while saved objects may exist.
 */
public sealed interface KeysRule {
    String SAVED_OBJECTS = KibanaNames.SAVED_OBJECTS_KEY;

    List<String> NAMES = KibanaNames.KEYS;

    /** Earlier keys, with which Kibana can still read. */
    String EARLIER = KibanaNames.EARLIER_KEYS;

    int SHORTEST = KibanaNames.SHORTEST_KEY;

    /** These keys are in the Secret. */
    record Use(Map<String, String> keys) implements KeysRule {}

    /** The Secret was deleted while Kibana runs: it gets the keys of the running pods again. */
    record Restore(Map<String, String> keys) implements KeysRule {}

    /** There was no Kibana before, so new keys are created. */
    record Create() implements KeysRule {}

    /** No pod may start or change. */
    record Stop(ResourceFinding why) implements KeysRule {}

    /**
     * Decides which encryption keys Kibana gets.
     *
     * @param secret the name of the Secret
     * @param isNamed whether the spec names the Secret. Then the operator does not create it
     * @param stored the content of the Secret; empty if it does not exist
     * @param deployed the keys of the running pods
     * @param earlier the setting with earlier keys; can be empty
     * @param savedObjects whether the cluster has saved objects of a Kibana; empty if it is not known
     * @param shared the Secret of an earlier Kibana of the same cluster, if there is one
     */
    static KeysRule decide(
            String namespace,
            String secret,
            boolean isNamed,
            Optional<Map<String, String>> stored,
            Optional<Map<String, String>> deployed,
            String earlier,
            Optional<Boolean> savedObjects,
            Optional<String> shared) {
        if (stored.isPresent()) {
            return check(secret, stored.get(), deployed, earlier);
        }
        if (isNamed) {
            return stop(
                    KibanaReason.SecretMissing,
                    "spec.encryptionKeysSecretName: there is no Secret " + secret
                            + " in this namespace: create it with " + String.join(", ", NAMES)
                            + ", or remove the field");
        }
        if (deployed.isPresent()) {
            return new Restore(deployed.get());
        }
        if (shared.isPresent()) {
            return stop(
                    KibanaReason.InvalidSpec,
                    "another Kibana shows the same cluster, and both need the same encryption keys: set"
                            + " spec.encryptionKeysSecretName to " + shared.get());
        }
        if (savedObjects.isEmpty()) {
            return stop(
                    KibanaReason.WaitingForCluster,
                    "it is not known yet whether the cluster has saved objects of an earlier Kibana");
        }
        return savedObjects.get()
                ? new Stop(new ResourceFinding(
                        KibanaReason.KeysLost,
                        Message.of(
                                "the cluster has saved objects of an earlier Kibana, and there is no Secret " + secret
                                        + " with its encryption keys",
                                "Restore the Secret from your backup, or create it with the"
                                        + " keys of that Kibana. If it had none or they are lost, use new ones: Kibana then asks for"
                                        + " the secrets of connectors again, and alerting rules must be enabled again",
                                creation(namespace, secret))))
                : new Create();
    }

    private static KeysRule check(
            String secret, Map<String, String> stored, Optional<Map<String, String>> deployed, String earlier) {
        Optional<String> bad = NAMES.stream()
                .filter(name -> stored.getOrDefault(name, "").strip().length() < SHORTEST)
                .findFirst();
        if (bad.isPresent()) {
            return stop(
                    KibanaReason.SecretMissing,
                    "Secret " + secret + " needs the key " + bad.get() + " with at least " + SHORTEST
                            + " characters: add it");
        }
        Map<String, String> keys = NAMES.stream()
                .collect(Collectors.toUnmodifiableMap(
                        name -> name, name -> stored.get(name).strip()));
        Optional<String> before = deployed.map(running -> running.get(SAVED_OBJECTS));
        boolean readable = before.filter(key -> !key.equals(keys.get(SAVED_OBJECTS)) && !earlier.contains(key))
                .isEmpty();
        return readable
                ? new Use(keys)
                : stop(
                        KibanaReason.KeysLost,
                        "Secret " + secret + " has another " + SAVED_OBJECTS
                                + " than the running pods, and Kibana could not"
                                + " read its saved objects any more. Restore the earlier key. To change the key, first add the"
                                + " earlier one to " + EARLIER + " in a Secret of secureSettings");
    }

    /** The keys come from a file, because a status must not show them. */
    private static Remedy creation(String namespace, String secret) {
        return Remedies.command(
                "To create it, write a file keys.env with a line name=key for each of " + String.join(", ", NAMES)
                        + " (`openssl rand -hex 32` prints a new key), and run",
                List.of("kubectl", "create", "secret", "generic", secret, "--from-env-file=keys.env", "-n", namespace));
    }

    private static KeysRule stop(KibanaReason reason, String message) {
        return new Stop(new ResourceFinding(reason, message));
    }
}
