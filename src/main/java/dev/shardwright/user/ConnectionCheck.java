package dev.shardwright.user;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.HttpTls;
import dev.shardwright.api.HttpTls.ClientAuthentication;
import dev.shardwright.api.NetworkPolicySpec;
import dev.shardwright.api.user.ElasticUser;
import dev.shardwright.api.user.UserReason;
import dev.shardwright.base.certificates.CertificateAuthority.IssuedCertificate;
import dev.shardwright.base.certificates.CertificateChecks;
import dev.shardwright.base.certificates.CertificateInfo;
import dev.shardwright.base.connection.directory.Realms.Realm;
import dev.shardwright.base.elasticsearch.target.BaseUrl;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.base.kubernetes.ClusterDomain;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.Ownership;
import dev.shardwright.base.kubernetes.status.ResourceFinding;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.cluster.resources.pod.PkiRealm;
import dev.shardwright.cluster.users.ApplicationTrust;
import dev.shardwright.user.plan.AddressRule;
import dev.shardwright.user.plan.AddressRule.Address;
import dev.shardwright.user.plan.NetworkRule;
import dev.shardwright.user.plan.UserState;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds what the applications of one cluster need besides their login, and whether a strict client can connect with it.
 * The operator's own requests prove nothing about that: it connects to pods, and trusts exactly their certificate.
 */
final class ConnectionCheck {
    private final CertificateChecks checks = new CertificateChecks();
    private final RecentList<Service> services;
    private final RecentList<NetworkPolicy> policies;

    /** The last certificate that every node was seen to have. */
    private Optional<String> loaded = Optional.empty();

    /**
     * The keys of a Secret besides the login.
     *
     * @param authorities empty without TLS
     * @param obstacle why a client cannot connect with them
     */
    record Connection(
            String url,
            Optional<String> authorities,
            Optional<IssuedCertificate> client,
            Optional<ResourceFinding> obstacle) {}

    /** @param namespace that of the cluster */
    ConnectionCheck(UserObjects objects, String namespace) {
        this.services = new RecentList<>(() -> objects.readServices(namespace));
        this.policies = new RecentList<>(() -> objects.readNetworkPolicies(namespace));
    }

    Connection of(ElasticUser user, ElasticCluster cluster, Realm realm, Instant now) {
        Target target = realm.target();
        Optional<CertificateInfo> certificate = presented(realm).flatMap(checks::info);
        Address address = new AddressRule(
                        user, cluster, target.tls(), certificate, realm.podLabels(), ClusterDomain.current())
                .address(() -> services.get(now));
        Optional<String> authorities =
                target.tls() ? Optional.of(String.join("", ApplicationTrust.authorities(target))) : Optional.empty();
        // All clients share one certificate. With a PKI realm it can be a login, which no grant covers.
        boolean isGuest = !user.clusterNamespace().equals(user.getMetadata().getNamespace());
        boolean withholds = isGuest && target.clientCertificate().isPresent() && PkiRealm.isIn(cluster);
        Optional<ResourceFinding> obstacle = address.problem()
                .map(problem -> ResourceFinding.stalled(UserReason.AddressUnusable, problem))
                .or(() -> authorities.flatMap(trusted -> whyNotVerified(cluster, realm, trusted, now)))
                .or(() -> withholds ? whyCertificateIsNeeded(cluster) : Optional.empty())
                .or(() -> whyBlocked(user, cluster, realm, now));
        return new Connection(
                address.url(), authorities, withholds ? Optional.empty() : target.clientCertificate(), obstacle);
    }

