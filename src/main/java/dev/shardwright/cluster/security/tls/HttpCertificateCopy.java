package dev.shardwright.cluster.security.tls;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.base.certificates.CertificateChecks;
import dev.shardwright.base.certificates.CertificateInfo;
import dev.shardwright.base.certificates.ServerChain;
import dev.shardwright.base.certificates.ServerChain.Flaw;
import dev.shardwright.base.certificates.SuppliedCertificate;
import dev.shardwright.base.kubernetes.secrets.SecretText;
import dev.shardwright.cluster.plan.problems.Problem;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The copy of the user's own HTTP certificate that pods mount. It is only updated if the certificate is valid, and if
 * clients do not refuse it where they accept the current one.
 *
 * @param copy the desired content of the Secret that pods mount; empty if there was never a valid certificate
 * @param warning why the copy is older than the user's Secret, or why clients refuse it
 * @param problem why there is no copy
 */
public record HttpCertificateCopy(
        Optional<StoredCertificate> copy, Optional<Problem> warning, Optional<Problem> problem) {
    private static final String FIELD = "spec.http.tls.secretName: ";

    /** A warning begins this long before a certificate ends, which is when the alert CertificateEnds fires. */
    private static final Duration NOTICE = Duration.ofDays(30);

    /** A tool that renews a short-lived certificate does so before this part of its lifetime is left. */
    private static final int LAST_PART = 10;

    /**
     * Updates or keeps the copy.
     *
     * @param source the name of the user's Secret
     * @param supplied the user's Secret
     * @param stored the current content of the Secret that pods mount, whoever issued the certificate
     */
    public static HttpCertificateCopy of(
            String source, Optional<Secret> supplied, StoredCertificate stored, CertificateChecks checks, Instant now) {
        return of(source, supplied, stored, UnaryOperator.identity(), checks, now);
    }

    /** The same for Kibana, which loads some files that Elasticsearch does not. */
    public static HttpCertificateCopy ofKibana(
            String source, Optional<Secret> supplied, StoredCertificate stored, CertificateChecks checks, Instant now) {
        return of(source, supplied, stored, SuppliedCertificate::forKibana, checks, now);
    }

    private static HttpCertificateCopy of(
            String source,
            Optional<Secret> supplied,
            StoredCertificate stored,
            UnaryOperator<SuppliedCertificate> reader,
            CertificateChecks checks,
            Instant now) {
        StoredCertificate offered = StoredCertificate.of(source, supplied);
        Optional<SuppliedCertificate.Defect> offeredProblem =
                reader.apply(checked(offered, checks)).problem(now);
        Optional<SuppliedCertificate.Defect> storedProblem =
                reader.apply(checked(stored, checks)).problem(now);
        if (offeredProblem.isEmpty()) {
            return ofLoadable(offered, stored, storedProblem.isEmpty(), checks, now);
        }
        String what = FIELD
                + (supplied.isEmpty()
                        ? "there is no Secret " + source + " in this namespace"
                        : "Secret " + source + ": " + offeredProblem.get().message() + encoding(offered));
        boolean missing = isMissing(offeredProblem.get());
        // Nodes can also start with an expired certificate.
        if (storedProblem
                .filter(defect -> defect != SuppliedCertificate.Defect.EXPIRED)
                .isPresent()) {
            return new HttpCertificateCopy(
                    Optional.empty(),
                    Optional.empty(),
                    Optional.of(Problem.ofSecret(
                            source, missing, what + ": provide a valid certificate there or remove the field")));
        }
        ConditionReason reason = offeredProblem.get() == SuppliedCertificate.Defect.EXPIRED
                ? ConditionReason.HttpCertificateExpired
                : missing ? ConditionReason.HttpCertificateMissing : ConditionReason.HttpCertificateBroken;
        return new HttpCertificateCopy(
                Optional.of(stored),
                Optional.of(
                        new Problem(
                                reason,
                                what
                                        + ": the current certificate stays in use; provide a valid one there or remove the field")),
                Optional.empty());
    }

    /**
     * Nodes can load the offered certificate. If clients refuse it, it is still used where there is no better one: a
     * cluster that has such a certificate must get its renewals, and must start again from a backup of its manifests.
     */
    private static HttpCertificateCopy ofLoadable(
            StoredCertificate offered,
            StoredCertificate stored,
            boolean isStoredValid,
            CertificateChecks checks,
            Instant now) {
        StoredCertificate copy =
                new StoredCertificate(stored.name(), offered.certificate(), offered.key(), offered.trust());
        // Another ca.crt restarts each Kibana, so a root is added only when the copy changes anyway.
        if (!copy.equals(stored) && copy.trust().isPresent()) {
            copy = copy.trusting(Optional.of(trusted(offered, checks)));
        }
        Optional<Flaw> flaw = flaw(copy, checks, now);
        boolean keeps = flaw.isPresent() && isStoredValid && isBetter(stored, flaw.get(), checks, now);
        // Without ca.crt, clients must have the root themselves. That is a mistake only if they needed none so far.
        boolean leavesRootToClients = copy.trust().isEmpty()
                && flaw.filter(Flaw::onlyLacksRoot).isPresent()
                && !(keeps && stored.trust().isEmpty());
        if (flaw.isEmpty() || leavesRootToClients) {
            return new HttpCertificateCopy(Optional.of(copy), Optional.empty(), Optional.empty());
        }
        String what = FIELD + "Secret " + offered.name() + ": " + flaw.get().message();
        Problem warning = keeps
                ? new Problem(
                        ConditionReason.HttpCertificateBroken,
                        what + ". Until then, the current certificate stays in use")
                : new Problem(ConditionReason.CertificateNotVerifiable, what);
        return new HttpCertificateCopy(Optional.of(keeps ? stored : copy), Optional.of(warning), Optional.empty());
    }

    private static boolean isBetter(StoredCertificate stored, Flaw offered, CertificateChecks checks, Instant now) {
        Optional<Flaw> flaw = flaw(stored, checks, now);
        return flaw.isEmpty() || (flaw.get().onlyLacksRoot() && !offered.onlyLacksRoot());
    }

    private static Optional<Flaw> flaw(StoredCertificate certificate, CertificateChecks checks, Instant now) {
        return checks.server(certificate.certificate().orElseThrow(), trusted(certificate, checks))
                .flaw(now);
    }

    /** What clients trust. A known root is added to ca.crt, unless that belongs to another certificate. */
    private static String trusted(StoredCertificate certificate, CertificateChecks checks) {
        String chain = certificate.certificate().orElseThrow();
        String trusted = certificate.trust().orElse(chain);
        if (checks.server(chain, trusted).end() != ServerChain.End.TRUSTED_INTERMEDIATE) {
            return trusted;
        }
        return checks.missingRoot(chain, trusted)
                .map(root -> trusted.stripTrailing() + "\n" + root)
                .orElse(trusted);
    }

    /** The warning that the copy expires soon; empty if it has time, or if another warning says more. */
    public Optional<Problem> endsSoon(String source, CertificateChecks checks, Instant now) {
        if (copy.isEmpty() || warning.isPresent()) {
            return Optional.empty();
        }
        String chain = copy.get().certificate().orElseThrow();
        return nearEnd(chain, trusted(copy.get(), checks), checks, now)
                .map(
                        end -> new Problem(
                                ConditionReason.HttpCertificateEnds,
                                FIELD + "Secret " + source + ": " + end
                                        + ", and the operator does not renew it. Renew it there. Or let clients"
                                        + " trust the operator's authority with spec.http.tls.trustSecrets, and then remove secretName"));
    }

    /** What expires when, as a part of a message; empty if the certificate and its issuers have time. */
    static Optional<String> nearEnd(String chain, String trusted, CertificateChecks checks, Instant now) {
        CertificateInfo leaf = checks.info(chain).orElseThrow();
        Instant end = checks.server(chain, trusted).ends();
        Duration lastPart = Duration.between(leaf.notBefore(), leaf.notAfter()).dividedBy(LAST_PART);
        if (now.plus(lastPart.compareTo(NOTICE) < 0 ? lastPart : NOTICE).isBefore(end)) {
            return Optional.empty();
        }
        return Optional.of((end.equals(leaf.notAfter()) ? "the certificate" : "an issuer of the certificate")
                + " expires at " + end);
    }

    public Optional<String> message() {
        return warning.or(() -> problem).map(Problem::message);
    }

    static String encoding(StoredCertificate offered) {
        return Stream.of(offered.certificate(), offered.key(), offered.trust())
                        .flatMap(Optional::stream)
                        .anyMatch(SecretText::isEncodedTwice)
                ? " (it is encoded in base64 twice: encode it once)"
                : "";
    }

    private static boolean isMissing(SuppliedCertificate.Defect problem) {
        return problem == SuppliedCertificate.Defect.CERTIFICATE_MISSING
                || problem == SuppliedCertificate.Defect.KEY_MISSING;
    }

    private static SuppliedCertificate checked(StoredCertificate certificate, CertificateChecks checks) {
        return checks.supplied(certificate.certificate(), certificate.key(), certificate.trust());
    }
}
