package dev.shardwright.cluster.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.shardwright.api.CaRef;
import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.base.certificates.CertificateBundle;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.kubernetes.secrets.SecretData;
import dev.shardwright.cluster.plan.problems.Problem;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The Secrets of spec.http.tls.trustSecrets, from which clients read what they trust. They stay the user's: the operator
 * writes only the authorities, and only if an annotation allows it. Otherwise, whoever can edit an ElasticCluster could
 * change what the readers of any Secret trust.
 *
 * @param secrets the Secrets in the spec, by name
 */
public record TrustSecrets(ElasticCluster cluster, Function<String, Optional<Secret>> secrets) {
    /** One warning for each Secret that is not written. */
    List<Problem> warnings() {
        return names().stream()
                .flatMap(name -> whyNotWritten(name).stream())
                .map(why -> new Problem(
                        ConditionReason.TrustSecretUnusable, why.withCause("spec.http.tls.trustSecrets: "::concat)))
                .toList();
    }

    /**
     * The keys to apply to each Secret that has other authorities, with the observed version as a precondition.
     *
     * @param written whether this reconcile has stored the credentials
     */
    public List<Secret> updates(Credentials credentials, boolean written) {
        String name = cluster.getMetadata().getName();
        // An authority that could not be stored is another one in the next reconcile.
        if (names().isEmpty()
                || !(written
                        || Stream.of(Names.authorities(name), Names.httpCertificates(name))
                                .allMatch(credentials::isStored))) {
            return List.of();
        }
        String authorities = Stream.concat(
                        credentials.trustedCertificates().stream(), credentials.pinnedCertificate().stream())
                .flatMap(pems -> CertificateBundle.split(pems).stream())
                .distinct()
                .collect(Collectors.joining());
        return names().stream()
                .filter(secret ->
                        !authorities.isEmpty() && whyNotWritten(secret).isEmpty())
                .flatMap(secret -> update(secrets.apply(secret), authorities).stream())
                .toList();
    }

    private static Optional<Secret> update(Optional<Secret> secret, String authorities) {
        List<String> keys = new ArrayList<>(List.of("ca.crt"));
        // Without its key, tls.crt is only there to be trusted. Many clients of ECK use it in this way.
        if (SecretData.text(secret, "tls.crt").isPresent()
                && SecretData.text(secret, "tls.key").isEmpty()) {
            keys.add("tls.crt");
        }
        if (keys.stream().allMatch(key -> SecretData.text(secret, key).equals(Optional.of(authorities)))) {
            return Optional.empty();
        }
        Secret stored = secret.orElseThrow();
        SecretBuilder update = new SecretBuilder()
                .withNewMetadata()
                .withNamespace(stored.getMetadata().getNamespace())
                .withName(stored.getMetadata().getName())
                .withResourceVersion(stored.getMetadata().getResourceVersion())
                .endMetadata();
        keys.forEach(key -> update.addToData(key, Base64.getEncoder().encodeToString(authorities.getBytes(UTF_8))));
        return Optional.of(update.build());
    }

    /**
     * The names of these Secrets. There are none during a takeover, because the old nodes can read the same file for
     * their transport port.
     */
    private List<String> names() {
        ElasticClusterSpec spec = cluster.getSpec();
        return spec.takeover() != null || !spec.http().tls().enabled()
                ? List.of()
                : spec.http().tls().trustSecrets().stream().distinct().toList();
    }

    private Optional<Message> whyNotWritten(String name) {
        Secret secret = secrets.apply(name).orElse(null);
        String owner = cluster.getMetadata().getName();
        if (secret == null) {
            return Optional.of(
                    Message.of("there is no Secret " + name + " in this namespace. Create it, or remove the entry"));
        }
        if (Labels.label(secret, Labels.MANAGED_BY).equals(Optional.of(Names.OPERATOR))) {
            return Optional.of(Message.of("Secret " + name + " belongs to the operator. Remove the entry"));
        }
        if (isSource(name)) {
            return Optional.of(Message.of("the cluster also reads certificates from Secret " + name
                    + ". Give clients another Secret, or remove the entry"));
        }
        if (Boolean.TRUE.equals(secret.getImmutable())) {
            return Optional.of(
                    Message.of("Secret " + name + " is immutable. Create it again without that, or remove the entry"));
        }
        if (!Labels.annotation(secret, Labels.AUTHORITIES_OF).equals(Optional.of(owner))) {
            return Optional.of(Message.of(
                    "Secret " + name + " does not allow this cluster to write its authorities",
                    Remedies.kubectl(
                            cluster,
                            "To allow it, and so replace what its readers trust",
                            "annotate",
                            "secret",
                            name,
                            Labels.AUTHORITIES_OF + "=" + owner,
                            "--overwrite")));
        }
        return Optional.empty();
    }

    /**
     * Whether the cluster reads certificates from this Secret. It is not written then, because nodes would trust the
     * authority for HTTP where it must not count, for example on the transport port.
     */
    private boolean isSource(String name) {
        ElasticClusterSpec spec = cluster.getSpec();
        return name.equals(spec.http().tls().secretName())
                || name.equals(spec.transport().tls().secretName())
                || name.equals(spec.certificates().authoritySecretName())
                || Stream.concat(spec.transport().trustedCAs().stream(), spec.http().tls().clientCAs().stream())
                        .map(CaRef::secretName)
                        .anyMatch(name::equals);
    }
}
