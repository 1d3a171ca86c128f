package dev.shardwright.cluster;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.base.connection.directory.ClusterDirectory;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.UserNames;
import dev.shardwright.cluster.identity.NodeIdentities;
import dev.shardwright.cluster.license.ClusterLicense;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.observation.RunningNode;
import dev.shardwright.cluster.observation.polls.CertificateWatch;
import dev.shardwright.cluster.observation.watches.ChildCaches;
import dev.shardwright.cluster.observation.watches.UserSecrets;
import dev.shardwright.cluster.plan.bootstrap.AwaitedData;
import dev.shardwright.cluster.security.Credentials;
import dev.shardwright.cluster.security.CredentialsManager;
import dev.shardwright.cluster.security.keystore.RepositoryKeys.RepositoryNeeds;
import dev.shardwright.cluster.security.realm.KibanaLogins;
import dev.shardwright.cluster.security.realm.OperatorRole;
import dev.shardwright.cluster.security.realm.RealmAdditions;
import dev.shardwright.cluster.security.realm.RealmLogin;
import dev.shardwright.cluster.security.realm.RoleChecks;
import dev.shardwright.cluster.users.ApplicationLogins;
import dev.shardwright.cluster.users.ApplicationTrust;
import dev.shardwright.cluster.users.KibanaTrust;
import dev.shardwright.cluster.users.RealmRoles;
import dev.shardwright.cluster.users.RoleWatch;
import dev.shardwright.cluster.users.plan.Accounts;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Collects all that the credentials of a cluster depend on.
 *
 * @param reload whether the operator may let running nodes reload changed secure settings
 */
record ClusterCredentials(
        ChildCaches caches,
        UserSecrets userObjects,
        ClusterReferences references,
        CertificateWatch certificates,
        RoleWatch roleWatch,
        ClusterLicense license,
        ClusterDirectory directory,
        boolean reload)
        implements ReconcileSteps.CredentialsSource {

    @Override
    public Credentials reconcile(EffectiveSpec.Draft spec, CredentialsManager manager, Observation seen, Instant now) {
        ElasticCluster cluster = spec.cluster();
        String namespace = cluster.getMetadata().getNamespace();
        String name = cluster.getMetadata().getName();
        Function<String, Optional<Secret>> named = secret -> seen.userSecrets().getOrDefault(secret, Optional.empty());
        Map<String, Optional<ConfigMap>> configMaps = userObjects.configMaps(cluster);
        RepositoryNeeds repositories = NodeIdentities.keystoreNeeds(
                cluster,
                seen,
                references.repositories(cluster),
                caches.own(Secret.class, cluster, Names.secureSettings(name)));
        Optional<Accounts> accounts =
                caches.own(Secret.class, cluster, UserNames.accounts(name)).flatMap(Accounts::in);
        Credentials credentials = manager.reconcile(
                spec.forCertificates(service -> caches.own(Service.class, cluster, service)),
                secret -> caches.get(Secret.class, namespace, secret),
                named,
                configMap -> configMaps.getOrDefault(configMap, Optional.empty()),
                repositories,
                ApplicationLogins.add(
                        new RealmAdditions(logins(cluster, named), operatorRoles(cluster, repositories)),
                        cluster,
                        accounts),
                seen.versions(),
                loadedCertificates(cluster, seen, accounts, now),
                reload,
                now);
        Credentials checked = KibanaTrust.beforeRequiringCertificates(
                        cluster,
                        seen.statefulSets(),
                        references.kibanas(cluster),
                        credentials.target(cluster, List.of()),
                        now)
                .map(credentials::withProblem)
                .orElse(credentials);
        Credentials licensed = license.addTo(checked, cluster, seen);
        return RoleChecks.of(cluster.getSpec().auth(), named)
                .map(checks -> checks.without(RealmRoles.unlicensed(cluster, checks, licensed)))
                .flatMap(checks -> roleWatch.warning(cluster, checks))
                .map(licensed::withWarning)
                .orElse(licensed);
    }

    /** The users that resources of other kinds have in the file realm. */
    private List<RealmLogin> logins(ElasticCluster cluster, Function<String, Optional<Secret>> secrets) {
        List<RealmLogin> logins = new ArrayList<>();
        references.kibanas(cluster).forEach(kibana -> logins.addAll(KibanaLogins.of(kibana, secrets)));
        return logins;
    }

    private Set<OperatorRole> operatorRoles(ElasticCluster cluster, RepositoryNeeds repositories) {
        Set<OperatorRole> roles = EnumSet.noneOf(OperatorRole.class);
        if (repositories.any()
                || references.hasLifecycles(cluster)
                || references.hasRunningRestores(cluster)
                || AwaitedData.isRecovering(cluster)) {
            roles.add(OperatorRole.SNAPSHOTS);
        }
        if (references.hasDocumentMigrations(cluster)) {
            roles.add(OperatorRole.SNAPSHOTS);
            roles.add(OperatorRole.MIGRATIONS);
        }
        if (references.hasContents(cluster)) {
            roles.add(OperatorRole.CONTENT);
            roles.add(OperatorRole.MIGRATIONS);
        }
        return roles;
    }

    /** What the nodes and the Kibanas have loaded; empty if nothing is known. */
    private Optional<Map<String, Set<String>>> loadedCertificates(
            ElasticCluster cluster, Observation seen, Optional<Accounts> accounts, Instant now) {
        String name = cluster.getMetadata().getName();
        return certificates
                .loaded(ResourceID.fromResource(cluster), RunningNode.of(name, seen.pods()))
                .flatMap(loaded -> directory
                        .find(cluster.getMetadata().getNamespace(), name)
                        .map(entry -> KibanaTrust.with(
                                references.kibanas(cluster),
                                entry.target(),
                                ApplicationTrust.with(accounts, entry.target(), loaded, now),
                                now)));
    }
}
