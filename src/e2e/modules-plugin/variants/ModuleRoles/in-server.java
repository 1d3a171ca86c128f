package dev.shardwright.e2e.modules;

import java.util.Set;
import org.elasticsearch.cluster.node.DiscoveryNodeRole;

/** From version 8, the server defines all roles. */
final class ModuleRoles {
    static final Set<DiscoveryNodeRole> ALL = Set.of();

    private ModuleRoles() {}
}
