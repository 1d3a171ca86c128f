package dev.shardwright.cluster.observation;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.SecretRef;
import dev.shardwright.kubernetes.secrets.NamedSecrets;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** The Secrets in the specs of clusters. */
public final class UserSecrets implements AutoCloseable {
    private final NamedSecrets secrets;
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
    }

    /** The Secrets in the spec and the additional ones, by name; empty if a Secret does not exist. */
    public Map<String, Optional<Secret>> of(ElasticCluster cluster) {
        Set<String> names = names(cluster.getSpec());
        names.addAll(more.apply(cluster));
        return secrets.of(ResourceID.fromResource(cluster), names);
    }

    /** Stops the watches for a cluster. */
    public void forget(ResourceID cluster) {
        secrets.forget(cluster);
    }

    @Override
    public void close() {
        secrets.close();
    }

    private static Set<String> names(ElasticClusterSpec spec) {
        Set<String> names = new TreeSet<>();
        Stream.of(spec.auth().users(), spec.auth().roles(), spec.auth().userFiles())
                .forEach(refs -> refs.stream().map(SecretRef::secretName).forEach(names::add));
        Optional.ofNullable(spec.auth().elasticUser()).ifPresent(ref -> names.add(ref.secretName()));
        spec.secureSettings().forEach(ref -> names.add(ref.secretName()));
        Optional.ofNullable(spec.http().tls().secretName()).ifPresent(names::add);
        return names;
    }
}
