package dev.shardwright.cluster.security.tls;

import dev.shardwright.base.certificates.CertificateAuthority;
import dev.shardwright.base.certificates.CertificateChecks;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The input for the decision whether the replacement of certificate authorities continues.
 *
 * @param authorities the stored authorities
 * @param leaves the stored Secrets with the certificates that these authorities sign
 * @param client the stored client certificate; empty if there is no authority for clients
 * @param asksClients whether the spec lets nodes ask clients for a certificate
 * @param wanted who is to sign
 * @param trigger spec.certificates.rotationTrigger
 * @param loaded the serial numbers of the certificates that each running node has loaded; empty if unknown
 * @param checks finds out which authority signed a certificate
 */
public record RotationContext(
        Authorities authorities,
        List<Leaf> leaves,
        Optional<Leaf> client,
        boolean asksClients,
        WantedSigners wanted,
        Optional<String> trigger,
        Optional<Map<String, Set<String>>> loaded,
        CertificateChecks checks,
        Instant now) {

    /**
     * A certificate in its Secret.
     *
     * @param signer the authority that signs now
     * @param wantedTrust the desired value of ca.crt
     * @param certificate tls.crt
     * @param trust ca.crt
     */
    public record Leaf(Signer signer, String wantedTrust, Optional<String> certificate, Optional<String> trust) {}

    boolean isWanted() {
        return changesLayout() || replacesAll();
    }

    /** Whether the user's own certificates have come or gone, or that for transport has another issuer. */
    boolean changesLayout() {
        return !authorities.current().layout().equals(wanted.layout());
    }

    /** A trigger waits for a change of the layout: the user can withdraw that, and the trigger would be lost with it. */
    boolean replacesAll() {
        boolean triggered = trigger.isPresent() && !trigger.equals(authorities.trigger());
        return (triggered && !changesLayout())
                || hasOtherIssuer(authorities.current())
                || authorities.current().expiresSoon(checks, now);
    }

    /** Whether the user's authority has expired, with all certificates from it, and another one is available. */
    boolean isOverdue() {
        return hasOtherIssuer(authorities.current())
                && authorities.current().supplied().filter(this::hasExpired).isPresent();
    }

    /** Whether the next pair follows an authority or certificate of the user that was changed, removed or has expired since. */
    boolean isNextWithdrawn() {
        AuthorityPair next = authorities.next().orElseThrow();
        return (next.supplied().isPresent() && hasOtherIssuer(next))
                || (!next.layout().equals(authorities.current().layout())
                        && !next.layout().equals(wanted.layout()));
    }

    private boolean hasOtherIssuer(AuthorityPair pair) {
        return pair.http()
                .filter(http -> !http.chainPem().equals(wanted.supplied().flatMap(CertificateAuthority::chainPem)))
                .isPresent();
    }

    private boolean hasExpired(CertificateAuthority authority) {
        return !now.isBefore(checks.chain(authority).ends());
    }

    /** Whether every running node has loaded the certificates of this phase; false if unknown. */
    boolean isOnEveryNode() {
        return lacking().filter(List::isEmpty).isPresent();
    }

    /** The nodes that are not known to have loaded the certificates of this phase; empty if nothing is known. */
    Optional<List<String>> lacking() {
        // A node that starts now reads only what is already in the Secrets.
        if (!Stream.concat(leaves.stream(), client.stream()).allMatch(this::isWritten)) {
            return Optional.empty();
        }
        return lacking(awaited());
    }

    /** The nodes that are not known to have loaded this certificate; empty if nothing is known. */
    public Optional<List<String>> lacking(StoredCertificate certificate) {
        return certificate.certificate().flatMap(checks::info).flatMap(info -> lacking(Set.of(info.serial())));
    }

    private Optional<List<String>> lacking(Set<String> awaited) {
        return loaded.map(nodes -> nodes.entrySet().stream()
                .filter(node -> !node.getValue().containsAll(awaited))
                .map(Map.Entry::getKey)
                .sorted()
                .toList());
    }

    private boolean isWritten(Leaf leaf) {
        return leaf.certificate()
                        .filter(pem -> leaf.signer().hasSigned(pem, checks))
                        .isPresent()
                && leaf.trust().filter(leaf.wantedTrust()::equals).isPresent();
    }

    /**
     * The serial numbers that nodes must have loaded. Nodes do not verify HTTP certificates of servers, so the next HTTP
     * authority is not included. Clients that read ca.crt have as much time for it as the nodes.
     */
    private Set<String> awaited() {
        Set<String> serials = new HashSet<>();
        authorities.marker().ifPresent(marker -> serials.add(serial(marker)));
        authorities.next().ifPresent(next -> {
            serials.add(serial(next.transport().certificatePem()));
            if (asksClients) {
                next.client().ifPresent(c -> serials.add(serial(c.certificatePem())));
            }
        });
        // The serial number of a user's authority proves nothing: a node may have it in another file, and two
        // authorities can have the same. So the certificates are issued again when it is added to their Secrets.
        if (authorities.next().map(next -> next.supplied().isPresent()).orElse(true)) {
            leaves.forEach(leaf -> serials.add(serial(leaf.certificate().orElseThrow())));
        }
        return serials;
    }

    private String serial(String pem) {
        return checks.info(pem).orElseThrow().serial();
    }
}
