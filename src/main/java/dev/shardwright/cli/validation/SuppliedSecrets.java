package dev.shardwright.cli.validation;

import dev.shardwright.api.Auth;
import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.SecretRef;
import dev.shardwright.base.certificates.CertificateChecks;
import dev.shardwright.base.certificates.LeafRequest;
import dev.shardwright.base.kubernetes.ClusterDomain;
import dev.shardwright.cluster.plan.problems.Problem;
import dev.shardwright.cluster.plan.spec.ClusterSpecRule;
import dev.shardwright.cluster.security.keystore.AzureKeys;
import dev.shardwright.cluster.security.keystore.RepositoryKeys.RepositoryNeeds;
import dev.shardwright.cluster.security.keystore.SecureSettings;
import dev.shardwright.cluster.security.realm.ElasticPassword;
import dev.shardwright.cluster.security.realm.InvalidCredentialsException;
import dev.shardwright.cluster.security.realm.SpecUsers;
import dev.shardwright.cluster.security.tls.CertificateNames;
import dev.shardwright.cluster.security.tls.HttpCertificateCopy;
import dev.shardwright.cluster.security.tls.StoredCertificate;
import dev.shardwright.cluster.security.tls.TransportCertificate;
import dev.shardwright.cluster.security.tls.UserAuthority;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Applies the rules for the Secrets in the spec of a cluster, and creates no key and no password.
 *
 * @param secrets by name; empty for a Secret that is not known, which is then not checked
 */
public record SuppliedSecrets(ElasticCluster cluster, Function<String, Optional<Secret>> secrets, Instant now) {

    /** @param secret the Secret that nodes mount; empty if there never were secure settings */
    public record Keystore(Optional<Secret> secret, OptionalInt generation, List<Problem> problems) {}

    /** The keystore that follows a stored one. All Secrets of spec.secureSettings must be known. */
    public Keystore keystore(Optional<Secret> stored, RepositoryNeeds repositories, Set<String> running) {
        SecureSettings merged = SecureSettings.merge(cluster, stored, secrets, repositories, running, false, now);
        return new Keystore(
                merged.secret(),
                merged.generation(),
                Stream.concat(merged.problems().stream(), merged.warnings().stream())
                        .toList());
    }

    /** Whether a problem is about an entry that the settings need, and that any Secret can supply. */
    public boolean isOfMissingEntry(Problem problem) {
        return AzureKeys.missingAccounts(cluster, Set.of()).contains(problem);
    }

    /** The problems for which the operator does not apply a spec. */
    public List<Problem> problems() {
        List<Problem> problems = new ArrayList<>();
        new CertificateNames(cluster, ClusterDomain.current())
                .invalid()
                .forEach(name -> problems.add(new Problem(ConditionReason.InvalidSpec, LeafRequest.notAName(name))));
        Auth auth = cluster.getSpec().auth();
        problems.addAll(ClusterSpecRule.ofSecrets(known(auth.users()), known(auth.roles()), secrets));
        boolean known = Stream.of(auth.users(), auth.roles(), auth.userFiles())
                .flatMap(List::stream)
                .allMatch(ref -> isKnown(ref.secretName()));
        try {
            if (known) {
                SpecUsers.of(auth, secrets);
            }
        } catch (InvalidCredentialsException e) {
            problems.add(e.problem());
        }
        return problems;
    }

    /** The problems that only stop a new cluster. One that runs keeps its certificates and its password. */
    public List<Problem> problemsOfNewCluster() {
        ElasticClusterSpec spec = cluster.getSpec();
        CertificateChecks checks = new CertificateChecks();
        List<Problem> problems = new ArrayList<>();
        String http = spec.http().tls().secretName();
        if (isKnown(http)) {
            HttpCertificateCopy.of(http, secrets.apply(http), StoredCertificate.of(http, Optional.empty()), checks, now)
                    .problem()
                    .ifPresent(problems::add);
        }
        String transport = spec.transport().tls().secretName();
        if (isKnown(transport)) {
            TransportCertificate.of(transport, secrets.apply(transport), true, checks, now)
                    .problem()
                    .ifPresent(problems::add);
        }
        String authority = spec.certificates().authoritySecretName();
        if (isKnown(authority)
                && UserAuthority.of(authority, secrets.apply(authority), List.of(), checks, now)
                        instanceof UserAuthority.Invalid invalid) {
            problems.add(invalid.problem());
        }
        SecretRef elastic = spec.auth().elasticUser();
        try {
            if (elastic != null && isKnown(elastic.secretName())) {
                ElasticPassword.in(cluster, secrets.apply(elastic.secretName()));
            }
        } catch (InvalidCredentialsException e) {
            problems.add(e.problem());
        }
        return problems;
    }

    private List<SecretRef> known(List<SecretRef> refs) {
        return refs.stream().filter(ref -> isKnown(ref.secretName())).toList();
    }

    private boolean isKnown(String name) {
        return name != null && secrets.apply(name).isPresent();
    }
}
