package dev.shardwright.cluster.security.tls;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.base.certificates.CertificateAuthority;
import dev.shardwright.base.certificates.CertificateAuthority.IssuedCertificate;
import dev.shardwright.base.certificates.CertificateChecks;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.kubernetes.secrets.SecretData;
import dev.shardwright.cluster.security.tls.Authorities.Retired;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The certificate authorities in their Secret. */
public final class AuthoritiesSecret {
    private static final String CURRENT = "";
    private static final String NEXT = "next-";
    private static final String PREVIOUS = "previous-";

    /** Exists only for an authority that the user supplied. */
    private static final String CHAIN = "chain.crt";

    /** Follows the name of an authority without a key, for the one certificate that it has signed. */
    private static final String LEAF = "-leaf";

    private static final String MARKER = "marker.crt";

    private AuthoritiesSecret() {}

    /** Reads the authorities from their Secret. The result is empty if a part is missing or not valid. */
    public static Optional<Authorities> read(Secret secret, CertificateChecks checks) {
        Optional<AuthorityPair> current = pair(secret, CURRENT, checks);
        Optional<AuthorityPair> next = pair(secret, NEXT, checks);
        Optional<Retired> previous = retired(secret, checks);
        boolean damaged = current.isEmpty()
                || (has(secret, NEXT) && next.isEmpty())
                || (has(secret, PREVIOUS) && previous.isEmpty())
                || (next.isPresent() && previous.isPresent());
        return damaged
                ? Optional.empty()
                : Optional.of(new Authorities(
                        current.get(),
                        next,
                        previous,
                        Labels.annotation(secret, Labels.ROTATION_TRIGGER),
                        Labels.annotation(secret, Labels.ROTATION_SINCE).flatMap(Timestamps::parse),
                        certificate(secret, MARKER, checks)));
    }

    public static Secret write(ElasticCluster cluster, Authorities authorities) {
        Map<String, String> texts = new HashMap<>();
        put(texts, CURRENT, authorities.current());
        authorities.next().ifPresent(next -> put(texts, NEXT, next));
        authorities.previous().ifPresent(previous -> {
            texts.put(PREVIOUS + "transport.crt", previous.transport());
            previous.http().ifPresent(pem -> texts.put(PREVIOUS + "http.crt", pem));
            previous.client().ifPresent(pem -> texts.put(PREVIOUS + "client.crt", pem));
        });
        authorities.marker().ifPresent(pem -> texts.put(MARKER, pem));
        Map<String, String> annotations = new HashMap<>();
        authorities.trigger().ifPresent(trigger -> annotations.put(Labels.ROTATION_TRIGGER, trigger));
        authorities.since().ifPresent(since -> annotations.put(Labels.ROTATION_SINCE, since.toString()));
        String name = Names.authorities(cluster.getMetadata().getName());
        return new SecretBuilder(SecretData.of(cluster, name, texts))
                .editMetadata()
                .addToAnnotations(annotations)
                .endMetadata()
                .build();
    }

    private static void put(Map<String, String> texts, String prefix, AuthorityPair pair) {
        put(texts, prefix + "transport", pair.transport());
        pair.http().ifPresent(http -> put(texts, prefix + "http", new Signer.WithKey(http)));
        pair.http().flatMap(CertificateAuthority::chainPem).ifPresent(chain -> texts.put(prefix + CHAIN, chain));
        pair.client().ifPresent(client -> put(texts, prefix + "client", client));
    }

    private static void put(Map<String, String> texts, String kind, Signer signer) {
        texts.put(kind + ".crt", signer.certificatePem());
        switch (signer) {
            case Signer.WithKey(var authority) -> texts.put(kind + ".key", authority.privateKeyPem());
            case Signer.WithoutKey keyless -> {
                texts.put(kind + LEAF + ".crt", keyless.leaf().certificatePem());
                texts.put(kind + LEAF + ".key", keyless.leaf().privateKeyPem());
            }
        }
    }

    private static Optional<AuthorityPair> pair(Secret secret, String prefix, CertificateChecks checks) {
        Optional<String> chain = certificate(secret, prefix + CHAIN, checks);
        UnaryOperator<CertificateAuthority> chained =
                authority -> new CertificateAuthority(authority.certificatePem(), authority.privateKeyPem(), chain);
        Optional<Signer> transport = signer(secret, prefix + "transport", chained, checks);
        Optional<CertificateAuthority> http =
                authority(secret, prefix + "http", checks).map(chained);
        Optional<Signer> client = signer(secret, prefix + "client", UnaryOperator.identity(), checks);
        boolean needsHttp = has(secret, prefix + "http.")
                || transport.flatMap(Signer::withoutKey).isEmpty();
        boolean damaged = (has(secret, prefix + CHAIN) && chain.isEmpty())
                || (needsHttp && http.isEmpty())
                || (has(secret, prefix + "client") && client.isEmpty());
        return damaged ? Optional.empty() : transport.map(signer -> new AuthorityPair(signer, http, client));
    }

    private static Optional<Signer> signer(
            Secret secret, String kind, UnaryOperator<CertificateAuthority> chained, CertificateChecks checks) {
        if (!has(secret, kind + LEAF)) {
            return authority(secret, kind, checks).map(chained).map(Signer.WithKey::new);
        }
        Optional<String> leaf = SecretData.text(Optional.of(secret), kind + LEAF + ".crt");
        Optional<String> key = SecretData.text(Optional.of(secret), kind + LEAF + ".key");
        if (!checks.supplied(leaf, key, Optional.empty()).permanent().isEmpty()) {
            return Optional.empty();
        }
        return certificate(secret, kind + ".crt", checks)
                .map(pem -> new Signer.WithoutKey(pem, new IssuedCertificate(leaf.orElseThrow(), key.orElseThrow())));
    }

    private static Optional<CertificateAuthority> authority(Secret secret, String kind, CertificateChecks checks) {
        Optional<Secret> stored = Optional.of(secret);
        return SecretData.text(stored, kind + ".crt")
                .flatMap(crt -> SecretData.text(stored, kind + ".key").flatMap(key -> checks.authority(crt, key)));
    }

    private static Optional<Retired> retired(Secret secret, CertificateChecks checks) {
        return certificate(secret, PREVIOUS + "transport.crt", checks)
                .map(transport -> new Retired(
                        transport,
                        certificate(secret, PREVIOUS + "http.crt", checks),
                        certificate(secret, PREVIOUS + "client.crt", checks)));
    }

    private static Optional<String> certificate(Secret secret, String key, CertificateChecks checks) {
        return SecretData.text(Optional.of(secret), key)
                .filter(pem -> checks.info(pem).isPresent());
    }

    private static boolean has(Secret secret, String prefix) {
        return secret.getData().keySet().stream().anyMatch(key -> key.startsWith(prefix));
    }
}
