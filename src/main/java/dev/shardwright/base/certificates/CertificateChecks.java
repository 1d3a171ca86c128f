package dev.shardwright.base.certificates;

import dev.shardwright.base.certificates.CertificateAuthority.IssuedCertificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The certificate checks for one cluster. Results for the same texts are stored, so that a reconcile without changes
 * verifies no signature. Results that depend on the time are calculated each time.
 */
public final class CertificateChecks {
    private final CachedResults<Optional<CertificateInfo>> infos = new CachedResults<>();
    private final CachedResults<Boolean> authorities = new CachedResults<>();
    private final CachedResults<Boolean> issued = new CachedResults<>();
    private final CachedResults<Optional<LeafCheck.Reason>> pairs = new CachedResults<>();
    private final CachedResults<SuppliedCertificate> supplied = new CachedResults<>();
    private final CachedResults<SuppliedAuthority> suppliedAuthorities = new CachedResults<>();
    private final CachedResults<AuthorityChain> chains = new CachedResults<>();
    private final CachedResults<ServerChain> servers = new CachedResults<>();
    private final CachedResults<PeerCertificate> peers = new CachedResults<>();
    private final CachedResults<Optional<String>> roots = new CachedResults<>();
    private final Supplier<List<X509Certificate>> publicRoots;

    /** Creates checks that trust the public roots of the Java runtime. */
    public CertificateChecks() {
        this.publicRoots = PublicRoots::all;
    }

    public CertificateChecks(String publicRootsPem) {
        this.publicRoots = () -> Pem.certificates(publicRootsPem);
    }

    /**
     * Creates an authority with {@link CertificateAuthority#create}. The result needs no check when it is read again.
     */
    public CertificateAuthority createAuthority(String commonName, Instant now, Duration validity) {
        CertificateAuthority authority = CertificateAuthority.create(commonName, now, validity);
        authorities.put(true, authority.certificatePem(), authority.privateKeyPem());
        return authority;
    }

    /**
     * Issues a certificate with {@link CertificateAuthority#issue}. Its key and signature need no check when they are
     * read again.
     */
    public IssuedCertificate issue(CertificateAuthority authority, LeafRequest names, Instant now, Duration validity) {
        IssuedCertificate leaf = authority.issue(names, now, validity);
        issued.put(true, authority.certificatePem(), leaf.certificatePem());
        pairs.put(Optional.empty(), leaf.certificatePem(), leaf.privateKeyPem());
        return leaf;
    }

    /** The cached result of {@link CertificateInfo#parse}. */
    public Optional<CertificateInfo> info(String pem) {
        return infos.of(() -> CertificateInfo.parse(pem), pem);
    }

    /** The result of {@link CertificateAuthority#parse}, whose check is cached. */
    public Optional<CertificateAuthority> authority(String certificatePem, String privateKeyPem) {
        boolean usable = authorities.of(
                () -> CertificateAuthority.parse(certificatePem, privateKeyPem).isPresent(),
                certificatePem,
                privateKeyPem);
        return usable ? Optional.of(new CertificateAuthority(certificatePem, privateKeyPem)) : Optional.empty();
    }

    /** The cached result of {@link CertificateAuthority#hasIssued}. */
    public boolean hasIssued(CertificateAuthority authority, String leafPem) {
        return issued.of(() -> authority.hasIssued(leafPem), authority.certificatePem(), leafPem);
    }

    /** Whether less than one third of an authority's lifetime is left, so that it must be replaced. */
    public boolean expiresSoon(CertificateAuthority authority, Instant now) {
        return info(authority.certificatePem())
                .map(info -> info.expiresSoon(now))
                .orElse(true);
    }

    /** The cached result of {@link SuppliedCertificate#of}. */
    public SuppliedCertificate supplied(
            Optional<String> chainPem, Optional<String> keyPem, Optional<String> authorityPem) {
        if (chainPem.isEmpty() || keyPem.isEmpty()) {
            return SuppliedCertificate.of(chainPem, keyPem, authorityPem);
        }
        return supplied.of(
                () -> SuppliedCertificate.of(chainPem, keyPem, authorityPem),
                chainPem.get(),
                keyPem.get(),
                authorityPem.map(pem -> "given:" + pem).orElse("none"));
    }

    /** The cached result of {@link SuppliedAuthority#of}. */
    public SuppliedAuthority suppliedAuthority(
            Optional<String> chainPem, Optional<String> keyPem, Optional<String> issuersPem) {
        return suppliedAuthorities.of(
                () -> SuppliedAuthority.of(chainPem, keyPem, issuersPem),
                chainPem.orElse(""),
                keyPem.orElse(""),
                issuersPem.orElse(""));
    }

    /** The certificates of an authority and of its issuers. */
    public AuthorityChain chain(CertificateAuthority authority) {
        return chains.of(() -> AuthorityChain.of(authority.withIssuers()), authority.withIssuers());
    }

    /** The cached result of {@link ServerChain#of(String, String)}. */
    public ServerChain server(String presentedPem, String trustedPem) {
        return servers.of(() -> ServerChain.of(presentedPem, trustedPem), presentedPem, trustedPem);
    }

    /** The cached result of {@link ServerChain#ofAuthority}. */
    public ServerChain serversOf(CertificateAuthority authority, String trustedPem) {
        String chain = authority.withIssuers();
        return servers.of(() -> ServerChain.ofAuthority(chain, trustedPem), "authority", chain, trustedPem);
    }

    /** The cached result of {@link PeerCertificate#of}. */
    public PeerCertificate peer(String chainPem, String authorityPem) {
        return peers.of(() -> PeerCertificate.of(chainPem, authorityPem, publicRoots.get()), chainPem, authorityPem);
    }

    /** The cached result of {@link ServerChain#missingRoot}. */
    public Optional<String> missingRoot(String presentedPem, String trustedPem) {
        return roots.of(
                () -> ServerChain.missingRoot(presentedPem, trustedPem, publicRoots.get()), presentedPem, trustedPem);
    }

    Optional<LeafCheck.Reason> pair(String certificatePem, String privateKeyPem) {
        return pairs.of(() -> LeafCheck.pair(certificatePem, privateKeyPem), certificatePem, privateKeyPem);
    }
}
