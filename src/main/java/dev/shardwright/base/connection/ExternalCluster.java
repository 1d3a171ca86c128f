package dev.shardwright.base.connection;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.External;
import dev.shardwright.api.HasCluster;
import dev.shardwright.base.elasticsearch.target.Authentication;
import dev.shardwright.base.elasticsearch.target.AwsAuthentication;
import dev.shardwright.base.elasticsearch.target.BaseUrl;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.base.elasticsearch.target.Trust;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.secrets.NamedSecrets;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the address and the credentials of an external cluster. */
public final class ExternalCluster {
    private static final String CREDENTIALS = "external.credentialsSecretName";
    private static final String AUTHORITY = "external.caSecretName";

    private ExternalCluster() {}

    /** The names of the Secrets that are needed for a cluster: none for an ElasticCluster. */
    public static Set<String> secrets(HasCluster resource) {
        return Stream.ofNullable(resource.external())
                .flatMap(external -> Stream.of(external.credentialsSecretName(), external.caSecretName()))
                .filter(Objects::nonNull)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Finds an external cluster. The result contains its credentials only if {@link CredentialsRule} allows them for
     * this address. Connections get credentials only from this result.
     *
     * @param secrets the Secrets that {@link #secrets} names, if they exist
     */
    public static LinkState find(External external, Map<String, Optional<Secret>> secrets) {
        return find(external, secrets, OperatorIdentityRule.CONFIGURED);
    }

    static LinkState find(External external, Map<String, Optional<Secret>> secrets, OperatorIdentityRule identity) {
        Optional<String> problem = problem(external);
        if (problem.isPresent()) {
            return new LinkState.Unusable(ConnectionReason.InvalidSpec, problem.get());
        }
        try {
            BaseUrl url = BaseUrl.of(external.url());
            return new LinkState.Usable(new ClusterEndpoint(
                    external.url(),
                    Target.outside(url, authentication(external, url, secrets, identity), trust(external, secrets))));
        } catch (MissingException e) {
            return new LinkState.Unusable(e.reason, e.explanation);
        } catch (IllegalArgumentException e) {
            return new LinkState.Unusable(ConnectionReason.InvalidSpec, "external: " + e.getMessage());
        }
    }

    /** Why these fields cannot be used, whatever their Secrets contain. */
    public static Optional<String> problem(External external) {
        try {
            BaseUrl.of(external.url());
        } catch (IllegalArgumentException e) {
            return Optional.of("external: " + e.getMessage());
        }
        // The certificate authority decides which server gets the credentials. So it must be in their Secret.
        String credentials = external.credentialsSecretName();
        String authority = external.caSecretName();
        if (credentials == null || authority == null || authority.equals(credentials)) {
            return Optional.empty();
        }
        return Optional.of(AUTHORITY + ": cannot be used together with credentialsSecretName. Add the certificate to"
                + " Secret " + credentials + " as ca.crt, and remove caSecretName");
    }

    private static Authentication authentication(
            External external, BaseUrl url, Map<String, Optional<Secret>> secrets, OperatorIdentityRule identity)
            throws MissingException {
        String name = external.credentialsSecretName();
        if (name == null) {
            return new Authentication.None();
        }
        Secret secret = secret(CREDENTIALS, name, secrets);
        Optional<Message> refusal = CredentialsRule.refusal(secret, url);
        if (refusal.isPresent()) {
            throw new MissingException(
                    ConnectionReason.CredentialsRefused, refusal.get().withCause(cause -> CREDENTIALS + ": " + cause));
        }
        Authentication authentication = read(name, NamedSecrets.text(secret));
        Optional<String> notAllowed =
                authentication instanceof AwsAuthentication aws && aws.keys().isEmpty()
                        ? identity.refusal(secret.getMetadata().getNamespace(), url, aws.role())
                        : Optional.empty();
        if (notAllowed.isPresent()) {
            throw new MissingException(
                    ConnectionReason.CredentialsRefused, CREDENTIALS + ": Secret " + name + ": " + notAllowed.get());
        }
        return authentication;
    }

    private static Authentication read(String secret, Map<String, String> data) throws MissingException {
        try {
            return new SecretCredentials(data).read();
        } catch (IllegalArgumentException e) {
            throw new MissingException(
                    ConnectionReason.SecretMissing, CREDENTIALS + ": Secret " + secret + ": " + e.getMessage());
        }
    }

    private static Trust trust(External external, Map<String, Optional<Secret>> secrets) throws MissingException {
        String credentials = external.credentialsSecretName();
        String authority = external.caSecretName();
        String name = authority == null ? credentials : authority;
        if (name == null) {
            return new Trust.Public();
        }
        String pem = NamedSecrets.text(secret(AUTHORITY, name, secrets)).get("ca.crt");
        if (pem == null && authority != null) {
            throw new MissingException(
                    ConnectionReason.SecretMissing, AUTHORITY + ": Secret " + name + " lacks the key ca.crt");
        }
        return pem == null ? new Trust.Public() : new Trust.Given(List.of(pem), Optional.empty());
    }

    private static Secret secret(String field, String name, Map<String, Optional<Secret>> secrets)
            throws MissingException {
        return secrets.getOrDefault(name, Optional.empty())
                .orElseThrow(() -> new MissingException(
                        ConnectionReason.SecretMissing,
                        field + ": there is no Secret " + name + " in this namespace: create it"));
    }

    /** A user must create or correct something. */
    private static final class MissingException extends Exception {
        private static final long serialVersionUID = 1L;

        private final transient ConnectionReason reason;
        private final transient Message explanation;

        MissingException(ConnectionReason reason, String message) {
            this(reason, Message.of(message));
        }

        MissingException(ConnectionReason reason, Message message) {
            super(message.text());
            this.reason = reason;
            this.explanation = message;
        }
    }
}
