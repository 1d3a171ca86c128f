package dev.shardwright.cli.kubectl;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.NodePlanStatus;
import dev.shardwright.api.NodeRole;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The plugin can be older or newer than the operator that has written a resource. */
class StoredResourceTest {
    private static StoredResource resource(OwnKind kind, String json) {
        return new StoredResource(kind.named("search"), KubectlJson.tree(json.replace('\'', '"')));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'fieldOfTomorrow': {'a': [1]}",
                "'verdict': {'state': 'StateOfTomorrow'}",
                "'nodes': {'ready': 3}",
                "'recoveryPoint': 'an hour ago'",
                "'work': [7, {'percent': 'half'}]",
                "'findings': {'reason': 'NodesFailing'}",
                "'conditions': ['Ready']",
                "'recovery': null"
            })
    void aFieldOfAStatusThatCannotBeReadHidesNoOther(String field) {
        ElasticClusterStatus status = resource(
                        OwnKind.ElasticCluster,
                        "{'status': {" + field + ", 'health': 'green', 'plan': [{'node': 'a'}]}}")
                .status(ElasticClusterStatus.class);

        assertThat(status.health()).isEqualTo("green");
        assertThat(status.plan()).extracting(NodePlanStatus::node).containsExactly("a");
    }

    @Test
    void aFieldOfASpecThatCannotBeReadHidesNoOther() {
        StoredResource cluster = resource(OwnKind.ElasticCluster, """
                {'spec': {'paused': true, 'podUser': 'OfTomorrow', 'http': [], 'restoreFrom': {'ifNone': {}, 'follow': true},
                  'nodePools': [{'name': 'hot', 'roles': ['data_hot'], 'resources': {'limits': {'cpu': 1}}}]}}""");

        assertThat(cluster.isPaused()).isTrue();
        assertThat(cluster.restoreFrom().orElseThrow().follows()).isTrue();
        assertThat(cluster.spec(ElasticClusterSpec.class).nodePools().getFirst().roles())
                .containsExactly(NodeRole.DATA_HOT);
    }

    @ParameterizedTest
    @EnumSource(OwnKind.class)
    void aResourceWithoutSpecAndStatusHasNoValues(OwnKind kind) {
        StoredResource empty = resource(kind, "{}");

        assertThat(empty.clusterName() + empty.repositoryName() + empty.clusterUuid())
                .isEmpty();
        assertThat(empty.isPaused() || empty.hibernates() || empty.recovers() || empty.isReadOnlyRepository())
                .isFalse();
    }

    @Test
    void eachKindNamesItsClusterAndItsRepositoryInItsOwnPlace() {
        String references = "{'clusterRef': {'name': 'shop'}, 'repositoryRef': {'name': 'backups'}}";

        assertThat(resource(OwnKind.Restore, "{'spec': " + references + "}").clusterName())
                .isEqualTo("shop");
        assertThat(resource(OwnKind.ElasticUser, "{'spec': " + references + "}").clusterName())
                .isEqualTo("shop");
        assertThat(resource(OwnKind.ElasticUser, "{'spec': {'clusterRef': {'name': 'shop', 'namespace': 'other'}}}")
                        .clusterName())
                .isEmpty();
        assertThat(resource(OwnKind.Snapshot, "{'spec': " + references + "}").repositoryName())
                .isEqualTo("backups");
        assertThat(resource(OwnKind.SnapshotSchedule, "{'spec': {'template': {'spec': " + references + "}}}")
                        .repositoryName())
                .isEqualTo("backups");
        assertThat(resource(OwnKind.ElasticCluster, "{'spec': {'restoreFrom': " + references + "}}")
                        .repositoryName())
                .isEqualTo("backups");
    }
}
