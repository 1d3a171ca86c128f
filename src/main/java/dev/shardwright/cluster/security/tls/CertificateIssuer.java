package dev.shardwright.cluster.security.tls;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.base.certificates.CertificateAuthority;
import dev.shardwright.base.certificates.CertificateAuthority.AuthorityExpiredException;
import dev.shardwright.base.certificates.CertificateChecks;
import dev.shardwright.base.certificates.LeafRequest;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.cluster.plan.problems.Problem;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The certificates that follow from the authorities after a step of their replacement.
 *
 * @param cluster the name of the cluster
 * @param step the step that has led to these authorities
 */
public record CertificateIssuer(
        String cluster,
        Authorities authorities,
        RotationStep step,
        CertificateChecks checks,
        Instant now,
        Consumer<Problem> warnings) {

    public StoredCertificate transport(StoredCertificate stored, LeafRequest names) {
        String trusted = authorities.trustedTransport();
        return switch (authorities.current().transport()) {
            case Signer.WithKey(var authority) -> ofNodes(stored, authority, trusted, names);
            case Signer.WithoutKey keyless -> copied(stored, keyless, trusted);
        };
    }

    /** A user's authority also signs for the transport port. Whoever has the HTTP key must not join the cluster with it. */
    public StoredCertificate http(StoredCertificate stored, LeafRequest names) {
        CertificateAuthority authority = authorities.current().http().orElseThrow();
        LeafRequest request = authority.isSupplied() ? names.onlyFor(LeafRequest.Usage.SERVER) : names;
        return ofNodes(stored, authority, authorities.trustedHttp().orElseThrow(), request);
    }

    /** The client certificate, which is renewed if necessary; empty if there is no authority for clients. */
    public Optional<StoredCertificate> client(StoredCertificate stored) {
        return authorities.current().client().map(signer -> {
            String trusted = authorities.trustedClients().orElseThrow();
            return switch (signer) {
                case Signer.WithKey(var authority) ->
                    issued(stored, false, authority, trusted, ClientCertificate.names(cluster));
                case Signer.WithoutKey keyless -> copied(stored, keyless, trusted);
            };
        });
    }

    private static StoredCertificate copied(StoredCertificate stored, Signer.WithoutKey signer, String trusted) {
        return new StoredCertificate(
                stored.name(),
                Optional.of(signer.leaf().certificatePem()),
                Optional.of(signer.leaf().privateKeyPem()),
                Optional.of(trusted));
    }

    private StoredCertificate ofNodes(
            StoredCertificate stored, CertificateAuthority authority, String trusted, LeafRequest names) {
        // Clients would refuse a certificate with this name. The check of the user's Secret reports it.
        if (authority.isSupplied()
                && stored.isUsable()
                && checks.chain(authority).forbiddenName(names).isPresent()) {
            return stored.trusting(Optional.of(trusted));
        }
        // Only a new serial number shows that a node has loaded a step with a user's authority: see RotationContext.
        boolean spreads = authorities.next().flatMap(AuthorityPair::supplied).isPresent()
                && !stored.trust().equals(Optional.of(trusted));
        return issued(stored, spreads || step == RotationStep.SwitchLeaves, authority, trusted, names);
    }

    private StoredCertificate issued(
            StoredCertificate stored,
            boolean again,
            CertificateAuthority authority,
            String trusted,
            LeafRequest names) {
        try {
            StoredCertificate kept = again ? StoredCertificate.of(stored.name(), Optional.empty()) : stored;
            return kept.issuedBy(authority, trusted, names, checks, now);
        } catch (AuthorityExpiredException e) {
            // The check of the user's Secret reports a supplied one.
            if (!authority.isSupplied()) {
                warnings.accept(new Problem(
                        ConditionReason.AuthorityExpired,
                        "Secret " + Names.authorities(cluster) + ": " + e.getMessage() + ", and Secret " + stored.name()
                                + " cannot be renewed. Delete " + Names.authorities(cluster) + " and "
                                + Names.transportCertificates(cluster) + ": the operator creates new ones"));
            }
            return stored;
        }
    }
}
