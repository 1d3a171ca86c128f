package dev.shardwright.kibana;

import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.api.kibana.KibanaReason;
import dev.shardwright.api.kibana.KibanaSpec;
import dev.shardwright.cluster.KibanaTrust;
import dev.shardwright.connection.ClusterResolver;
import dev.shardwright.connection.ClusterResolver.Lookup;
import dev.shardwright.elasticsearch.target.Authentication;
import dev.shardwright.elasticsearch.target.Target;
import dev.shardwright.elasticsearch.target.Trust;
import dev.shardwright.kibana.plan.Finding;
import dev.shardwright.kibana.plan.Login;
import dev.shardwright.kibana.resources.Connection;
import dev.shardwright.kubernetes.Names;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.Map;
import java.util.Optional;

/**
 * The cluster of a Kibana.
 *
 * @param lookup where requests of the operator go
 * @param login the user of Kibana in an external cluster; empty for an ElasticCluster, where the operator creates it
 * @param problem why Kibana cannot use the cluster
 */
record KibanaCluster(Lookup lookup, Optional<Login> login, Optional<Finding> problem) {
    private static final String CREDENTIALS = "spec.external.credentialsSecretName: ";

    /** @param secrets the Secrets in the spec */
    static KibanaCluster of(Kibana kibana, ClusterResolver clusters, Map<String, Optional<Secret>> secrets) {
        KibanaSpec spec = kibana.getSpec();
        if (spec.clusterRef() != null) {
            Lookup lookup = clusters.find(kibana.getMetadata().getNamespace(), spec.clusterRef());
            return new KibanaCluster(
                    lookup,
                    Optional.empty(),
                    lookup instanceof Lookup.Missing missing
                            ? Optional.of(new Finding(KibanaReason.WaitingForCluster, missing.message()))
                            : Optional.empty());
        }
        Lookup lookup = ClusterResolver.find(spec.external(), secrets);
        return switch (lookup) {
            case Lookup.Found(var endpoint) ->
                external(lookup, endpoint.target().authentication());
            case Lookup.Missing missing ->
                refused(
                        lookup,
                        missing.isInvalidSpec() ? KibanaReason.InvalidSpec : KibanaReason.SecretMissing,
                        missing.message());
        };
    }

    private static KibanaCluster external(Lookup lookup, Authentication authentication) {
        if (!(authentication instanceof Authentication.Basic(String user, String password))) {
            return refused(
                    lookup,
                    KibanaReason.SecretMissing,
                    CREDENTIALS + "Kibana needs a Secret with username and password");
        }
        return user.equals("elastic")
                ? refused(
                        lookup,
                        KibanaReason.InvalidSpec,
                        CREDENTIALS
                                + "Kibana does not start with the user elastic: use a user with the role kibana_system")
                : new KibanaCluster(lookup, Optional.of(new Login(user, password)), Optional.empty());
    }

    private static KibanaCluster refused(Lookup lookup, KibanaReason reason, String message) {
        return new KibanaCluster(lookup, Optional.empty(), Optional.of(new Finding(reason, message)));
    }

    /** Where the operator sends its requests; empty if there is a problem. */
    Optional<Target> target() {
        return problem.isEmpty() ? lookup.asOptional().map(endpoint -> endpoint.target()) : Optional.empty();
    }

    /** The user that the pods are to have; empty if none is stored. */
    Optional<Login> login(KibanaView view) {
        return view.spec().clusterRef() != null ? KibanaUser.stored(view) : login;
    }

    /** Whether the pods have another user than the stored one, which each node must accept first. */
    boolean hasNewLogin(KibanaView view) {
        return view.spec().clusterRef() != null && !login(view).equals(view.deployedLogin());
    }

    static Connection connection(Kibana kibana, Target target) {
        KibanaSpec spec = kibana.getSpec();
        boolean isPinned = target.trust() instanceof Trust.Given given
                && given.pinnedLeafPem().isPresent();
        String url = spec.external() != null
                ? spec.external().url()
                : (target.tls() ? "https://" : "http://")
                        + Names.httpService(spec.clusterRef().name()) + "."
                        + kibana.getMetadata().getNamespace() + ".svc:" + Names.HTTP_PORT;
        return new Connection(url, KibanaTrust.authorities(target), !isPinned, target.clientCertificate());
    }
}
