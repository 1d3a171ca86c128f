package dev.shardwright.cli.preview.files;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.SecureSettingsRef;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.connection.directory.IdentitySupport;
import dev.shardwright.base.elasticsearch.repository.RepositoryTypes;
import dev.shardwright.base.elasticsearch.repository.StorageAuthorities;
import dev.shardwright.base.util.Digest;
import dev.shardwright.cli.preview.ManifestSecret;
import dev.shardwright.cli.validation.SuppliedSecrets;
import dev.shardwright.cli.validation.SuppliedSecrets.Keystore;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.plan.problems.Problem;
import dev.shardwright.cluster.resources.pod.AzureClients;
import dev.shardwright.cluster.security.keystore.RepositoryKeys;
import dev.shardwright.cluster.security.keystore.RepositoryKeys.RepositoryNeeds;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The keystore of a cluster, as far as files show it. A Secret that is not in the files is taken to stay as it is, and to
 * have entries that nodes cannot reload.
 *
 * @param secrets by name; empty for a Secret that is not in the files
 */
record FileKeystore(
        ElasticCluster cluster, List<SnapshotRepository> repositories, Function<String, Optional<Secret>> secrets) {

    /** The keystore that follows a stored one. */
    Keystore after(Optional<Secret> stored, Observation seen, Instant now) {
        SuppliedSecrets supplied = new SuppliedSecrets(cluster, this::secretOrStandIn, now);
        Keystore keystore =
                supplied.keystore(stored, needs(stored).keeping(AzureClients.in(seen.statefulSets())), seen.versions());

        boolean knowsKeys = cluster.getSpec().secureSettings().stream()
                .allMatch(ref -> !ref.entries().isEmpty()
                        || secrets.apply(ref.secretName()).isPresent());
        List<Problem> certain = keystore.problems().stream()
                .filter(problem -> knowsKeys || !supplied.isOfMissingEntry(problem))
                .toList();
        return new Keystore(keystore.secret(), keystore.generation(), certain);
    }

    private RepositoryNeeds needs(Optional<Secret> stored) {
        IdentitySupport support = new IdentitySupport(cluster.getSpec().version(), false);
        List<SnapshotRepository> supported = repositories.stream()
                .filter(repository -> support.refusal(repository).isEmpty())
                .toList();
        Map<String, String> entries = new TreeMap<>(
                RepositoryKeys.of(supported, any -> true, secrets, stored).keystore());
        for (SnapshotRepository repository : supported) {
            StorageAuthorities.secretName(repository)
                    .filter(name -> secrets.apply(name).isEmpty())
                    .ifPresent(
                            name -> entries.put(StorageAuthorities.entry(name), value(name, StorageAuthorities.KEY)));
            RepositoryTypes.of(repository.getSpec())
                    .credentials(repository)
                    .filter(client -> secrets.apply(client.secretName()).isEmpty())
                    .ifPresent(client -> client.keys()
                            .forEach(key -> entries.put(client.prefix() + key, value(client.secretName(), key))));
        }
        return new RepositoryNeeds(!repositories.isEmpty(), entries);
    }

    private Optional<Secret> secretOrStandIn(String name) {
        Optional<Secret> known = secrets.apply(name);
        if (known.isPresent()) {
            return known;
        }
        Map<String, String> data = new TreeMap<>();
        for (SecureSettingsRef ref : cluster.getSpec().secureSettings()) {
            if (ref.secretName().equals(name)) {
                ref.entriesOf(Set.of("secret-" + Digest.shortOf(name)))
                        .forEach(entry -> data.put(entry.key(), value(name, entry.key())));
            }
        }
        return Optional.of(ManifestSecret.of(cluster.getMetadata().getNamespace(), name, data));
    }

    private static String value(String secret, String key) {
        return ManifestSecret.encoded(key + " of " + secret);
    }
}
