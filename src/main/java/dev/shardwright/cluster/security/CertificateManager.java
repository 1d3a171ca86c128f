package dev.shardwright.cluster.security;

import dev.shardwright.api.CertificateStatus;
import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.HttpTls;
import dev.shardwright.base.certificates.CertificateAuthority;
import dev.shardwright.base.certificates.CertificateChecks;
import dev.shardwright.base.certificates.LeafRequest;
import dev.shardwright.base.kubernetes.ClusterDomain;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.secrets.SecretData;
import dev.shardwright.cluster.plan.problems.Problem;
import dev.shardwright.cluster.security.tls.AddedAuthorities;
import dev.shardwright.cluster.security.tls.Authorities;
import dev.shardwright.cluster.security.tls.AuthoritiesSecret;
import dev.shardwright.cluster.security.tls.AuthorityPair;
import dev.shardwright.cluster.security.tls.AuthoritySources;
import dev.shardwright.cluster.security.tls.CertificateIssuer;
import dev.shardwright.cluster.security.tls.CertificateNames;
import dev.shardwright.cluster.security.tls.CertificateStatuses;
import dev.shardwright.cluster.security.tls.ClientCertificate;
import dev.shardwright.cluster.security.tls.HttpCertificateCopy;
import dev.shardwright.cluster.security.tls.HttpSecret;
import dev.shardwright.cluster.security.tls.RotationContext;
import dev.shardwright.cluster.security.tls.RotationContext.Leaf;
import dev.shardwright.cluster.security.tls.RotationStep;
import dev.shardwright.cluster.security.tls.Signer;
import dev.shardwright.cluster.security.tls.StoredCertificate;
import dev.shardwright.cluster.security.tls.TransportCertificate;
import dev.shardwright.cluster.security.tls.UserAuthority;
import dev.shardwright.cluster.security.tls.WantedSigners;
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
    private final TransportCertificate ownTransport;
    private final AddedAuthorities trustedCAs;
    private final boolean published;
    private final HttpSecret httpSecret;
    private final StoredCertificate http;
    private final ClientCertificate client;
    private final List<Problem> warnings = new ArrayList<>();
    private final List<Problem> problems = new ArrayList<>();

    /** @param allowsRsa whether all nodes can connect to each other if their transport certificate has an RSA key */
    CertificateManager(
            ElasticCluster cluster,
            Function<String, Optional<Secret>> existing,
            Function<String, Optional<Secret>> userSecrets,
            Function<String, Optional<ConfigMap>> userConfigMaps,
            boolean allowsRsa,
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
        this.client = ClientCertificate.of(cluster, existing.apply(Names.clientCertificate(name)));
        this.published = existing.apply(Names.transportAuthority(name)).isPresent();
        this.httpSecret = HttpSecret.read(Names.httpCertificates(name), existing.apply(Names.httpCertificates(name)));
        this.http = httpSecret.own();
        String source = cluster.getSpec().transport().tls().secretName();
        this.ownTransport = source == null
                ? TransportCertificate.NONE
                : TransportCertificate.of(source, userSecrets.apply(source), allowsRsa, checks, now);
    }

    /**
     * What a reconcile of the certificates has decided.
     *
     * @param secrets the Secrets in the order in which they must be written: authorities before the certificates that
     *     they sign
     * @param trusted the trusted authorities for the HTTP port in PEM format
     * @param pinned the user's own HTTP certificate
     * @param statuses the entries for the status
     * @param rotating whether a replacement of the authorities or of the user's certificate waits until nodes have
     *     loaded certificates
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
        String name = cluster.getMetadata().getName();
        CertificateNames names = new CertificateNames(cluster, ClusterDomain.current());
        names.invalid()
                .forEach(invalid ->
                        problems.add(new Problem(ConditionReason.InvalidSpec, LeafRequest.notAName(invalid))));
        Optional<CertificateAuthority> supplied = Optional.empty();
        Optional<UserAuthority> offered = userAuthority(names, stored);
        if (offered.orElse(null) instanceof UserAuthority.Valid(var authority, var warning)) {
            supplied = Optional.of(authority);
            warning.ifPresent(warnings::add);
        } else if (offered.orElse(null) instanceof UserAuthority.Invalid invalid) {
            if (stored.isEmpty()) {
                return refused(invalid.problem());
            }
            warnings.add(invalid.warning());
            supplied = stored.get().current().supplied();
        }
        if (stored.isEmpty() && ownTransport.problem().isPresent()) {
            return refused(ownTransport.problem().get());
        }
        ownTransport.warning().ifPresent(warnings::add);
        Optional<StoredCertificate> ownHttp = supplied();
        WantedSigners wanted = wanted(supplied, ownHttp, stored.map(Authorities::current));
        Authorities before =
                stored.orElseGet(() -> Authorities.first(AuthorityPair.create(name, wanted, checks, now), trigger()));
        RotationContext context = context(completed(before, wanted), wanted, loaded);
        RotationStep step = RotationStep.of(context);
        Authorities authorities = completed(step.take(context, name), wanted);

        CertificateIssuer issuer = new CertificateIssuer(name, authorities, step, checks, now, warnings::add);
        RotationContext after = context(authorities, wanted, loaded);
        return kept(
                Optional.of(after),
                issuer.transport(transport, names.transport()),
                issuesHttp(authorities)
                        ? Optional.of(issuedHttp(issuer.http(http, names.http()), after))
                        : (issuesHttp() ? Optional.of(http) : ownHttp).map(own -> suppliedHttp(own, authorities)),
                issuer.client(client.stored()));
    }

    private Result refused(Problem problem) {
        problems.add(problem);
        return new Result(List.of(), List.of(), Optional.empty(), List.of(), false, warnings, problems);
    }

    /**
     * Beside the user's transport certificate, the HTTP port has an authority only while that is of use: it issues the
     * certificate, nodes still have one from it, or subjectAltNames prepare the change to it.
     */
    private WantedSigners wanted(
            Optional<CertificateAuthority> supplied,
            Optional<StoredCertificate> ownHttp,
            Optional<AuthorityPair> current) {
        Optional<Signer.WithoutKey> leaf = ownTransport.problem().isPresent()
                ? current.flatMap(pair -> pair.transport().withoutKey())
                : ownTransport.usable();
        boolean needsHttp = leaf.isEmpty()
                || issuesHttp()
                || !tls.subjectAltNames().isEmpty()
                || current.flatMap(AuthorityPair::http)
                        .flatMap(authority -> ownHttp.flatMap(StoredCertificate::certificate)
                                .filter(pem -> checks.hasIssued(authority, pem)))
                        .isPresent();
        return new WantedSigners(supplied, leaf, needsHttp);
    }

    private HttpSecret issuedHttp(StoredCertificate issued, RotationContext context) {
        boolean isLoaded = context.lacking(http).filter(List::isEmpty).isPresent();
        return httpSecret.followedBy(issued, isLoaded, checks, now);
    }

    private HttpSecret suppliedHttp(StoredCertificate own, Authorities authorities) {
        if (!issuesHttp() && tls.trustSecrets().isEmpty()) {
            return HttpSecret.of(own);
        }
        return authorities
                .trustedHttp()
                .map(trusted -> HttpSecret.announcing(own, trusted))
                .orElseGet(() -> HttpSecret.of(own));
    }

    private Optional<UserAuthority> userAuthority(CertificateNames names, Optional<Authorities> stored) {
        String source = cluster.getSpec().certificates().authoritySecretName();
        if (source == null) {
            return Optional.empty();
        }
        Optional<Secret> secret = sources.secrets().apply(source);
        List<LeafRequest> requests =
                issuesHttp() ? List.of(names.transport(), names.http()) : List.of(names.transport());
        UserAuthority offered = UserAuthority.of(source, secret, requests, checks, now);
        if (issuesHttp() && offered instanceof UserAuthority.Valid valid) {
            Optional<CertificateAuthority> current =
                    stored.flatMap(authorities -> authorities.current().http());
            return Optional.of(valid.forClients(secret.orElseThrow(), current, checks, now));
        }
        return Optional.of(offered);
    }

    /** With the changes for which no node has to wait. */
    private Authorities completed(Authorities authorities, WantedSigners wanted) {
        String name = cluster.getMetadata().getName();
        Authorities all = wanted.transport().map(authorities::renewed).orElse(authorities);
        if (issuesHttp() && !issuesHttp(all) && !httpSecret.isValid(checks, now)) {
            all = all.withHttp(name, wanted, checks, now);
        }
        return tls.asksClients() || all.current().client().isPresent() ? all.withClients(name, checks, now) : all;
    }

    private Optional<String> trigger() {
        return Optional.ofNullable(cluster.getSpec().certificates().rotationTrigger());
    }

    private boolean issuesHttp() {
        return tls.enabled() && tls.secretName() == null;
    }

    /** Until a new authority for the HTTP port has reached the clients, nodes keep the user's certificate. */
    private boolean issuesHttp(Authorities authorities) {
        return issuesHttp() && authorities.current().http().isPresent();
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
        StoredCertificate ofClient = client.stored();
        Optional<StoredCertificate> newClient = ofClient.isUsable() ? Optional.of(ofClient) : Optional.empty();
        if (tls.asksClients() && newClient.isEmpty()) {
            problems.add(new Problem(
                    ConditionReason.SecretMissing,
                    "spec.http.tls.clientAuthentication: the operator cannot issue a client certificate without Secret "
                            + Names.authorities(name) + ": see the condition CredentialsValid"));
        }
        Optional<StoredCertificate> newHttp =
                supplied().or(() -> issuesHttp() && http.isUsable() ? Optional.of(http) : Optional.empty());
        return kept(Optional.empty(), transport, newHttp.map(HttpSecret::of), newClient);
    }

    /** @param rotation the authorities after this reconcile; empty if they are lost */
    private Result kept(
            Optional<RotationContext> rotation,
            StoredCertificate newTransport,
            Optional<HttpSecret> newHttpSecret,
            Optional<StoredCertificate> newClient) {
        Optional<StoredCertificate> newHttp = newHttpSecret.map(HttpSecret::own);
        Optional<String> earlier = newHttpSecret.flatMap(HttpSecret::earlier);
        // Until the nodes have replaced the user's certificate, clients trust exactly what they have trusted before.
        Optional<String> httpTrust = earlier.isPresent()
                ? newHttpSecret.flatMap(HttpSecret::added)
                : newHttp.flatMap(StoredCertificate::trust);
        Optional<Authorities> authorities = rotation.map(RotationContext::authorities);
        List<Secret> secrets = new ArrayList<>();
        authorities.ifPresent(a -> secrets.add(AuthoritiesSecret.write(cluster, a)));
        if (newTransport.isUsable()) {
            secrets.add(transportSecret(newTransport));
        }
        newHttpSecret.filter(c -> c.own().isUsable()).ifPresent(c -> secrets.add(c.secret(cluster)));
        newClient
                .filter(StoredCertificate::isUsable)
                .ifPresent(c -> secrets.add(
                        client.secret(c, newHttpSecret.flatMap(HttpSecret::trust), sources, now, warnings::add)));
        publishedAuthority(newTransport).ifPresent(secrets::add);
        // Nodes reload a new certificate within a minute or two. Until then, they use a certificate from one of the
        // operator's authorities.
        List<String> trusted = new ArrayList<>();
        httpTrust.ifPresent(trusted::add);
        authorities
                .flatMap(Authorities::trustedHttp)
                .filter(pem -> tls.enabled() && !trusted.contains(pem))
                .ifPresent(trusted::add);
        boolean isOwnHttp = tls.secretName() != null
                || authorities.filter(a -> !issuesHttp(a)).isPresent();
        Optional<String> pinned = isOwnHttp ? newHttp.flatMap(StoredCertificate::certificate) : earlier;
        // Kibana and applications get these and the pinned chain. OpenSSL accepts them only together with the root.
        pinned.flatMap(chain -> checks.missingRoot(chain, String.join("\n", trusted) + "\n" + chain))
                .ifPresent(trusted::add);
        warnings.addAll(new TrustSecrets(cluster, sources.secrets()).warnings());
        return new Result(
                secrets,
                List.copyOf(trusted),
                pinned,
                new CertificateStatuses(rotation, checks)
                        .of(newTransport, newHttpSecret, isOwnHttp, tls.asksClients() ? newClient : Optional.empty()),
                earlier.isPresent()
                        || authorities
                                .filter(a -> a.phase() != Authorities.Phase.Stable)
                                .isPresent(),
                warnings,
                problems);
    }

    private Secret transportSecret(StoredCertificate certificate) {
        AddedAuthorities added = trustedCAs.updated(
                "spec.transport.trustedCAs", cluster.getSpec().transport().trustedCAs(), sources, now, warnings::add);
        return SecretData.of(cluster, certificate.name(), added.addedTo(certificate.texts(), "ca.crt"));
    }

    /** Trust between clusters is mutual, so only a cluster that trusts others needs it. Once it exists, it stays current. */
    private Optional<Secret> publishedAuthority(StoredCertificate certificate) {
        String name = Names.transportAuthority(cluster.getMetadata().getName());
        if (!published && cluster.getSpec().transport().trustedCAs().isEmpty()) {
            return Optional.empty();
        }
        return certificate.trust().map(own -> SecretData.of(cluster, name, Map.of("ca.crt", own)));
    }

    private RotationContext context(
            Authorities authorities, WantedSigners wanted, Optional<Map<String, Set<String>>> loaded) {
        AuthorityPair signers = authorities.current();
        List<Leaf> leaves = new ArrayList<>();
        leaves.add(leaf(signers.transport(), authorities.trustedTransport(), transport));
        if (issuesHttp(authorities)) {
            Signer signer = new Signer.WithKey(signers.http().orElseThrow());
            leaves.add(leaf(signer, authorities.trustedHttp().orElseThrow(), http));
        }
        Optional<Leaf> ofClients = signers.client()
                .map(signer -> leaf(signer, authorities.trustedClients().orElseThrow(), client.stored()));
        return new RotationContext(
                authorities, leaves, ofClients, tls.asksClients(), wanted, trigger(), loaded, checks, now);
    }

    private static Leaf leaf(Signer signer, String wantedTrust, StoredCertificate stored) {
        return new Leaf(signer, wantedTrust, stored.certificate(), stored.trust());
    }

    private Optional<StoredCertificate> supplied() {
        String source = tls.secretName();
        if (source == null || !tls.enabled()) {
            return Optional.empty();
        }
        HttpCertificateCopy own =
                HttpCertificateCopy.of(source, sources.secrets().apply(source), http, checks, now);
        own.warning().ifPresent(warnings::add);
        own.endsSoon(source, checks, now).ifPresent(warnings::add);
        own.problem().ifPresent(problems::add);
        return own.copy();
    }
}
