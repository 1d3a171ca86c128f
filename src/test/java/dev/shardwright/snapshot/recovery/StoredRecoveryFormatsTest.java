package dev.shardwright.snapshot.recovery;

import static dev.shardwright.snapshot.StoredSamples.assertWritten;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.shardwright.api.StandbyStatus;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.util.Json;
import dev.shardwright.fakes.FakeElasticsearch;
import dev.shardwright.snapshot.FakeMarks;
import dev.shardwright.snapshot.StoredSamples;
import dev.shardwright.snapshot.steps.KeptRuns;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What releases have stored during a recovery, or during its drill. */
class StoredRecoveryFormatsTest {
    @Test
    void annotations() {
        assertWritten(
                "recovery.annotations",
                String.join(" ", Labels.ISOLATED, Labels.COPY_OF, Restore.OF_RECOVERY_POINT, Labels.LEFT_OUT_FEATURES));
    }

    /** The end of a pause removes only the values that it knows. Any other would stay in the cluster. */
    @Test
    void settingsOfThePause() {
        for (String setting : StoredSamples.text("recovery.pause").split(" ", -1)) {
            String[] parts = setting.split("=", -1);
            assertThat(RecoveryPause.value(parts[0])).as(setting).contains(parts[1]);
        }
    }

    @Test
    void pauseThatAnEarlierReleaseHasBegunIsContinuedAndEnded() {
        FakeElasticsearch cluster = new FakeElasticsearch();
        for (String setting : StoredSamples.text("recovery.pause").split(" ", -1)) {
            String[] parts = setting.split("=", -1);
            cluster.transientSettings.put(parts[0], new TextNode(parts[1]));
        }
        cluster.transientSettings.remove(RecoveryPause.CLOSING);

        RecoveryPause.begin(FakeMarks.in(cluster), false);
        RecoveryPause.removeSettings(FakeMarks.in(cluster));

        assertThat(cluster.transientSettings).isEmpty();
    }

    @Test
    void annotationsOfAStandby() {
        assertWritten(
                "standby.annotations",
                String.join(
                        " ", Restore.STANDBY, Restore.CLUSTER_DIGEST, Restore.CONTINUES, StandbyStatus.PROMOTE_AS_IS));
    }

    @Test
    void promotionEndsTheStoredPauseOfAStandby() {
        FakeElasticsearch standby = new FakeElasticsearch();
        Json.parse(StoredSamples.text("standby.settings"))
                .orElseThrow()
                .properties()
                .forEach(setting -> standby.persistentSettings.put(setting.getKey(), setting.getValue()));
        assertThat(StandbyPause.isHeld(FakeMarks.in(standby))).isTrue();

        RecoveryPause.removeSettings(FakeMarks.in(standby));

        assertThat(standby.persistentSettings)
                .isEqualTo(Map.of("data_streams.lifecycle.poll_interval", new TextNode("5m")));
    }

    @Test
    void runsThatAUserHasKept() {
        assertThat(StoredSamples.read("keptRuns.mark", KeptRuns.class).contains("nightly-20260501-1200"))
                .isTrue();
    }
}
