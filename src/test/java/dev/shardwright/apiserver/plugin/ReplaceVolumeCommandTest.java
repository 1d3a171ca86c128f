package dev.shardwright.apiserver.plugin;

import static dev.shardwright.apiserver.plugin.PluginUser.conditions;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.apiserver.Kubectl;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.times.SuiteShare;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code kubectl shardwright replace-volume}, with a real kubectl and API server. */
class ReplaceVolumeCommandTest {
    private static final String MEMBER = "plan: [{node: es-node-0, intent: Keep, state: Member}]";
    private static final String DRAINED = "plan: [{node: es-node-0, intent: Keep, state: Member, drained: true}]";

    private PluginUser user;

    @BeforeEach
    void nodeHasAClaim(@TempDir Path folder) {
        user = new PluginUser(folder);
        user.withoutSleep();
        user.create("""
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: data-es-node-0, labels: {shardwright.dev/cluster: es}}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                """);
    }

    @Test
    void waitingEndsIfTheOperatorHasStopped() {
        user.withFastPolls();
        // A command that waits on gets an answer that it cannot read, so the test ends.
        user.standIn("sleep", "echo >>slept\n(($(wc -l <slept) < 100)) || echo broken >frozen");
        user.operatorSeenAt(Instant.now().minus(Duration.ofHours(1)), "pod-1", "build");
        user.withStatus("ElasticCluster", "es", PluginUser.CLUSTER_SPEC, MEMBER);

        Kubectl result = user.run("replace-volume", "es", "es-node-0");

        assertThat(result.output()).contains("the operator has not", "run this command again");
        assertThat(result.exitCode()).isOne();
        assertThat(isClaimDeleted()).isFalse();
    }

    @Test
    void noClaimIsDeletedThatTheOperatorHasNotDrained() {
        user.withStatus("ElasticCluster", "es", PluginUser.CLUSTER_SPEC, MEMBER);
        user.operatorWrites("esc/es", conditions("Stalled True NoRoomForShards no other node can take it"));
        assertThat(user.run("replace-volume", "es").output()).contains("name a cluster and one of its pods");
        assertThat(user.run("replace-volume", "es", "es-node-7").output()).contains("es has no node es-node-7");

        Kubectl refused = user.run("replace-volume", "es", "pod/es-node-0");

        assertThat(refused.output())
                .contains("es needs your action: no other node can take it", "The volume claim is not deleted");
        assertThat(refused.exitCode()).isOne();
        assertThat(user.get("pvc/data-es-node-0")
                        .at("/metadata/annotations")
                        .path(Labels.REPLACE_VOLUME)
                        .asText())
                .isEqualTo("true");
        assertThat(isClaimDeleted()).isFalse();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aProblemOfTheOldVolumeDoesNotEndItsReplacement() {
        user.withStatus(
                "ElasticCluster",
                "es",
                PluginUser.CLUSTER_SPEC,
                MEMBER + "\n" + conditions("Stalled True VolumeNotExpandable the volume cannot grow"));
        user.operatorWrites("esc/es", DRAINED, conditions("Stalled True NodesUnschedulable no host has room"));

        Kubectl result = user.run("replace-volume", "es", "es-node-0");

        assertThat(result.output())
                .contains(
                        "Deleted the volume claim data-es-node-0",
                        "no host has room",
                        "The old volume claim is deleted");
        assertThat(result.exitCode()).isOne();
        assertThat(isClaimDeleted()).isTrue();
    }

    private boolean isClaimDeleted() {
        return user.get("pvc/data-es-node-0").path("metadata").has("deletionTimestamp");
    }
}
