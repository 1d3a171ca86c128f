package dev.shardwright.cluster.security.tls;

import static java.util.stream.Collectors.joining;

import dev.shardwright.base.certificates.CertificateAuthority;
import dev.shardwright.base.certificates.CertificateChecks;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The certificate authorities of a cluster, and the state of their replacement. There is never both a next and a
 * previous pair.
 *
 * @param current the pair that signs certificates
 * @param next a pair that is already trusted, but does not sign yet
 * @param previous a pair that is still trusted, but does not sign any more
 * @param trigger the value of spec.certificates.rotationTrigger at the last replacement; empty if there was none
 * @param since when the phase started; empty if no replacement is in progress
 * @param marker a certificate whose key nobody has, and which is new in each phase. A node that reports it has loaded the
 *     phase. The user's certificates cannot show that: other files can have the same serial numbers, and the operator cannot
 *     issue them again. Empty unless the replacement is from or to a transport certificate of the user
 */
public record Authorities(
        AuthorityPair current,
        Optional<AuthorityPair> next,
        Optional<Retired> previous,
        Optional<String> trigger,
        Optional<Instant> since,
        Optional<String> marker) {

    /** The certificates of authorities that do not sign any more. Their keys are not kept. */
    record Retired(String transport, Optional<String> http, Optional<String> client) {}

    public enum Phase {
        /** One pair signs, and only this pair is trusted. */
        Stable,
        /** The certificates of the next pair are being distributed to all nodes. */
        Spreading,
        /** The new pair signs. The previous one is trusted until no node uses a certificate from it. */
        Switched
    }

    public static Authorities first(AuthorityPair pair, Optional<String> trigger) {
        return new Authorities(pair, Optional.empty(), Optional.empty(), trigger, Optional.empty(), Optional.empty());
    }

    public Phase phase() {
        if (next.isPresent()) {
            return Phase.Spreading;
        }
        return previous.isPresent() ? Phase.Switched : Phase.Stable;
    }

    Authorities spreading(AuthorityPair successor, Optional<String> handled, Instant now) {
        return new Authorities(
                current,
                Optional.of(successor),
                Optional.empty(),
                handled.or(() -> trigger),
                Optional.of(now),
                newMarker(successor, now));
    }

    Authorities switched(Instant now) {
        AuthorityPair successor = next.orElseThrow();
        Retired retired = new Retired(
                current.transport().certificatePem(),
                current.http().map(CertificateAuthority::withIssuers),
                current.client().map(Signer::certificatePem));
        return new Authorities(
                successor,
                Optional.empty(),
                Optional.of(retired),
                trigger,
                Optional.of(now),
                newMarker(successor, now));
    }

    private Optional<String> newMarker(AuthorityPair successor, Instant now) {
        return current.transport()
                .withoutKey()
                .or(successor.transport()::withoutKey)
                .map(unused -> CertificateAuthority.create("rotation-marker", now, AuthorityPair.LIFETIME)
                        .certificatePem());
    }

    Authorities settled() {
        return new Authorities(
                current, Optional.empty(), Optional.empty(), trigger, Optional.empty(), Optional.empty());
    }

    /** A copy with an authority for client certificates in each pair that lacks one. */
    public Authorities withClients(String cluster, CertificateChecks checks, Instant now) {
        return each(pair -> pair.withClient(cluster, checks, now));
    }

    /** A copy in which each pair that lacks an authority for the HTTP port has the same new one. */
    public Authorities withHttp(String cluster, WantedSigners wanted, CertificateChecks checks, Instant now) {
        CertificateAuthority authority = next.flatMap(AuthorityPair::http)
                .or(() -> AuthorityPair.create(cluster, wanted, checks, now).http())
                .orElseThrow();
        return each(pair -> pair.withHttp(authority));
    }

    /** A copy with the user's transport certificate in each pair that has its issuer. That needs no replacement. */
    public Authorities renewed(Signer.WithoutKey offered) {
        return each(pair -> pair.renewed(offered));
    }

    private Authorities each(UnaryOperator<AuthorityPair> change) {
        return new Authorities(change.apply(current), next.map(change), previous, trigger, since, marker);
    }

    /**
     * The authorities for transport certificates in PEM format, first the one that signs. Their issuers are left out,
     * because every certificate below a trusted one can join the cluster.
     */
    public String trustedTransport() {
        return together(Stream.of(
                Optional.of(current.transport().certificatePem()),
                next.map(n -> n.transport().certificatePem()),
                previous.map(Retired::transport),
                marker));
    }

    /** The authorities for HTTP certificates in PEM format, first the one that signs; empty if there are none. */
    public Optional<String> trustedHttp() {
        return ofClients(pair -> pair.http().map(CertificateAuthority::withIssuers), Retired::http);
    }

    /** The authorities for client certificates in PEM format, first the one that signs; empty if there are none. */
    public Optional<String> trustedClients() {
        return ofClients(pair -> pair.client().map(Signer::certificatePem), Retired::client);
    }

    /** An authority that stays is listed once, because another text restarts each Kibana. */
    private Optional<String> ofClients(
            Function<AuthorityPair, Optional<String>> ofPair, Function<Retired, Optional<String>> ofRetired) {
        String pems = together(Stream.of(ofPair.apply(current), next.flatMap(ofPair), previous.flatMap(ofRetired))
                .distinct());
        return pems.isEmpty() ? Optional.empty() : Optional.of(pems);
    }

    private static String together(Stream<Optional<String>> pems) {
        return pems.flatMap(Optional::stream).map(pem -> pem.strip() + "\n").collect(joining());
    }

    /** Without the keys, because this text may be written to a log. */
    @Override
    public String toString() {
        return "Authorities[" + phase() + "]";
    }
}
