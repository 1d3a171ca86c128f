package dev.shardwright.cluster.security.tls;

import dev.shardwright.api.CertificateStatus;
import dev.shardwright.base.certificates.CertificateChecks;
import dev.shardwright.base.certificates.CertificateInfo;
import dev.shardwright.base.util.ShortList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The entries for certificates in the status.
 *
 * @param rotation the authorities and the state of their replacement; empty if they are lost
 */
public record CertificateStatuses(Optional<RotationContext> rotation, CertificateChecks checks) {
    private static final int NAMED = 3;

    /** Each certificate with the authority that signed it. The operator does not replace that of the user's own certificate. */
    public List<CertificateStatus> of(
            StoredCertificate transport,
            Optional<HttpSecret> http,
            boolean ownHttp,
            Optional<StoredCertificate> client) {
        Optional<AuthorityPair> signers =
                rotation.map(context -> context.authorities().current());
        List<CertificateStatus> statuses =
                new ArrayList<>(of("transport", transport, signers.map(AuthorityPair::transport), progress()));
        http.ifPresent(c -> statuses.addAll(of(
                "http",
                c.own(),
                ownHttp
                        ? Optional.empty()
                        : signers.flatMap(AuthorityPair::http).map(Signer.WithKey::new),
                progress(c))));
        client.ifPresent(c -> statuses.addAll(of("client", c, signers.flatMap(AuthorityPair::client), progress())));
        return List.copyOf(statuses);
    }

    private Optional<String> progress() {
        return rotation.flatMap(CertificateStatuses::describe);
    }

    private Optional<String> progress(HttpSecret http) {
        if (http.earlier().isEmpty()) {
            return progress();
        }
        return rotation.map(context -> "the earlier certificate is still trusted; it waits for "
                + nodes(context.lacking(http.own())) + " to use the new one");
    }

    /** The progress of a replacement for messages; empty if there is none. */
    private static Optional<String> describe(RotationContext context) {
        String since = context.authorities().since().map(s -> " since " + s).orElse("");
        return switch (context.authorities().phase()) {
            case Stable -> Optional.empty();
            case Spreading ->
                Optional.of("nodes receive a new certificate authority" + since + "; it waits for "
                        + nodes(context.lacking()) + " to trust it");
            case Switched ->
                Optional.of("the new certificate authority is in use" + since + "; it waits for "
                        + nodes(context.lacking()) + " to use the new certificates");
        };
    }

    /** An authority ends with the first of its issuers. */
    private List<CertificateStatus> of(
            String name, StoredCertificate certificate, Optional<Signer> signer, Optional<String> replaced) {
        List<CertificateStatus> statuses = new ArrayList<>();
        certificate.certificate().flatMap(checks::info).ifPresent(info -> statuses.add(status(name, info, null)));
        String progress = signer.flatMap(s -> replaced).orElse(null);
        signer.flatMap(this::firstToEnd)
                .or(() -> certificate.trust().flatMap(checks::info))
                .ifPresent(info -> statuses.add(status(name + "-ca", info, progress)));
        return statuses;
    }

    private Optional<CertificateInfo> firstToEnd(Signer signer) {
        return signer instanceof Signer.WithKey(var authority)
                ? checks.chain(authority).firstToEnd()
                : checks.info(signer.certificatePem());
    }

    private static CertificateStatus status(String name, CertificateInfo info, String progress) {
        return new CertificateStatus(
                name, info.notBefore().toString(), info.notAfter().toString(), progress);
    }

    private static String nodes(Optional<List<String>> lacking) {
        return lacking.map(nodes -> ShortList.of(nodes, NAMED)).orElse("every node");
    }
}
