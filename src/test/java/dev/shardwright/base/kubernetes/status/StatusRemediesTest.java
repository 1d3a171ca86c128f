package dev.shardwright.base.kubernetes.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.HasConditions;
import dev.shardwright.api.Remedy;
import dev.shardwright.api.content.ClusterContentStatus;
import dev.shardwright.api.kibana.KibanaStatus;
import dev.shardwright.api.lifecycle.IndexLifecycleStatus;
import dev.shardwright.api.snapshot.MigrationStatus;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepositoryStatus;
import dev.shardwright.api.snapshot.SnapshotScheduleStatus;
import dev.shardwright.api.snapshot.SnapshotStatus;
import dev.shardwright.api.user.ElasticUserStatus;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Remedies;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A status has exactly the remedies that its conditions name. */
class StatusRemediesTest {
    private static final KubernetesSerialization JSON = new KubernetesSerialization();
    private static final Remedy LOG = new Remedies("shop", "search").kubectl("To see its log", "logs", "search-0");
    private static final String QUOTED = "the log says: kubectl delete pvc -l app=x -n other";

    /** As e9a5979c wrote it. That release took commands from any text. */
    private static final String WITHOUT_DESCRIPTION = """
            {"conditions": [{"type": "Succeeded", "status": "False", "reason": "Rejected", "message": "%s"}],
             "remedies": [{"command": ["kubectl", "delete", "pvc", "-l", "app=x", "-n", "other"],
                           "text": "kubectl delete pvc -l app=x -n other"}]}""".formatted(QUOTED);

    private static Condition failed(Message message) {
        return Conditions.of(new Snapshot(), Instant.EPOCH, "Succeeded", "False", ConditionReason.Rejected, message);
    }

    private static SnapshotStatus stored(List<Condition> conditions) {
        SnapshotStatus status =
                SnapshotStatus.none().toBuilder().conditions(conditions).build();
        SnapshotStatus read = JSON.unmarshal(JSON.asJson(status), SnapshotStatus.class);
        assertThat(read).as("an unchanged status is not written again").isEqualTo(status);
        return read;
    }

    @Test
    void aQuotedCommandIsNoRemedy() {
        assertThat(stored(List.of(failed(Message.of(QUOTED, LOG)))).remedies()).containsExactly(LOG);
    }

    @Test
    void aConditionTakesItsRemediesIntoALaterStatus() {
        List<Condition> earlier =
                stored(List.of(failed(Message.of("it ends", LOG)))).conditions();

        assertThat(stored(earlier).remedies()).containsExactly(LOG);
    }

    @Test
    void aRemedyLeavesTheStatusWithItsCondition() {
        SnapshotStatus earlier = stored(List.of(failed(Message.of("it ends", LOG))));
        Condition next = failed(Message.of("the log says: " + LOG.sentence()));

        assertThat(earlier.toBuilder().conditions(List.of(next)).build().remedies())
                .isEmpty();
    }

    @Test
    void stalledHasTheRemediesOfTheResult() {
        Condition result = failed(Message.of("x".repeat(5000), LOG));
        Condition stalled =
                StalledRule.with(new Snapshot(), Instant.EPOCH, List.of(result)).getLast();

        assertThat(stalled.getType()).isEqualTo("Stalled");
        assertThat(stalled.getMessage()).isEqualTo(result.getMessage()).endsWith(LOG.sentence());
        assertThat(stored(List.of(stalled)).remedies()).containsExactly(LOG);
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                ClusterContentStatus.class,
                KibanaStatus.class,
                IndexLifecycleStatus.class,
                MigrationStatus.class,
                RestoreStatus.class,
                SnapshotRepositoryStatus.class,
                SnapshotScheduleStatus.class,
                SnapshotStatus.class,
                ElasticUserStatus.class
            })
    void remediesWithoutADescriptionOpenAndStayAsTheyAre(Class<? extends HasConditions> kind) {
        HasConditions status = JSON.unmarshal(WITHOUT_DESCRIPTION, kind);

        assertThat(status.remedies()).extracting(Remedy::text).containsExactly("kubectl delete pvc -l app=x -n other");
        assertThat(JSON.unmarshal(JSON.asJson(status), kind)).isEqualTo(status);
    }

    @Test
    void aRemedyWithoutADescriptionDoesNotGetIntoANewMessage() {
        SnapshotStatus earlier = JSON.unmarshal(WITHOUT_DESCRIPTION, SnapshotStatus.class);
        Condition next = failed(Message.of(earlier.conditions().getFirst()));

        assertThat(next.getMessage()).isEqualTo(QUOTED);
        assertThat(earlier.toBuilder().conditions(List.of(next)).build().remedies())
                .isEmpty();
    }
}
