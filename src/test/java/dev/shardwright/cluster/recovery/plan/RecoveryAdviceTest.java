package dev.shardwright.cluster.recovery.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.RecoveryStatus;
import dev.shardwright.api.RecoveryStatus.Paused;
import dev.shardwright.api.RecoveryStatus.State;
import dev.shardwright.api.snapshot.LeftOut;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.base.kubernetes.Message;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecoveryAdviceTest {
    private static final RecoveryStatus RESTORED = new RecoveryStatus(State.Restored, "es-recovery-1", "done");

    private static List<Restore> restoreWithout(List<LeftOut> parts) {
        Restore restore = new Restore();
        restore.getMetadata().setName("es-recovery-1");
        restore.getMetadata().setNamespace("shop");
        restore.setStatus(RestoreStatus.none().toBuilder()
                .snapshot("nightly")
                .leftOut(parts)
                .build());
        return List.of(restore);
    }

    @Test
    void wholeRecoveryNeedsNoAction() {
        assertThat(advice(RESTORED, Map.of(), restoreWithout(List.of()))).isEmpty();
    }

    @Test
    void pauseOfARunningRecoveryNeedsNoAction() {
        RecoveryStatus running =
                new RecoveryStatus(State.Restoring, "es-recovery-1", "").withPaused(List.of(Paused.values()));

        assertThat(advice(running, Map.of(), List.of())).isEmpty();
    }

    @Test
    void actionNamesTheFeatureItsPipelinesAndTheWayOut() {
        List<Restore> restores =
                restoreWithout(List.of(new LeftOut("enrich", null, "refused", List.of("add-user", "outer"))));

        assertThat(advice(RESTORED, Map.of(), restores))
                .singleElement()
                .asString()
                .contains("the feature enrich", "add-user, outer", "_execute", "restartTrigger", "snapshot nightly")
                .endsWith("kubectl delete esrestore es-recovery-1 -n shop");
    }

    @ParameterizedTest
    @ValueSource(strings = {".enrich-users-2", ".enrich-users-2-1777633200000"})
    void actionHasTheRequestThatRunsThePolicyBeforeTheRestart(String name) {
        List<Restore> restores = restoreWithout(List.of(new LeftOut("enrich", name, "absent", List.of("add-user"))));

        assertThat(advice(RESTORED, Map.of(), restores).getFirst())
                .containsSubsequence("add-user", "POST /_enrich/policy/users-2/_execute", "restartTrigger");
    }

    /** SLM, or the cluster that writes to the repository of a copy, can delete it. */
    @Test
    void actionDoesNotPromiseThatTheSnapshotStays() {
        List<Restore> restores = restoreWithout(List.of(LeftOut.ofData(".alerts", "refused")));

        assertThat(advice(RESTORED, Map.of(), restores).getFirst())
                .contains("snapshot nightly")
                .doesNotContain("keeps");
    }

    @Test
    void longListsLeaveRoomForTheCommandInACondition() {
        List<String> names = IntStream.range(0, 200)
                .mapToObj(i -> "a-long-name-".repeat(4) + i)
                .toList();
        List<Restore> restores = restoreWithout(names.stream()
                .map(name -> new LeftOut("enrich", name, "x".repeat(800), names))
                .toList());

        assertThat(advice(RESTORED, Map.of(), restores).getFirst())
                .hasSizeLessThan(1400)
                .contains("more");
    }

    private static List<String> advice(
            RecoveryStatus status, Map<RecoveryStatus.Paused, String> failures, List<Restore> restores) {
        return RecoveryAdvice.of(status, failures, restores).stream()
                .map(Message::text)
                .toList();
    }
}
