package dev.shardwright.snapshot.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.connection.TargetCluster;
import dev.shardwright.snapshot.FakeMarks;
import dev.shardwright.snapshot.StoredSamples;
import dev.shardwright.workflow.FailedException;
import dev.shardwright.workflow.WaitingException;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Marks that a Restore cannot read, or cannot keep in its status. */
class UnreadableMarksTest {
    private final RestoreWorld world = new RestoreWorld(new CheckedCluster(), "includeGlobalState: true");
    private final TargetCluster cluster = FakeMarks.in(world.cluster);
    private final RestoreRecord record = RestoreFixtures.preparing(Map.of());

    private RepeatRule earlier(Restore restore) {
        return EarlierRestore.read(restore, cluster, record, RestoreFacts.of(cluster, record.place()));
    }

    @ParameterizedTest
    @MethodSource("dev.shardwright.snapshot.FakeMarks#junk")
    void recoveryWaitsOnlyForTheMarksOfRecoveries(String junk) {
        Restore recovery = Serialization.unmarshal("""
                metadata:
                  name: es-recovery-0123456789-2
                  uid: u
                  ownerReferences: [{apiVersion: shardwright.dev/v1alpha1, kind: ElasticCluster, name: es, controller: true}]
                spec: {clusterRef: {name: es}, snapshot: s, includeGlobalState: true}
                """, Restore.class);
        world.cluster.marks.put("restore-other", junk);
        assertThat(earlier(recovery).refusal()).isEmpty();

        world.cluster.marks.put(StoredSamples.text("restore.name.recovery"), junk);

        assertThatThrownBy(() -> earlier(recovery))
                .isInstanceOf(WaitingException.class)
                .hasMessageContaining("DELETE /_component_template/shardwright-restore-es-recovery-0123456789-1-");
    }

    @ParameterizedTest
    @MethodSource("dev.shardwright.snapshot.FakeMarks#junk")
    void unreadableMarkDoesNotShowThatTheGlobalStateWasRestored(String junk) {
        world.at(RestoreStatus.Step.Preparing, record);
        world.cluster.marks.put(RestoreMark.name(world.resource), junk);

        assertThatThrownBy(new RestoredState(cluster, world.resource, record)::hasMark)
                .isInstanceOf(FailedException.class)
                .hasMessageContaining("cannot be read");
    }

    @Test
    void markThatFitsIntoNoStatusIsNamed() {
        world.cluster.marks.put("a", "small");
        world.cluster.marks.put("large", "x".repeat(5_000_000));

        assertThatThrownBy(() -> earlier(world.resource))
                .isInstanceOf(WaitingException.class)
                .hasMessageContaining("shardwright-large");
    }
}
