package dev.shardwright.cluster;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.cluster.observation.CertificateWatch;
import dev.shardwright.cluster.observation.ChildCaches;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.observation.RunningNode;
import dev.shardwright.cluster.observation.UserSecrets;
import dev.shardwright.cluster.resources.AzureClients;
import dev.shardwright.cluster.security.Credentials;
import dev.shardwright.cluster.security.CredentialsManager;
import dev.shardwright.cluster.security.RepositoryKeys;
import dev.shardwright.kubernetes.Names;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Instant;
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
        IdentitySupport support = IdentitySupport.of(cluster, seen);
        Credentials credentials = manager.reconcile(
                spec.forCertificates(caches.own(Service.class, cluster, Names.httpService(name))),
                secret -> caches.get(Secret.class, namespace, secret),
                named,
                configMap -> configMaps.getOrDefault(configMap, Optional.empty()),
                RepositoryKeys.of(
                                references.repositories(cluster),
                                repository -> support.allowsKeys(repository, seen.versions()),
                                named,
                                caches.own(Secret.class, cluster, Names.secureSettings(name)))
                        .keeping(AzureClients.in(seen.statefulSets()))
                        .orIndices(references.hasLifecycles(cluster)),
                references.kibanas(cluster),
                seen.versions(),
                loadedCertificates(cluster, seen, now),
                reload,
                now);
        return KibanaTrust.beforeRequiringCertificates(
                        cluster,
                        seen.statefulSets(),
                        references.kibanas(cluster),
                        credentials.target(cluster, List.of()),
                        now)
                .map(credentials::with)
                .orElse(credentials);
    }

    /** What the nodes and the Kibanas have loaded; empty if nothing is known. */
    private Optional<Map<String, Set<String>>> loadedCertificates(
            ElasticCluster cluster, Observation seen, Instant now) {
        String name = cluster.getMetadata().getName();
        return certificates
                .loaded(ResourceID.fromResource(cluster), RunningNode.of(name, seen.pods()))
                .flatMap(loaded -> directory
                        .find(cluster.getMetadata().getNamespace(), name)
                        .map(entry -> KibanaTrust.with(references.kibanas(cluster), entry.target(), loaded, now)));
    }
}
