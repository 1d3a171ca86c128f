package dev.shardwright.snapshot.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.snapshot.RepositoryReason;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.api.snapshot.RestoreStatus.Step;
import dev.shardwright.api.snapshot.SnapshotRepositorySpec;
import dev.shardwright.base.connection.LinkState;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.cluster.RecoveryRate;
import dev.shardwright.base.elasticsearch.settings.HeldSettings;
import dev.shardwright.base.elasticsearch.settings.SettingsUpdate;
import dev.shardwright.snapshot.restore.plan.preflight.CheckedCluster;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A deleted Restore keeps its finalizer until the index settings are reset, or until the cluster is deleted. */
class RestoreDeletionTest {
    private final RestoreWorld world = new RestoreWorld(new CheckedCluster());

    /** Deleted while the shards are copied. */
    RestoreDeletionTest() {
        world.storeTwoIndices();
        world.stopAfter(1);
        assertThat(world.restore()).isFalse();
        assertThat(replicas()).containsOnly("0");
        world.stopAfter(35);
        world.written.clear();
    }

    private List<String> replicas() {
        return world.cluster.indices.values().stream()
                .map(index -> index.settings.get("index.number_of_replicas"))
                .toList();
    }

    @Test
    void theSettingsArePutBack() {
        assertThat(world.delete()).isTrue();
        assertThat(replicas()).containsOnly("1");
        assertThat(world.leftBehind).isEmpty();
        assertThat(world.written).isEmpty();
    }

    private void assertStays(String why) {
        assertThat(world.delete()).isFalse();
        assertThat(replicas()).containsOnly("0");
        assertThat(world.written).as("the status is written once").hasSize(1);
        assertThat(world.succeeded().getStatus()).isEqualTo("False");
        assertThat(world.succeeded().getReason()).isEqualTo("DeletionPending");
        assertThat(world.succeeded().getMessage())
                .contains(why, "kubectl annotate restores.shardwright.dev back shardwright.dev/force-delete=true");
    }

    @ParameterizedTest
    @EnumSource(FailureKind.class)
    void withoutAnAnswerTheDeletionWaitsAndReportsWhy(FailureKind problem) {
        world.operator.problems = List.of(problem);
        world.cluster.isUnreachable = true;
        assertStays("no answer");
        world.cluster.isUnreachable = false;
        world.stopAfter(0);
        assertThat(world.delete()).isTrue();
        assertThat(replicas()).containsOnly("1");
    }

    @Test
    void aMissingSecretIsWaitedFor() {
        world.kubernetes.link = new LinkState.Unusable(RepositoryReason.SecretMissing, "there is no Secret c");
        assertStays("there is no Secret c");
    }

    @Test
    void aClusterThatIsDeletedIsNotWaitedFor() {
        world.kubernetes.link = new LinkState.Unusable(ConnectionReason.ClusterMissing, "there is no cluster");
        world.kubernetes.isClusterDeleted = true;
        assertThat(world.delete()).isTrue();
        assertThat(world.leftBehind).singleElement().satisfies(left -> assertThat(left)
                .contains("index a should have", "index.number_of_replicas=1"));
    }

    @Test
    void theAnnotationEndsTheWait() {
        world.cluster.isUnreachable = true;
        assertStays("no answer");
        world.resource.getMetadata().setAnnotations(Map.of("shardwright.dev/force-delete", "true"));
        assertThat(world.delete()).isTrue();
        assertThat(world.leftBehind).hasSize(1);
    }

    /** A Restore with a rate, which is copying shards in an external cluster. */
    private static RestoreWorld external(CheckedCluster cluster) {
        RestoreWorld external = new RestoreWorld(cluster, "maxBytesPerSec: 9mb");
        external.repository
                .orElseThrow()
                .setSpec(Serialization.unmarshal(
                        "external: {url: 'https://search.example.org'}\nfs: {location: /backup}",
                        SnapshotRepositorySpec.class));
        external.storeTwoIndices();
        external.stopAfter(1);
        assertThat(external.restore()).isFalse();
        external.stopAfter(35);
        return external;
    }

    /** Anything else that stayed there would keep the rate of the next Restore in place. */
    @Test
    void oneEventNamesAllThatStaysInAnExternalCluster() {
        RestoreWorld external = external(new CheckedCluster());
        external.resource.getMetadata().setAnnotations(Map.of("shardwright.dev/force-delete", "true"));

        assertThat(external.delete()).isTrue();
        assertThat(external.cluster.transientSettings).containsOnlyKeys(RecoveryRate.SETTING);
        assertThat(external.leftBehind).singleElement().asString().contains(RecoveryRate.SETTING + " should be null");
    }

    @Test
    void aServiceThatRefusesHoldsGetsTheRateAndLosesItAgain() {
        RestoreWorld external = external(new CheckedCluster() {
            @Override
            public Reply<Outcome<Done>> updateSettings(SettingsUpdate update) {
                return update.temporary().keySet().stream().anyMatch(HeldSettings::isReserved)
                        ? Reply.failure(FailureKind.UNAUTHORIZED, "payload is not allowed")
                        : super.updateSettings(update);
            }
        });
        assertThat(external.cluster.transientSettings).containsOnlyKeys(RecoveryRate.SETTING);

        assertThat(external.delete()).isTrue();
        assertThat(external.cluster.transientSettings).isEmpty();
    }

    @Test
    void aRecordThatCannotBeReadIsNotWaitedFor() {
        world.resource = RestoreResources.with(
                world.resource, world.status().toBuilder().record("%").build());
        assertThat(world.delete()).isTrue();
        assertThat(world.leftBehind).singleElement().satisfies(left -> assertThat(left)
                .startsWith("status.record cannot be read"));
    }

    @ParameterizedTest
    @EnumSource(Step.class)
    void aRestoreThatHasNotStartedOrHasFinishedIsDeletedAtOnce(Step step) {
        world.operator.faults = 1;
        RestoreStatus waiting = RestoreStatus.none().toBuilder().step(step).build();
        RestoreStatus ended = world.status().toBuilder()
                .step(step)
                .finishedAt(RestoreFixtures.NOON.toString())
                .build();
        for (RestoreStatus status : List.of(waiting, ended)) {
            world.resource = RestoreResources.with(world.resource, status);
            assertThat(world.delete()).isTrue();
            assertThat(world.leftBehind).isEmpty();
        }
    }
}
