package dev.shardwright.cluster.observation;

import dev.shardwright.api.CaRef;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.SecretRef;
import dev.shardwright.kubernetes.cache.NamedObjects;
import dev.shardwright.kubernetes.secrets.NamedSecrets;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The Secrets in the specs of clusters, and the ConfigMaps with certificate authorities. */
public final class UserSecrets implements AutoCloseable {
    private final NamedSecrets secrets;
    private final NamedObjects<ConfigMap> configMaps;
    private final Function<ElasticCluster, Set<String>> more;

    /**
     * Creates an object that watches nothing yet.
     *
     * @param more the names of additional Secrets that a cluster needs
     * @param onChange called with each cluster whose Secret has changed
     */
    public UserSecrets(
            KubernetesClient client, Function<ElasticCluster, Set<String>> more, Consumer<ResourceID> onChange) {
        this.more = more;
        this.secrets = new NamedSecrets(client, onChange);
        this.configMaps = new NamedObjects<>(
                id -> client.configMaps()
                        .inNamespace(id.getNamespace().orElseThrow())
                        .withName(id.getName()),
                onChange);
    }

    /** The Secrets in the spec and the additional ones, by name; empty if a Secret does not exist. */
    public Map<String, Optional<Secret>> of(ElasticCluster cluster) {
        Set<String> names = names(cluster.getSpec());
        names.addAll(more.apply(cluster));
        return secrets.of(ResourceID.fromResource(cluster), names);
    }

    /** The ConfigMaps in the spec, by name; empty if a ConfigMap does not exist. */
    public Map<String, Optional<ConfigMap>> configMaps(ElasticCluster cluster) {
        return configMaps.of(ResourceID.fromResource(cluster), authorities(cluster.getSpec(), CaRef::configMapName));
    }

    /** Stops the watches for a cluster. */
    public void forget(ResourceID cluster) {
        secrets.forget(cluster);
        configMaps.forget(cluster);
    }

    @Override
    public void close() {
        secrets.close();
        configMaps.close();
    }

    /** The names of the Secrets in a spec. */
    public static Set<String> names(ElasticClusterSpec spec) {
        Set<String> names = new TreeSet<>();
        Stream.of(spec.auth().users(), spec.auth().roles(), spec.auth().userFiles())
                .forEach(refs -> refs.stream().map(SecretRef::secretName).forEach(names::add));
        Optional.ofNullable(spec.auth().elasticUser()).ifPresent(ref -> names.add(ref.secretName()));
        spec.secureSettings().forEach(ref -> names.add(ref.secretName()));
        Optional.ofNullable(spec.http().tls().secretName()).ifPresent(names::add);
        Optional.ofNullable(spec.certificates().authoritySecretName()).ifPresent(names::add);
        names.addAll(authorities(spec, CaRef::secretName));
        names.addAll(spec.http().tls().trustSecrets());
        return names;
    }

    private static Set<String> authorities(ElasticClusterSpec spec, Function<CaRef, String> name) {
        return Stream.concat(spec.transport().trustedCAs().stream(), spec.http().tls().clientCAs().stream())
                .map(name)
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
    }
}
