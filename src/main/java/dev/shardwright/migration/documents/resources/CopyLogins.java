package dev.shardwright.migration.documents.resources;

import dev.shardwright.api.ClusterRef;
import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.api.content.ClusterContentSpec;
import dev.shardwright.api.content.ClusterContentSpecBuilder;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.user.ElasticUser;
import dev.shardwright.api.user.ElasticUserSpec;
import dev.shardwright.api.user.UserClusterRef;
import dev.shardwright.base.kubernetes.Ownership;
import dev.shardwright.base.util.Digest;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The temporary login of the Job for one ElasticCluster: a ClusterContent with a role for exactly the copied indices, and
 * an ElasticUser with that role.
 */
public record CopyLogins(Migration migration, Side side) {
    public enum Side {
        Source("reader", List.of("read", "view_index_metadata", "monitor", "maintenance")),
        Target("writer", List.of("read", "view_index_metadata", "monitor", "maintenance", "write"));

        private final String suffix;
        private final List<String> privileges;

        Side(String suffix, List<String> privileges) {
            this.suffix = suffix;
            this.privileges = privileges;
        }
    }

    /** An external source has the user's Secret. */
    public static List<CopyLogins> of(Migration migration) {
        return Stream.of(Side.values())
                .map(side -> new CopyLogins(migration, side))
                .filter(logins -> logins.cluster() != null)
                .toList();
    }

    /** The name of both resources and of the Secret. */
    public String name() {
        return migration.getMetadata().getName() + "-" + side.suffix;
    }

    public ClusterContent role(Collection<String> indices) {
        Map<String, Object> entry =
                new TreeMap<>(Map.of("names", List.copyOf(new TreeSet<>(indices)), "privileges", side.privileges));
        ClusterContent content = new ClusterContent();
        content.setMetadata(Ownership.metadata(migration, name()).build());
        content.setSpec(ClusterContentSpecBuilder.builder()
                .clusterRef(cluster())
                .roles(Map.of(roleName(), Map.of("indices", indices.isEmpty() ? List.of() : List.of(entry))))
                .deletionPolicy(ClusterContentSpec.DeletionPolicy.Delete)
                .build());
        return content;
    }

    public ElasticUser user() {
        ElasticUser user = new ElasticUser();
        user.setMetadata(Ownership.metadata(migration, name()).build());
        user.setSpec(new ElasticUserSpec(
                new UserClusterRef(cluster().name(), null), List.of(roleName()), null, null, null, null, null));
        return user;
    }

    /** Whether this is the name of the role of any Job. */
    public static boolean isRole(String name) {
        return name.matches("migration-.+-(reader|writer)-[0-9a-f]{10}");
    }

    /** With the UID, a role that an earlier Migration has left behind is no obstacle. */
    private String roleName() {
        return "migration-" + name() + "-"
                + Digest.shortOf(migration.getMetadata().getUid());
    }

    private ClusterRef cluster() {
        return (side == Side.Source
                        ? migration.getSpec().source()
                        : migration.getSpec().target())
                .clusterRef();
    }
}
