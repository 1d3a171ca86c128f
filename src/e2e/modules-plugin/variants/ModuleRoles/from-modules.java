package dev.shardwright.e2e.modules;

import java.util.Set;
import org.elasticsearch.cluster.node.DiscoveryNodeRole;
import org.elasticsearch.common.settings.Setting;

/** In 7.17, modules define these roles, and a node with a role that nothing defines does not start. */
final class ModuleRoles {
    static final Set<DiscoveryNodeRole> ALL = Set.of(role("transform", "t"), role("ml", "l"));

    private ModuleRoles() {}

    private static DiscoveryNodeRole role(String name, String abbreviation) {
        return new DiscoveryNodeRole(name, abbreviation) {
            @Override
            public Setting<Boolean> legacySetting() {
                return null;
            }
        };
    }
}
