package dev.shardwright.cluster.security;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.base.certificates.CertificateChecks;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.Ownership;
import dev.shardwright.base.kubernetes.pods.TlsPolicy;
import dev.shardwright.base.kubernetes.pods.TlsSpecCheck;
import dev.shardwright.cluster.plan.problems.Problem;
import dev.shardwright.cluster.plan.spec.TlsPolicyRule;
import dev.shardwright.cluster.security.keystore.RepositoryKeys.RepositoryNeeds;
import dev.shardwright.cluster.security.keystore.RunningKeystore;
import dev.shardwright.cluster.security.keystore.SecureSettings;
import dev.shardwright.cluster.security.realm.RealmAdditions;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps existing credentials and creates missing ones. Only this class creates random values. There is one instance for
 * each cluster, which stores the results of certificate checks.
 */
public final class CredentialsManager {
    private final CertificateChecks checks = new CertificateChecks();
    private final RunningKeystore keystore = new RunningKeystore();
    private List<TlsPolicy> policies = List.of();

    /** Takes the pods of the nodes for the next {@link #reconcile}. */
    public void follow(List<Pod> pods) {
        keystore.follow(pods);
        policies = TlsPolicyRule.ofTransport(pods);
    }

    /**
     * The credentials of a cluster.
     *
     * @param cached the stored Secrets, by name. Those that do not belong to the cluster are neither used nor replaced
     * @param userSecrets the Secrets in the spec
     * @param userConfigMaps the ConfigMaps in the spec
     * @param repositories what the repositories of the cluster need
     * @param additions what resources of other kinds add to the file realm
     * @param running the versions with which nodes run or will be started, in addition to that in the spec
     * @param loaded the serial numbers (lower-case hexadecimal) of the certificates that each running node has loaded,
     *     none for a node that did not report them; empty if nothing is known. Used only while certificate authorities
     *     are being replaced
     * @param reload whether the operator may let running nodes reload changed secure settings
     */
    public Credentials reconcile(
            ElasticCluster cluster,
            Function<String, Optional<Secret>> cached,
            Function<String, Optional<Secret>> userSecrets,
            Function<String, Optional<ConfigMap>> userConfigMaps,
            RepositoryNeeds repositories,
            RealmAdditions additions,
            Set<String> running,
            Optional<Map<String, Set<String>>> loaded,
            boolean reload,
            Instant now) {
        String name = cluster.getMetadata().getName();
        // Each Secret is read once. One that appears in the cache later must not be replaced by new keys.
        Map<String, Optional<Secret>> read = new HashMap<>();
        Function<String, Optional<Secret>> stored = secret -> read.computeIfAbsent(secret, cached);
        Function<String, Optional<Secret>> existing =
                secret -> stored.apply(secret).filter(s -> Ownership.isOurs(cluster, s));
        boolean allowsRsa = TlsSpecCheck.allowsRsa(cluster.getSpec(), policies);
        CertificateManager.Result certificates = new CertificateManager(
                        cluster, existing, userSecrets, userConfigMaps, allowsRsa, checks, now)
                .reconcile(loaded);
        Optional<Secret> ofNodes = existing.apply(Names.secureSettings(name));
        SecureSettings mounted = SecureSettings.of(cluster, ofNodes);
        Optional<Secret> onTrial = existing.apply(Names.nextSecureSettings(name))
                .filter(next -> SecureSettings.of(cluster, Optional.of(next)).changes() > mounted.changes());
        Optional<Secret> entries = onTrial.or(() -> ofNodes);
        SecureSettings secure = keystore.next(
                SecureSettings.of(cluster, entries),
                SecureSettings.merge(cluster, entries, userSecrets, repositories, running, reload, now));
        if (onTrial.isPresent()
                && mounted.secret().isPresent()
                && secure.entries().equals(mounted.entries())) {
            secure = secure.backTo(mounted);
        }
        List<Problem> problems = new ArrayList<>(certificates.problems());
        problems.addAll(secure.problems());
        List<Problem> warnings = new ArrayList<>(certificates.warnings());
        warnings.addAll(secure.warnings());

        List<Secret> secrets = new ArrayList<>(certificates.secrets());
        secure.secret().ifPresent(secrets::add);
        UserManager.Result users = new UserManager(cluster, existing, userSecrets, additions).reconcile(running);
        secrets.addAll(users.secrets());
        problems.addAll(users.problems());
        warnings.addAll(users.warnings());
        problems.addAll(taken(cluster, stored, secrets));
        return new Credentials(
                List.copyOf(secrets),
                stored,
                users.operatorPassword(),
                certificates.trusted(),
                certificates.pinned(),
                secure.generation(),
                secure.change(),
                certificates.statuses(),
                certificates.rotating(),
                List.copyOf(problems),
                List.copyOf(warnings));
    }

    /**
     * Existing Secrets that have the operator's names but do not belong to the cluster: one problem for those that an
     * earlier resource may have created, and one for the others.
     */
    private static List<Problem> taken(
            ElasticCluster cluster, Function<String, Optional<Secret>> stored, List<Secret> wanted) {
        String name = cluster.getMetadata().getName();
        Map<Boolean, String> names = Stream.concat(
                        Stream.of(Names.authorities(name)),
                        wanted.stream().map(s -> s.getMetadata().getName()))
                .distinct()
                .flatMap(secret -> stored.apply(secret).stream())
                .filter(s -> !Ownership.isOurs(cluster, s) && !Ownership.byEarlier(cluster, s))
                .collect(Collectors.groupingBy(
                        s -> Ownership.orphaned(cluster, s),
                        Collectors.mapping(s -> s.getMetadata().getName(), Collectors.joining(", "))));
        return names.entrySet().stream()
                .map(e -> new Problem(
                        ConditionReason.NameTaken, Ownership.whyTaken(cluster, "Secret " + e.getValue(), e.getKey())))
                .toList();
    }
}
