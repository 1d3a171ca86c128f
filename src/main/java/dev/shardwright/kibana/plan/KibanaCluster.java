package dev.shardwright.kibana.plan;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.ExplainedReason;
import dev.shardwright.api.Reason;
import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.api.kibana.KibanaReason;
import dev.shardwright.api.kibana.KibanaSpec;
import dev.shardwright.base.certificates.CertificateInfo;
import dev.shardwright.base.connection.LinkState;
import dev.shardwright.base.elasticsearch.target.Authentication;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.base.elasticsearch.target.Trust;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.status.ResourceFinding;
import dev.shardwright.cluster.users.KibanaTrust;
import dev.shardwright.kibana.plan.rules.CertificateNameRule;
import dev.shardwright.kibana.plan.rules.KibanaLogin;
import dev.shardwright.kibana.resources.Connection;
import java.util.List;
import java.util.Optional;

/**
 * The cluster of a Kibana.
 *
 * @param link where requests of the operator go
 * @param login the user of Kibana in an external cluster; empty for an ElasticCluster, where the operator creates it
 * @param problem why Kibana cannot use the cluster
 */
public record KibanaCluster(LinkState link, Optional<KibanaLogin> login, Optional<ResourceFinding> problem) {
    private static final String CREDENTIALS = "spec.external.credentialsSecretName: ";

    public static KibanaCluster of(Kibana kibana, LinkState link) {
        boolean isExternal = kibana.getSpec().clusterRef() == null;
        if (link instanceof LinkState.Unusable(var reason, var message)) {
            return new KibanaCluster(
                    link, Optional.empty(), Optional.of(new ResourceFinding(reason(reason, isExternal), message)));
        }
        if (isExternal && link instanceof LinkState.Usable(var endpoint)) {
            return external(link, endpoint.target().authentication());
        }
        return new KibanaCluster(link, Optional.empty(), Optional.empty());
    }

    private static ExplainedReason reason(Reason ofLink, boolean isExternal) {
        if (isExternal) {
            return ofLink == ConnectionReason.InvalidSpec ? KibanaReason.InvalidSpec : KibanaReason.SecretMissing;
        }
        return ofLink == ConnectionReason.ClusterHibernated || ConnectionReason.isOfRecovery(ofLink)
                ? (ConnectionReason) ofLink
                : KibanaReason.WaitingForCluster;
    }

    private static KibanaCluster external(LinkState link, Authentication authentication) {
        if (!(authentication instanceof Authentication.Basic(String user, String password))) {
            return refused(
                    link, KibanaReason.SecretMissing, CREDENTIALS + "Kibana needs a Secret with username and password");
        }
        return user.equals("elastic")
                ? refused(
                        link,
                        KibanaReason.InvalidSpec,
                        CREDENTIALS
                                + "Kibana does not start with the user elastic: use a user with the role kibana_system")
                : new KibanaCluster(link, Optional.of(new KibanaLogin(user, password)), Optional.empty());
    }

    private static KibanaCluster refused(LinkState link, ExplainedReason reason, String message) {
        return new KibanaCluster(link, Optional.empty(), Optional.of(new ResourceFinding(reason, message)));
    }

    /** Where the operator sends its requests; empty if there is a problem. */
    public Optional<Target> target() {
        return problem.isEmpty() ? link.asOptional().map(endpoint -> endpoint.target()) : Optional.empty();
    }

    /** The user that the pods are to have; empty if none is stored. */
    public Optional<KibanaLogin> login(KibanaView view) {
        return view.spec().clusterRef() != null ? KibanaUser.stored(view) : login;
    }

    /** Whether the pods have another user than the stored one, which each node must accept first. */
    public boolean hasNewLogin(KibanaView view) {
        return view.spec().clusterRef() != null && !login(view).equals(view.deployedLogin());
    }

    /**
     * Returns how Kibana connects to the cluster: the address, the authorities, and the name that the certificate must
     * have.
     *
     * @param keepsOwnCertificate false while the nodes change from a user's certificate to the operator's, which has
     *     other names
     */
    static Connection connection(Kibana kibana, Target target, boolean keepsOwnCertificate) {
        KibanaSpec spec = kibana.getSpec();
        List<String> authorities = KibanaTrust.authorities(target);
        if (spec.external() != null) {
            return new Connection(spec.external().url(), authorities, true, target.clientCertificate());
        }
        String service = Names.httpService(spec.clusterRef().name()) + "."
                + kibana.getMetadata().getNamespace() + ".svc";
        Optional<String> own = target.trust() instanceof Trust.Given given ? given.pinnedLeafPem() : Optional.empty();
        Optional<String> name = target.tls()
                ? own.flatMap(CertificateInfo::parse).flatMap(info -> CertificateNameRule.choose(info, service))
                : Optional.empty();
        return new Connection(
                (target.tls() ? "https://" : "http://") + service + ":" + Names.HTTP_PORT,
                authorities,
                own.isEmpty(),
                name.filter(chosen -> keepsOwnCertificate || chosen.equals(service)),
                target.clientCertificate());
    }
}