    /**
     * A connection is made for the stored certificate, which nodes load up to two minutes later. Until then, it works
     * only if it also fits the earlier one, as after a renewal.
     */
    Optional<ResourceFinding> whyNotLoaded(
            ElasticUser user, Connection connection, UserSecretUpdater.Context means, Instant now) {
        Optional<String> stored = presented(means.realm());
        if (stored.isEmpty() || stored.equals(loaded)) {
            return Optional.empty();
        }
        String serial = checks.info(stored.get()).orElseThrow().serial();
        if (means.nodes().haveCertificate(means.api(), serial)) {
            loaded = stored;
            return Optional.empty();
        }
        boolean hasUsualNames = user.getSpec().url() == null
                && means.cluster().getSpec().http().tls().secretName() == null;
        boolean works =
                loaded.isPresent() ? fits(connection, loaded.get(), now) : hasUsualNames || UserState.wasReady(user);
        return works
                ? Optional.empty()
                : Optional.of(ResourceFinding.waiting(
                        UserReason.WaitingForNodes,
                        "Not every node has loaded the current certificate yet. This takes up to two minutes"));
    }

    private boolean fits(Connection connection, String chain, Instant now) {
        return checks.info(chain)
                        .orElseThrow()
                        .covers(BaseUrl.of(connection.url()).host())
                && checks.server(chain, connection.authorities().orElseThrow())
                        .flaw(now)
                        .isEmpty();
    }

    /** The certificate that the nodes have, or will have when they have loaded it; empty without TLS. */
    private Optional<String> presented(Realm realm) {
        return realm.certificate()
                .filter(pem -> realm.target().tls() && checks.info(pem).isPresent());
    }

    private Optional<ResourceFinding> whyNotVerified(ElasticCluster cluster, Realm realm, String trusted, Instant now) {
        HttpTls tls = cluster.getSpec().http().tls();
        String secret = tls.secretName() != null
                ? tls.secretName()
                : cluster.getSpec().certificates().authoritySecretName();
        if (secret == null) {
            return Optional.empty();
        }
        return presented(realm)
                .flatMap(chain -> checks.server(chain, trusted).flaw(now))
                .map(flaw -> ResourceFinding.stalled(
                        UserReason.CertificateNotVerifiable,
                        "Secret " + secret + " of the ElasticCluster: " + flaw.message()));
    }

    private static Optional<ResourceFinding> whyCertificateIsNeeded(ElasticCluster cluster) {
        if (cluster.getSpec().http().tls().clientAuthentication() != ClientAuthentication.Required) {
            return Optional.empty();
        }
        return Optional.of(ResourceFinding.stalled(
                UserReason.ClientCertificateMissing,
                "The cluster requires a client certificate, and the Secret has none: with the PKI realm of the cluster,"
                        + " it could be a login. The application needs one from an authority in"
                        + " spec.http.tls.clientCAs of the ElasticCluster. For the Secret to be enough, set"
                        + " clientAuthentication to Optional there, or remove the realm"));
    }

    /** If the operator's own policy admits all clients, no other can block them. With spec.url, they can come through a proxy. */
    private Optional<ResourceFinding> whyBlocked(ElasticUser user, ElasticCluster cluster, Realm realm, Instant now) {
        NetworkPolicySpec policy = cluster.getSpec().networkPolicy();
        if ((!policy.disabled() && !realm.limitsClients()) || user.getSpec().url() != null) {
            return Optional.empty();
        }
        String namespace = user.getMetadata().getNamespace();
        List<NetworkPolicy> all = policies.get(now);
        boolean isForCopy = user.getMetadata().getOwnerReferences().stream()
                .anyMatch(owner -> Ownership.isKind(owner, Names.GROUP, "Migration"));
        Set<String> blocking =
                new NetworkRule(user.clusterNamespace(), namespace, isForCopy).blocking(all, realm.podLabels());
        if (blocking.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(ResourceFinding.stalled(
                UserReason.BlockedByNetworkPolicy,
                "NetworkPolicy " + ShortList.of(blocking) + " in the namespace " + user.clusterNamespace()
                        + " admits no pod of the namespace " + namespace + " to port " + Names.HTTP_PORT
                        + " of the cluster. Allow it "
                        + (policy.disabled() ? "there" : "in spec.networkPolicy.httpFrom of the cluster")
                        + ", or set spec.url to an address that the application can reach"));
    }
}
