package dev.shardwright.cluster.security;

import dev.shardwright.api.CertificateStatus;
import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.HttpTls;
import dev.shardwright.certificates.CertificateAuthority;
import dev.shardwright.certificates.CertificateAuthority.AuthorityExpiredException;
import dev.shardwright.certificates.CertificateChecks;
import dev.shardwright.certificates.LeafRequest;
import dev.shardwright.cluster.plan.Problem;
import dev.shardwright.cluster.security.RotationContext.Leaf;
import dev.shardwright.kubernetes.ClusterDomain;
import dev.shardwright.kubernetes.Names;
import dev.shardwright.kubernetes.secrets.SecretData;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Keeps valid certificates, issues those that are missing or expire soon, and replaces certificate authorities. */
final class CertificateManager {
    private final ElasticCluster cluster;
    private final HttpTls tls;
    private final AuthoritySources sources;
    private final CertificateChecks checks;
    private final Instant now;
    private final Optional<Secret> authoritiesSecret;
    private final StoredCertificate transport;
    private final AddedAuthorities trustedCAs;
    private final boolean published;
    private final StoredCertificate http;
    private final List<Problem> warnings = new ArrayList<>();
    private final List<Problem> problems = new ArrayList<>();

    CertificateManager(
            ElasticCluster cluster,
            Function<String, Optional<Secret>> existing,
            Function<String, Optional<Secret>> userSecrets,
            Function<String, Optional<ConfigMap>> userConfigMaps,
            CertificateChecks checks,
            Instant now) {
        String name = cluster.getMetadata().getName();
        this.cluster = cluster;
        this.tls = cluster.getSpec().http().tls();
        this.sources = new AuthoritySources(userSecrets, userConfigMaps);
        this.checks = checks;
        this.now = now;
        this.authoritiesSecret = existing.apply(Names.authorities(name));
        Optional<Secret> transportSecret = existing.apply(Names.transportCertificates(name));
        StoredCertificate mounted = StoredCertificate.of(Names.transportCertificates(name), transportSecret);
        this.trustedCAs = AddedAuthorities.in(transportSecret, "ca.crt");
        // Everything but the Secret that nodes mount has only the cluster's own authorities.
        this.transport = mounted.trusting(mounted.trust().map(trustedCAs::without));
        this.published = existing.apply(Names.transportAuthority(name)).isPresent();
        this.http = StoredCertificate.of(Names.httpCertificates(name), existing.apply(Names.httpCertificates(name)));
    }

    /**
     * The result.
     *
     * @param secrets the Secrets in the order in which they must be written: authorities before the certificates that
     *     they sign
     * @param trusted the trusted authorities for the HTTP port in PEM format
     * @param pinned the user's own HTTP certificate
     * @param statuses the entries for the status
     * @param rotating whether a replacement of the authorities waits until nodes have loaded certificates
     */
    record Result(
            List<Secret> secrets,
            List<String> trusted,
            Optional<String> pinned,
            List<CertificateStatus> statuses,
            boolean rotating,
            List<Problem> warnings,
            List<Problem> problems) {}

    /** The desired state of all certificates. */
    Result reconcile(Optional<Map<String, Set<String>>> loaded) {
        Optional<Authorities> stored = authoritiesSecret.flatMap(secret -> AuthoritiesSecret.read(secret, checks));
        if (stored.isEmpty() && transport.isUsable()) {
            return withoutAuthorities();
        }
        Optional<String> trigger =
                Optional.ofNullable(cluster.getSpec().certificates().rotationTrigger());
        Authorities before = stored.orElseGet(() ->
                Authorities.first(AuthorityPair.create(cluster.getMetadata().getName(), checks, now), trigger));
        RotationContext context = new RotationContext(before, leaves(before), trigger, loaded, checks, now);
        Authorities authorities =
                RotationStep.of(context).take(context, cluster.getMetadata().getName());

        CertificateNames names = new CertificateNames(cluster, ClusterDomain.current());
        names.invalid()
                .forEach(name -> problems.add(new Problem(
                        ConditionReason.InvalidSpec,
                        "spec.http.tls.subjectAltNames: " + name + " is neither a host name nor an IP address: correct"
                                + " or remove it")));
        StoredCertificate newTransport =
                issued(transport, authorities.current().transport(), authorities.trustedTransport(), names.transport());
        Optional<StoredCertificate> newHttp = supplied()
                .or(() -> tls.enabled() && tls.secretName() == null
                        ? Optional.of(
                                issued(http, authorities.current().http(), authorities.trustedHttp(), names.http()))
                        : Optional.empty());
        RotationContext after = new RotationContext(authorities, leaves(authorities), trigger, loaded, checks, now);
        return kept(
                Optional.of(AuthoritiesSecret.write(cluster, authorities)),
                Optional.of(newTransport),
                newHttp,
                Optional.of(authorities.trustedHttp()),
                CertificateStatuses.describe(after),
                authorities.phase() != Authorities.Phase.Stable);
    }

