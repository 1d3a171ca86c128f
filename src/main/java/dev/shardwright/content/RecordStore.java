package dev.shardwright.content;

import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.api.content.ClusterContentStatus;
import dev.shardwright.connection.TargetCluster;
import dev.shardwright.content.ContentRecord.Entry;
import dev.shardwright.elasticsearch.content.ContentKind;
import dev.shardwright.elasticsearch.data.DataApi;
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

    OwnerRule read(ClusterContent content) {
        String owner = content.getMetadata().getNamespace() + "/"
                + content.getMetadata().getName();
        List<ContentRecord> all = ContentRecord.in(cluster.require(DataApi::marks));
        stored = all.stream().filter(record -> record.owner().equals(owner)).findFirst();
        ContentRecord own = stored.orElseGet(() -> new ContentRecord(
                owner,
                content.getMetadata().getCreationTimestamp(),
                cluster.ask(DataApi::identity).clusterUuid().orElse(null),
                false,
                Map.of()));
        List<ContentRecord> others = all.stream()
                .filter(record -> !record.owner().equals(owner) && !record.released() && mayExist(record, content))
                .toList();
        return new OwnerRule(
                withStatus(own, content.getStatus()), others, content.getSpec().existing());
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
        Optional<ContentRecord> next =
                Optional.of(record).filter(any -> !any.entries().isEmpty());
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
