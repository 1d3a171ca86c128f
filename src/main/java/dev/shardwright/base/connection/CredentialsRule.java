package dev.shardwright.base.connection;

import dev.shardwright.api.Remedy;
import dev.shardwright.base.elasticsearch.target.BaseUrl;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.kubernetes.secrets.NamedSecrets;
import io.fabric8.kubernetes.api.model.Secret;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether the credentials of a Secret may be sent to the address of an external cluster. A user who can create a
 * resource that names a Secret is not always allowed to read that Secret. So the Secret itself must name the address.
 */
final class CredentialsRule {
    /** Key of the Secret that lists the addresses, one per line. */
    static final String ADDRESSES = "url";

    private CredentialsRule() {}

    /** Why the credentials must not be sent there, and what to do; empty if they may be sent. */
    static Optional<Message> refusal(Secret secret, BaseUrl address) {
        String name = secret.getMetadata().getName();
        if (NamedSecrets.isMadeByOperator(secret)) {
            return Optional.of(Message.of(
                    "the operator created Secret " + name + " for an ElasticCluster and does not send its content to"
                            + " external clusters. Create another Secret with username, password and url, without labels"
                            + " and annotations of shardwright.dev"));
        }
        String addresses = Optional.ofNullable(secret.getData())
                .map(data -> data.get(ADDRESSES))
                .map(text -> new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8))
                .orElse("");
        if (addresses.isBlank()) {
            return Optional.of(Message.of(
                    "Secret " + name + " has no key url with the address that its credentials are for, so they"
                            + " are not sent",
                    addition(secret, address)));
        }
        return addresses.lines().flatMap(CredentialsRule::origin).anyMatch(address.origin()::equals)
                ? Optional.empty()
                : Optional.of(Message.of(
                        "Secret " + name + " is for other addresses than " + address.origin() + ", so its credentials"
                                + " are not sent there. Correct external.url, or add this address to the key url of the Secret, on"
                                + " a line of its own"));
    }

    private static Remedy addition(Secret secret, BaseUrl address) {
        return Remedies.kubectl(
                secret,
                "If they are for " + address.origin() + ", add it",
                "patch",
                "secret",
                secret.getMetadata().getName(),
                "--type",
                "merge",
                "-p",
                "{\"stringData\":{\"" + ADDRESSES + "\":\"" + address.origin() + "\"}}");
    }

    /** The origin of the URL in this line; empty if the line is no URL, so that it allows nothing. */
    static Stream<String> origin(String line) {
        try {
            return Stream.of(BaseUrl.of(line).origin());
        } catch (IllegalArgumentException e) {
            return Stream.empty();
        }
    }
}