    /**
     * The keys of the certificate authorities were lost or are not valid. The certificates that they signed are still
     * used. The running nodes would not trust new authorities, and could not connect to each other.
     */
    private Result withoutAuthorities() {
        String name = cluster.getMetadata().getName();
        warnings.add(new Problem(
                ConditionReason.AuthorityLost,
                "Secret " + Names.authorities(name) + " is " + (authoritiesSecret.isEmpty() ? "missing" : "damaged")
                        + ": nodes keep their certificates, but no certificate can be renewed. Restore the Secret"
                        + " from a backup. Or delete it and " + Names.transportCertificates(name)
                        + ": the operator then creates new certificate authorities, and the nodes cannot connect to"
                        + " each other for one or two minutes"));
        Optional<StoredCertificate> newHttp = supplied()
                .or(() -> Optional.of(http).filter(c -> tls.enabled() && tls.secretName() == null && c.isUsable()));
        return kept(Optional.empty(), Optional.of(transport), newHttp, Optional.empty(), Optional.empty(), false);
    }

    private Result kept(
            Optional<Secret> authorities,
            Optional<StoredCertificate> newTransport,
            Optional<StoredCertificate> newHttp,
            Optional<String> ownAuthorities,
            Optional<String> rotation,
            boolean rotating) {
        List<Secret> secrets = new ArrayList<>();
        authorities.ifPresent(secrets::add);
        newTransport.filter(StoredCertificate::isUsable).ifPresent(c -> secrets.add(transportSecret(c)));
        newHttp.filter(StoredCertificate::isUsable).ifPresent(c -> secrets.add(c.secret(cluster)));
        newTransport.flatMap(this::publishedAuthority).ifPresent(secrets::add);
        // Nodes reload a new certificate within a minute or two. Until then, they use a certificate from one of the
        // operator's authorities.
        List<String> trusted = new ArrayList<>();
        newHttp.flatMap(StoredCertificate::trust).ifPresent(trusted::add);
        ownAuthorities.filter(pem -> tls.enabled() && !trusted.contains(pem)).ifPresent(trusted::add);
        Optional<String> pinned =
                Optional.ofNullable(tls.secretName()).flatMap(own -> newHttp.flatMap(StoredCertificate::certificate));
        return new Result(
                secrets,
                List.copyOf(trusted),
                pinned,
                CertificateStatuses.of(newTransport, newHttp, tls.secretName() != null, rotation, checks),
                rotating,
                warnings,
                problems);
    }

    private Secret transportSecret(StoredCertificate certificate) {
        AddedAuthorities added = trustedCAs.updated(
                "spec.transport.trustedCAs", cluster.getSpec().transport().trustedCAs(), sources, warnings::add);
        return SecretData.of(cluster, certificate.name(), added.addedTo(certificate.texts(), "ca.crt"));
    }

    /** Trust between clusters is mutual, so only a cluster that trusts others needs it. Once it exists, it stays current. */
    private Optional<Secret> publishedAuthority(StoredCertificate certificate) {
        String name = Names.transportAuthority(cluster.getMetadata().getName());
        return certificate
                .trust()
                .filter(own ->
                        published || !cluster.getSpec().transport().trustedCAs().isEmpty())
                .map(own -> SecretData.of(cluster, name, Map.of("ca.crt", own)));
    }

    private List<Leaf> leaves(Authorities authorities) {
        List<Leaf> leaves = new ArrayList<>();
        leaves.add(new Leaf(
                authorities.current().transport(),
                authorities.trustedTransport(),
                transport.certificate(),
                transport.trust()));
        if (tls.enabled() && tls.secretName() == null) {
            leaves.add(new Leaf(
                    authorities.current().http(), authorities.trustedHttp(), http.certificate(), http.trust()));
        }
        return leaves;
    }

    private StoredCertificate issued(
            StoredCertificate stored, CertificateAuthority authority, String trusted, LeafRequest names) {
        try {
            return stored.issuedBy(authority, trusted, names, checks, now);
        } catch (AuthorityExpiredException e) {
            String name = cluster.getMetadata().getName();
            warnings.add(new Problem(
                    ConditionReason.AuthorityExpired,
                    "Secret " + Names.authorities(name) + ": " + e.getMessage() + ", and Secret " + stored.name()
                            + " cannot be renewed. Delete " + Names.authorities(name) + " and "
                            + Names.transportCertificates(name) + ": the operator creates new ones"));
            return stored;
        }
    }

    private Optional<StoredCertificate> supplied() {
        return Optional.ofNullable(tls.secretName()).filter(s -> tls.enabled()).flatMap(source -> {
            HttpCertificateCopy own =
                    HttpCertificateCopy.of(source, sources.secrets().apply(source), http, checks, now);
            own.warning().ifPresent(warnings::add);
            own.problem().ifPresent(problems::add);
            return own.copy();
        });
    }
}
