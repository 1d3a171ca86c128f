package dev.shardwright.cli.kubectl;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.shardwright.api.ClusterRef;
import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.NodePlanStatus;
import dev.shardwright.api.RecoveryStatus;
import dev.shardwright.api.Remedy;
import dev.shardwright.api.RepositoryRef;
import dev.shardwright.api.RestoreFrom;
import dev.shardwright.api.content.ClusterContentSpec;
import dev.shardwright.api.kibana.KibanaSpec;
import dev.shardwright.api.lifecycle.IndexLifecycleSpec;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.api.snapshot.SnapshotRepositorySpec;
import dev.shardwright.api.snapshot.SnapshotScheduleSpec;
import dev.shardwright.api.snapshot.SnapshotSpec;
import dev.shardwright.api.user.ElasticUserSpec;
import dev.shardwright.api.user.UserClusterRef;
import dev.shardwright.cli.terminal.Printable;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** One of our resources, as Kubernetes has returned it. Its texts are ready to print. */
public record StoredResource(ResourceName id, JsonNode json) {
    public static StoredResource of(OwnKind kind, JsonNode json) {
        return new StoredResource(kind.named(KubectlJson.name(json)), json);
    }

    /**
     * The text at a JSON pointer; empty if there is none. It is for metadata, and for showing the value of an enum that
     * only a newer operator knows. Read other fields by their records.
     */
    public String text(String pointer) {
        return json.at(pointer).asText("");
    }

    public String namespace() {
        return text("/metadata/namespace");
    }

    public <T extends Record> T spec(Class<T> type) {
        return KubectlJson.as(json.path("spec"), type);
    }

    public <T extends Record> T status(Class<T> type) {
        return KubectlJson.as(json.path("status"), type);
    }

    /** The status of a cluster. It has no values for another kind. */
    public ElasticClusterStatus clusterStatus() {
        return KubectlJson.as(
                id.isCluster() ? json.path("status") : MissingNode.getInstance(), ElasticClusterStatus.class);
    }

    public String clusterUuid() {
        return Objects.toString(clusterStatus().clusterUUID(), "");
    }

    /** The name in spec.clusterRef; empty without that field, and for a cluster in a namespace that it names. */
    public String clusterName() {
        ClusterRef cluster =
                switch (id.kind()) {
                    case ClusterContent -> spec(ClusterContentSpec.class).clusterRef();
                    case IndexLifecycle -> spec(IndexLifecycleSpec.class).clusterRef();
                    case Kibana -> spec(KibanaSpec.class).clusterRef();
                    case Restore -> spec(RestoreSpec.class).clusterRef();
                    case SnapshotRepository ->
                        spec(SnapshotRepositorySpec.class).clusterRef();
                    case ElasticUser ->
                        spec(ElasticUserSpec.class).clusterRef() instanceof UserClusterRef(var name, var namespace)
                                        && (namespace == null || namespace.isEmpty())
                                ? new ClusterRef(name)
                                : null;
                    default -> null;
                };
        return Optional.ofNullable(cluster).map(ClusterRef::name).orElse("");
    }

    /** The repository that the spec names, which for a cluster is that of restoreFrom; empty if it names none. */
    public String repositoryName() {
        Optional<RepositoryRef> repository =
                switch (id.kind()) {
                    case ElasticCluster -> restoreFrom().map(RestoreFrom::repositoryRef);
                    case Snapshot ->
                        Optional.ofNullable(spec(SnapshotSpec.class).repositoryRef());
                    case Restore -> Optional.ofNullable(spec(RestoreSpec.class).repositoryRef());
                    case SnapshotSchedule ->
                        Optional.ofNullable(spec(SnapshotScheduleSpec.class).template())
                                .map(SnapshotScheduleSpec.SnapshotTemplate::spec)
                                .map(SnapshotSpec::repositoryRef);
                    default -> Optional.empty();
                };
        return repository.map(RepositoryRef::name).orElse("");
    }

    public Optional<RestoreFrom> restoreFrom() {
        return Optional.ofNullable(spec(ElasticClusterSpec.class).restoreFrom());
    }

    /** Whether a cluster still waits for the data of spec.restoreFrom. */
    public boolean recovers() {
        return Optional.ofNullable(clusterStatus().recovery())
                .map(RecoveryStatus::state)
                .filter(RecoveryStatus.State::isOpen)
                .isPresent();
    }

    public boolean isReadOnlyRepository() {
        return spec(SnapshotRepositorySpec.class).readOnly();
    }

    /**
     * Whether the operator has written a status. The CRDs give a resource without a status one with the generation -1,
     * which does not count.
     */
    public boolean hasStatus() {
        return json.at("/status/observedGeneration").asLong(-1) >= 0;
    }

    /** Whether the status is about the current spec. */
    public boolean isCurrent() {
        return text("/metadata/generation").equals(text("/status/observedGeneration"));
    }

    public boolean isPaused() {
        return switch (id.kind()) {
            case ElasticCluster -> spec(ElasticClusterSpec.class).paused();
            case IndexLifecycle -> spec(IndexLifecycleSpec.class).paused();
            case Kibana -> spec(KibanaSpec.class).paused();
            default -> false;
        };
    }

    /** Whether the spec wants the nodes stopped. */
    public boolean hibernates() {
        return id.isCluster() && spec(ElasticClusterSpec.class).hibernate();
    }

    /** Whether the status says that no node runs. */
    public boolean isHibernated() {
        return reason("Ready").equals("Hibernated");
    }

    public List<Condition> conditions() {
        return KubectlJson.all(json.at("/status/conditions"), Condition.class);
    }

    public boolean isTrue(String type) {
        return field(type, "status").equals("True");
    }

    public boolean isFalse(String type) {
        return field(type, "status").equals("False");
    }

    public String reason(String type) {
        return field(type, "reason");
    }

    public String message(String type) {
        return field(type, "message");
    }

    private String field(String type, String name) {
        for (JsonNode condition : json.at("/status/conditions")) {
            if (condition.path("type").asText().equals(type)) {
                return Printable.message(condition.path(name).asText());
            }
        }
        return "";
    }

    /** The commands in the messages of its status. */
    public List<Remedy> remedies() {
        return KubectlJson.all(json.at("/status/remedies"), Remedy.class);
    }

    /** The nodes of a cluster. */
    public List<NodePlanStatus> nodes() {
        return clusterStatus().plan();
    }
}
