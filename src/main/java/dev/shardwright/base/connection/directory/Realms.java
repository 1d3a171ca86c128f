package dev.shardwright.base.connection.directory;

import dev.shardwright.base.elasticsearch.role.RoleState;
import dev.shardwright.base.elasticsearch.target.Target;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** What the controllers of ElasticUsers and ClusterContents need to know about running clusters. Each reconcile of a cluster updates it. */
public final class Realms {
    private final Map<ResourceID, Realm> realms = new ConcurrentHashMap<>();
    private final Map<ResourceID, Boolean> keysOverdue = new ConcurrentHashMap<>();
    private final List<Consumer<ResourceID>> listeners = new CopyOnWriteArrayList<>();

    /**
     * The file realm of a cluster, and the nodes that load it.
     *
     * @param uid the UID of the ElasticCluster
     * @param target the addresses of the nodes that get requests
     * @param certificate the stored certificate of the HTTP port with its chain; empty if there is none
     * @param podLabels the labels that its pods have, also while they do not exist
     * @param limitsClients whether its NetworkPolicy admits only some clients, also if the spec names none
     * @param hasOtherNodes whether there are more nodes, which start or are not ready
     * @param roles the stored roles.yml
     * @param roleStates what Elasticsearch does with its roles; empty for one that was not checked yet
     * @param accountsVersion the resourceVersion of the Secret with the accounts; empty if there is none
     */
    public record Realm(
            String uid,
            Target target,
            Optional<String> certificate,
            Set<Map<String, String>> podLabels,
            boolean limitsClients,
            boolean hasOtherNodes,
            String roles,
            Map<String, Optional<RoleState>> roleStates,
            Optional<String> accountsVersion) {}

    /** The realm of a cluster; empty if the cluster does not exist, has no StatefulSet, or was not reconciled yet. */
    public Optional<Realm> find(ResourceID cluster) {
        return Optional.ofNullable(realms.get(cluster));
    }

    /** Calls {@code changed} with each cluster that has changed or was deleted. It must not block. */
    public void onChange(Consumer<ResourceID> changed) {
        listeners.add(changed);
    }

    /** The controller of ElasticUsers says whether API keys that should have ended may still be valid. */
    public void setKeysOverdue(ResourceID cluster, boolean overdue) {
        keysOverdue.put(cluster, overdue);
    }

    /** What it has said, for each cluster that has had an ElasticUser. */
    public Map<ResourceID, Boolean> keysOverdue() {
        return Map.copyOf(keysOverdue);
    }

    public void update(ResourceID cluster, Realm realm) {
        if (!realm.equals(realms.put(cluster, realm))) {
            listeners.forEach(listener -> listener.accept(cluster));
        }
    }

    public void forget(ResourceID cluster) {
        keysOverdue.remove(cluster);
        if (realms.remove(cluster) != null) {
            listeners.forEach(listener -> listener.accept(cluster));
        }
    }
}
