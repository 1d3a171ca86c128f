package dev.shardwright.cli.preview.explain;

import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.NodePool;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.cluster.identity.NodeIdentities;
import dev.shardwright.cluster.resources.revision.ChangedField;
import dev.shardwright.cluster.security.keystore.RepositoryKeys;
import java.util.List;
import java.util.stream.Stream;

/** Names a repository, a Secret or spec.podTemplate in place of what the operator has added to the spec for it. */
public record RestartCauses(Sources before, Sources after) implements PoolChanges.Causes {
    private static final String KEYSTORE = "spec.secureSettings";

    /** What the effective spec is made of. */
    public record Sources(ElasticClusterSpec asked, List<SnapshotRepository> repositories, NodeIdentities identities) {}

    @Override
    public List<String> of(String pool, ChangedField field) {
        if (field.path().equals(KEYSTORE)
                && before.asked().secureSettings().equals(after.asked().secureSettings())) {
            return List.of(ofKeystore());
        }
        boolean sameTemplate = before.asked()
                .pool(pool)
                .map(NodePool::podTemplate)
                .equals(after.asked().pool(pool).map(NodePool::podTemplate));
        String template = "spec.nodePools[" + pool + "].podTemplate";
        if (!sameTemplate || !field.path().startsWith(template)) {
            return List.of(field.text());
        }
        if (!before.asked().podTemplate().equals(after.asked().podTemplate())) {
            return List.of(field.text().replace(template, "spec.podTemplate"));
        }
        return ofIdentities().isEmpty() ? List.of(field.text()) : ofIdentities();
    }

    private String ofKeystore() {
        List<String> repositories = after.repositories().stream()
                .filter(repository -> !RepositoryKeys.secretNames(repository).isEmpty())
                .map(RestartCauses::name)
                .toList();
        return after.asked().secureSettings().isEmpty() && !repositories.isEmpty()
                ? String.join(", ", repositories) + ": the keystore of the nodes gets the keys"
                : KEYSTORE + ": the content of a Secret has changed";
    }

    private List<String> ofIdentities() {
        return Stream.of(before.identities(), after.identities())
                .flatMap(pods -> Stream.concat(pods.awsSource().stream(), pods.azureSource().stream()))
                .map(repository -> name(repository) + ": the pods have its cloud identity and region")
                .toList();
    }

    private static String name(SnapshotRepository repository) {
        return "SnapshotRepository " + repository.getMetadata().getName();
    }
}
