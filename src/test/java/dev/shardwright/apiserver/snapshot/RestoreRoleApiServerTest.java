package dev.shardwright.apiserver.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.api.snapshot.RestoreStatusBuilder;
import dev.shardwright.apiserver.Controllers;
import dev.shardwright.apiserver.operator.OperatorTest;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.secrets.SecretData;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A running Restore can set index settings back also if its cluster has no SnapshotRepository any more. */
@Controllers(ElasticCluster.class)
class RestoreRoleApiServerTest extends OperatorTest {
    private static final String TIME = "2026-05-01T12:00:00Z";

    @BeforeEach
    void clusterAndRestore() {
        create("es", SMALL);
        client.resource("""
                apiVersion: shardwright.dev/v1alpha1
                kind: Restore
                metadata: {name: back, namespace: %s}
                spec: {snapshotRef: {name: first}}
                """.formatted(namespace)).create();
        patiently().until(() -> secret(Names.fileRealm("es")) != null);
    }

    @Test
    void theOperatorMayChangeIndicesFromItsStartToItsEnd() {
        write(RestoreStatusBuilder.builder().cluster("es").build());
        settle();
        assertThat(mayChangeIndices()).isFalse();

        write(running("es"));
        patiently().until(this::mayChangeIndices);

        write(running("es").toBuilder().finishedAt(TIME).build());
        patiently().until(() -> !mayChangeIndices());
    }

    @Tag(SuiteShare.FULL)
    @Test
    void theRoleEndsWhenTheRestoreIsGone() {
        write(running("es"));
        patiently().until(this::mayChangeIndices);

        restore().delete();
        patiently().until(() -> !mayChangeIndices());
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aRestoreIntoAnotherClusterGivesNoRole() {
        write(running("https://es"));
        settle();

        assertThat(mayChangeIndices()).isFalse();
    }

    private static RestoreStatus running(String cluster) {
        return RestoreStatusBuilder.builder().cluster(cluster).startedAt(TIME).build();
    }

    private void write(RestoreStatus status) {
        Restore restore = restore().require();
        restore.setStatus(status);
        client.resource(restore).updateStatus();
    }

    private Resource<Restore> restore() {
        return client.resources(Restore.class).inNamespace(namespace).withName("back");
    }

    private boolean mayChangeIndices() {
        return SecretData.text(Optional.of(secret(Names.fileRealm("es"))), "users_roles")
                .orElseThrow()
                .contains("shardwright_snapshots:shardwright-operator");
    }
}
