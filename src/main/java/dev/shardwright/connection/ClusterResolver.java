package dev.shardwright.connection;

import dev.shardwright.api.ClusterRef;
import dev.shardwright.api.External;
import dev.shardwright.api.HasCluster;
import dev.shardwright.api.snapshot.SnapshotReason;
import dev.shardwright.cluster.ClusterDirectory;
import dev.shardwright.elasticsearch.target.Authentication;
import dev.shardwright.elasticsearch.target.AwsAuthentication;
import dev.shardwright.elasticsearch.target.BaseUrl;
import dev.shardwright.elasticsearch.target.Target;
import dev.shardwright.elasticsearch.target.Trust;
import dev.shardwright.kubernetes.secrets.NamedSecrets;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the cluster of a resource: an ElasticCluster, or an external cluster. */
public final class ClusterResolver {
    private static final String CREDENTIALS = "external.credentialsSecretName";
    private static final String AUTHORITY = "external.caSecretName";

    private final ClusterDirectory clusters;

    /** @param clusters the ElasticClusters that this operator manages */
    public ClusterResolver(ClusterDirectory clusters) {
        this.clusters = clusters;
    }

    /** The result of the search for a cluster. */
    public sealed interface Lookup {
        /** The cluster, if requests can be sent to it. */
        default Optional<ClusterEndpoint> asOptional() {
            return this instanceof Found(var found) ? Optional.of(found) : Optional.empty();
        }

        /** Requests can be sent to the cluster. */
        record Found(ClusterEndpoint endpoint) implements Lookup {}

        /**
         * No requests can be sent to the cluster now.
         *
         * @param reason the reason of the condition
         * @param message what is missing, and what to do
         */
        record Missing(SnapshotReason reason, String message) implements Lookup {
            /** Whether the spec must be corrected, and not an object that it names. */
            public boolean isInvalidSpec() {
                return reason == SnapshotReason.InvalidSpec;
            }
        }
    }

    /** The names of the Secrets that are needed for a cluster: none for an ElasticCluster. */
    public static Set<String> secrets(HasCluster resource) {
        return Stream.ofNullable(resource.external())
                .flatMap(external -> Stream.of(external.credentialsSecretName(), external.caSecretName()))
                .filter(Objects::nonNull)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Finds the cluster of a resource.
     *
     * @param secrets the Secrets that {@link #secrets} names, if they exist
     */
    public Lookup find(String namespace, HasCluster resource, Map<String, Optional<Secret>> secrets) {
        return resource.clusterRef() != null
                ? find(namespace, resource.clusterRef())
                : find(resource.external(), secrets);
    }

    public Lookup find(String namespace, ClusterRef ref) {
        Optional<ClusterDirectory.Entry> entry = clusters.find(namespace, ref.name());
        if (entry.isEmpty()) {
            return new Lookup.Missing(
                    SnapshotReason.ClusterMissing,
                    "ElasticCluster " + ref.name()
                            + " does not exist in this namespace, or the operator has not processed it yet: create"
                            + " it, or correct clusterRef.name");
        }
        if (entry.get().clusterUuid().isEmpty()) {
            return new Lookup.Missing(
                    SnapshotReason.ClusterNotFormed, "ElasticCluster " + ref.name() + " has not formed yet");
        }
        return new Lookup.Found(
                new ClusterEndpoint(namespace + "/" + ref.name(), entry.get().target()));
    }

    /**
     * Finds an external cluster. The result contains its credentials only if {@link CredentialsRule} allows them for
     * this address. Connections get credentials only from this result.
     *
     * @param secrets the Secrets that {@link #secrets} names, if they exist
     */
    public static Lookup find(External external, Map<String, Optional<Secret>> secrets) {
        return find(external, secrets, OperatorIdentityRule.CONFIGURED);
    }

    static Lookup find(External external, Map<String, Optional<Secret>> secrets, OperatorIdentityRule identity) {
        try {
            BaseUrl url = BaseUrl.of(external.url());
            return new Lookup.Found(new ClusterEndpoint(
                    external.url(),
                    Target.outside(url, authentication(external, url, secrets, identity), trust(external, secrets))));
        } catch (MissingException e) {
            return new Lookup.Missing(e.reason, e.getMessage());
        } catch (IllegalArgumentException e) {
            return new Lookup.Missing(SnapshotReason.InvalidSpec, "external: " + e.getMessage());
        }
    }

    private static Authentication authentication(
            External external, BaseUrl url, Map<String, Optional<Secret>> secrets, OperatorIdentityRule identity)
            throws MissingException {
        String name = external.credentialsSecretName();
        if (name == null) {
            return new Authentication.None();
        }
        Secret secret = secret(CREDENTIALS, name, secrets);
        Optional<String> refusal = CredentialsRule.refusal(secret, url);
        if (refusal.isPresent()) {
            throw new MissingException(SnapshotReason.CredentialsRefused, CREDENTIALS + ": " + refusal.get());
        }
        Authentication authentication = read(name, NamedSecrets.text(secret));
        Optional<String> notAllowed =
                authentication instanceof AwsAuthentication aws && aws.keys().isEmpty()
                        ? identity.refusal(secret.getMetadata().getNamespace(), url, aws.role())
                        : Optional.empty();
        if (notAllowed.isPresent()) {
            throw new MissingException(
                    SnapshotReason.CredentialsRefused, CREDENTIALS + ": Secret " + name + ": " + notAllowed.get());
        }
        return authentication;
    }

    private static Authentication read(String secret, Map<String, String> data) throws MissingException {
        try {
            return new SecretCredentials(data).read();
        } catch (IllegalArgumentException e) {
            throw new MissingException(
                    SnapshotReason.SecretMissing, CREDENTIALS + ": Secret " + secret + ": " + e.getMessage());
        }
    }

    /**
     * The certificate authority decides which server gets the credentials. So it must be in the Secret of the
     * credentials.
     */
    private static Trust trust(External external, Map<String, Optional<Secret>> secrets) throws MissingException {
        String credentials = external.credentialsSecretName();
        String authority = external.caSecretName();
        if (credentials != null && authority != null && !authority.equals(credentials)) {
            throw new MissingException(
                    SnapshotReason.InvalidSpec,
                    AUTHORITY
                            + ": cannot be used together with credentialsSecretName. Add the certificate to Secret "
                            + credentials + " as ca.crt, and remove caSecretName");
        }
        String name = authority == null ? credentials : authority;
        if (name == null) {
            return new Trust.Public();
        }
        String pem = NamedSecrets.text(secret(AUTHORITY, name, secrets)).get("ca.crt");
        if (pem == null && authority != null) {
            throw new MissingException(
                    SnapshotReason.SecretMissing, AUTHORITY + ": Secret " + name + " lacks the key ca.crt");
        }
        return pem == null ? new Trust.Public() : new Trust.Given(List.of(pem), Optional.empty());
    }

    private static Secret secret(String field, String name, Map<String, Optional<Secret>> secrets)
            throws MissingException {
        return secrets.getOrDefault(name, Optional.empty())
                .orElseThrow(() -> new MissingException(
                        SnapshotReason.SecretMissing,
                        field + ": there is no Secret " + name + " in this namespace: create it"));
    }

    /** A user must create or correct something. */
    private static final class MissingException extends Exception {
        private static final long serialVersionUID = 1L;

        private final transient SnapshotReason reason;

        MissingException(SnapshotReason reason, String message) {
            super(message);
            this.reason = reason;
        }
    }
}
