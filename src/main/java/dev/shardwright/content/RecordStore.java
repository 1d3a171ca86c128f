package dev.shardwright.content;

import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.api.content.ClusterContentStatus;
import dev.shardwright.api.content.ContentReason;
import dev.shardwright.connection.TargetCluster;
import dev.shardwright.content.ContentRecord.Entry;
import dev.shardwright.content.ContentRecord.Origin;
import dev.shardwright.elasticsearch.content.ContentKind;
import dev.shardwright.elasticsearch.data.DataApi;
import dev.shardwright.workflow.WaitingException;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads the records of all ClusterContents from a cluster, and writes that of one. */
final class RecordStore {
    private final TargetCluster cluster;
    private final ContentReferences references;
    private Optional<ContentRecord> stored = Optional.empty();

    RecordStore(TargetCluster cluster, ContentReferences references) {
        this.cluster = cluster;
        this.references = references;
    }

    /** @throws WaitingException with NameTaken, if a resource in another Kubernetes cluster has the record */
    OwnerRule read(ClusterContent content) {
        ObjectMeta resource = content.getMetadata();
        String owner = resource.getNamespace() + "/" + resource.getName();
        Origin origin = new Origin(
                references.kubernetesClusterId(),
                resource.getUid(),
                content.getSpec().external() != null);
        List<ContentRecord> all = ContentRecord.in(cluster.require(DataApi::marks));
        Optional<String> uuid = clusterUuid(all, content.getStatus());
        Optional<ContentRecord> found =
                all.stream().filter(record -> record.owner().equals(owner)).findFirst();
        ContentRecord own;
        if (found.isPresent() && !found.get().isOfOtherCluster(uuid)) {
            ContentRecord record = found.get();
            own = continued(record, origin);
            // A new UID alone is not worth a write.
            boolean isOfThisKubernetes = record.origin() != null
                    && origin.kubernetes().equals(record.origin().kubernetes());
            stored = Optional.of(isOfThisKubernetes ? record.from(origin) : record);
        } else {
            own = new ContentRecord(owner, resource.getCreationTimestamp(), uuid.orElse(null), false, origin, Map.of());
            stored = found.map(ContentRecord::release);
        }
        List<ContentRecord> others = all.stream()
                .filter(record -> !record.owner().equals(owner) && !record.isOfOtherCluster(uuid))
                .filter(record -> !record.released() && mayExist(record, content))
                .toList();
        List<String> predecessors = all.stream()
                .filter(record -> record.isOfOtherCluster(uuid))
                .map(ContentRecord::owner)
                .filter(other -> other.endsWith("/" + resource.getName()))
                .toList();
        return new OwnerRule(
                withStatus(own, content.getStatus()),
                others,
                predecessors,
                content.getSpec().existing());
    }

    /** The cluster is asked unless the status and all records agree. */
    private Optional<String> clusterUuid(List<ContentRecord> all, ClusterContentStatus status) {
        String known = status == null ? null : status.clusterUUID();
        if (known != null && !all.isEmpty() && all.stream().allMatch(record -> known.equals(record.clusterUuid()))) {
            return Optional.of(known);
        }
        return cluster.ask(DataApi::identity).clusterUuid();
    }

    /** What a deleted resource in another Kubernetes cluster has left is not ours to remove. */
    private static ContentRecord continued(ContentRecord record, Origin origin) {
        if (record.origin() == null || !origin.isNamesakeOf(record.origin())) {
            return record.from(origin);
        }
        if (record.released()) {
            return record.without(id -> id.section() != Section.Indices).from(origin);
        }
        throw new WaitingException(
                ContentReason.NameTaken,
                "a ClusterContent with this namespace and name in another Kubernetes cluster manages content of this"
                        + " cluster, so nothing is changed: give this one another name. If that resource no longer"
                        + " exists, delete the component template " + SpecRule.OWN_TEMPLATES
                        + ContentRecord.markName(record.owner()));
    }

    /** A resource whose finalizer was removed has not released its record. One elsewhere cannot be looked up. */
    private boolean mayExist(ContentRecord other, ClusterContent content) {
        String namespace = content.getMetadata().getNamespace() + "/";
        return content.getSpec().clusterRef() == null
                || !other.owner().startsWith(namespace)
                || references.hasSibling(content, other.owner().substring(namespace.length()));
    }

    /** Somebody can delete the record, or restore an older one. The status has what no mark on an object shows. */
    private static ContentRecord withStatus(ContentRecord record, ClusterContentStatus status) {
        if (status == null
                || status.clusterUUID() == null
                || !status.clusterUUID().equals(record.clusterUuid())) {
            return record;
        }
        return record.including(
                        status.settings().stream().map(Section.Settings::named).toList(), Entry.INTENDED)
                .including(status.indices().stream().map(Section.Indices::named).toList(), Entry.APPLIED);
    }

    /** Writes the record if it differs from the one in the cluster. One without entries is deleted. */
    void write(ContentRecord record) {
        Optional<ContentRecord> next = record.entries().isEmpty() ? Optional.empty() : Optional.of(record);
        if (next.equals(stored)) {
            return;
        }
        String name = ContentRecord.markName(record.owner());
        cluster.require(api -> next.isPresent()
                ? api.putMark(name, record.text())
                : api.contentApi().deleteObject(ContentKind.ComponentTemplate, SpecRule.OWN_TEMPLATES + name));
        stored = next;
    }

    /** Whether a record has an object that the one in the cluster does not claim. */
    boolean claimsMore(ContentRecord record) {
        Set<String> claimed = stored.filter(before -> !before.released())
                .map(before -> before.entries().keySet())
                .orElse(Set.of());
        return !claimed.containsAll(record.entries().keySet());
    }
}
