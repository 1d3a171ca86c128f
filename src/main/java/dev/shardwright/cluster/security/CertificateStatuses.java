package dev.shardwright.cluster.security;

import dev.shardwright.api.CertificateStatus;
import dev.shardwright.certificates.CertificateChecks;
import dev.shardwright.kubernetes.ShortList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The entries for certificates in the status. */
final class CertificateStatuses {
    private static final int NAMED = 3;

    private CertificateStatuses() {}

    /** Each certificate with the authority that signed it. The operator does not replace the user's own authority. */
    static List<CertificateStatus> of(
            Optional<StoredCertificate> transport,
            Optional<StoredCertificate> http,
            boolean ownHttp,
            Optional<String> rotation,
            CertificateChecks checks) {
        Optional<String> httpRotation = ownHttp ? Optional.empty() : rotation;
        return Stream.concat(of("transport", transport, rotation, checks), of("http", http, httpRotation, checks))
                .toList();
    }

    /** The progress of a replacement for messages; empty if there is none. */
    static Optional<String> describe(RotationContext context) {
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

    private static Stream<CertificateStatus> of(
            String name, Optional<StoredCertificate> certificate, Optional<String> rotation, CertificateChecks checks) {
        List<CertificateStatus> statuses = new ArrayList<>();
        end(certificate.flatMap(StoredCertificate::certificate), checks)
                .ifPresent(end -> statuses.add(new CertificateStatus(name, end, null)));
        end(certificate.flatMap(StoredCertificate::trust), checks)
                .ifPresent(end -> statuses.add(new CertificateStatus(name + "-ca", end, rotation.orElse(null))));
        return statuses.stream();
    }

    private static Optional<String> end(Optional<String> pem, CertificateChecks checks) {
        return pem.flatMap(checks::info).map(info -> info.notAfter().toString());
    }

    private static String nodes(Optional<List<String>> lacking) {
        return lacking.map(nodes -> ShortList.of(nodes, NAMED)).orElse("every node");
    }
}
