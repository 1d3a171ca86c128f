package dev.shardwright.content;

import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.api.content.ContentReason;
import dev.shardwright.api.snapshot.Cutover;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.base.connection.LinkState;
import dev.shardwright.base.connection.directory.ClusterDirectory;
import dev.shardwright.base.kubernetes.status.EventWriter;
import dev.shardwright.base.workflow.NotKnownYetException;
import dev.shardwright.base.workflow.reconcile.WorkflowKubernetes;
import dev.shardwright.base.workflow.reconcile.WorkflowReconciler;
import dev.shardwright.cluster.users.StoredRoles;
import dev.shardwright.content.plan.CopyMigrations;
import dev.shardwright.content.plan.RestoreRule;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The objects that ClusterContents refer to. Restores are read only before a change, so they need no cache. */
final class ContentReferences implements WorkflowReconciler.RelatedObjects {
    private static final Logger LOG = LoggerFactory.getLogger(ContentReferences.class);

    private final WorkflowKubernetes kubernetes;

    ContentReferences(WorkflowKubernetes kubernetes) {
        this.kubernetes = kubernetes;
    }

    LinkState cluster(ClusterContent content) {
        return kubernetes.cluster(content, content.getSpec());
    }

    /** The UUID of the ElasticCluster, if it is known without a request; empty for an external cluster. */
    Optional<String> clusterUuid(ClusterContent content) {
        return kubernetes.entry(content, content.getSpec()).flatMap(ClusterDirectory.Entry::clusterUuid);
    }

    /** Whether the resource can never reach its cluster again, by the answer of the API server. */
    boolean isClusterGone(ClusterContent content) {
        return kubernetes.isClusterDeleted(content, content.getSpec());
    }

    /** Distinguishes this Kubernetes cluster from others. It can change, but seldom. */
    String kubernetesClusterId() {
        return kubernetes.identity();
    }

    /** Whether another ClusterContent of this name exists in the same namespace, for the same cluster. */
    boolean hasSibling(ClusterContent content, String name) {
        return kubernetes
                .cached(ClusterContent.class, namespace(content), name)
                .filter(other ->
                        other.getSpec().external() != null || other.getSpec().sharesClusterWith(content.getSpec()))
                .isPresent();
    }

    /** The Restore or Migration to wait for, by the answer of the API server. */
    Optional<RestoreRule.Wait> restore(ClusterContent content, boolean isRecovered) {
        return RestoreRule.waitFor(
                content.getSpec(),
                isRecovered,
                kubernetes.allLive(Restore.class, namespace(content), Map.of()),
                kubernetes.allLive(Migration.class, namespace(content), Map.of()));
    }

    /** The Migrations for copyFrom in its cluster, also those of other resources. */
    List<Migration> copies(ClusterContent content) {
        Map<String, Migration> byName = new TreeMap<>();
        Stream.concat(
                        kubernetes.allCached(Migration.class, namespace(content)).stream(),
                        kubernetes.cachedFor(Migration.class, content).stream())
                .filter(copy -> copy.getSpec().replacesIndex()
                        && content.getSpec().sharesClusterWith(copy.getSpec().target()))
                .forEach(copy -> byName.put(copy.getMetadata().getName(), copy));
        return List.copyOf(byName.values());
    }

    void beginCopy(ClusterContent content, Migration copy) {
        kubernetes.remember(kubernetes.api().create(copy));
        if (!copy.getSpec().onlyChecks()) {
            report(
                    content,
                    ContentReason.ContentChanged,
                    about(copy) + " begins, with Migration "
                            + copy.getMetadata().getName());
        }
    }

    void changeCopy(Migration copy, Cutover cutover) {
        kubernetes.remember(kubernetes.api().patchSpec(copy, Map.of("cutover", cutover)));
    }

    void endCopy(ClusterContent content, Migration copy) {
        boolean hasSwitched = CopyMigrations.hasSwitched(copy);
        kubernetes.api().delete(copy, hasSwitched ? "it has succeeded" : "the spec no longer has this copy");
        if (hasSwitched) {
            report(content, ContentReason.ContentChanged, about(copy) + " has the aliases now");
        } else if (copy.getStatus() != null && copy.getStatus().startedAt() != null) {
            report(
                    content,
                    ContentReason.ContentChanged,
                    about(copy)
                            + " is ended. An unfinished copy stays hidden until you delete it, or it is copied again");
        }
    }

    private static String about(Migration copy) {
        return "the copy of " + copy.getSpec().indices().getFirst() + " in "
                + copy.getSpec().newIndex().name();
    }

    /** The names of the roles in the files of the nodes; none for an external cluster. */
    Set<String> fileRoles(ClusterContent content) {
        return Optional.ofNullable(content.getSpec().clusterRef())
                .map(cluster -> kubernetes
                        .realm(new ResourceID(cluster.name(), namespace(content)))
                        .orElseThrow(NotKnownYetException::new))
                .flatMap(realm -> StoredRoles.read(realm.roles()))
                .map(Map::keySet)
                .orElse(Set.of());
    }

    /** Writes an event. A namespace that is being deleted accepts no events, so the log has what is left, too. */
    void report(ClusterContent content, ContentReason reason, String message) {
        if (reason == ContentReason.ContentLeft) {
            LOG.warn(
                    "ClusterContent {} in {} is deleted: {}",
                    content.getMetadata().getName(),
                    namespace(content),
                    message);
        }
        EventWriter.Type type =
                reason == ContentReason.ContentChanged ? EventWriter.Type.Normal : EventWriter.Type.Warning;
        kubernetes.writeEvent(content, type, reason, message);
    }

    private static String namespace(ClusterContent content) {
        return content.getMetadata().getNamespace();
    }
}
