package dev.shardwright.migration.plan;

import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Remedies;

/** A request to the target of a Migration, as advice. For an ElasticCluster, it is a command of the plugin. */
public final class TargetRequest {
    private TargetRequest() {}

    /** @param words the method, the path, and the body if there is one */
    public static Message of(Migration migration, String description, String... words) {
        return Remedies.request(
                migration.getMetadata().getNamespace(),
                migration.getSpec().target().clusterRef(),
                description,
                words);
    }
}
