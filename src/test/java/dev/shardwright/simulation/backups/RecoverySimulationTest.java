package dev.shardwright.simulation.backups;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.LicenseStatus;
import dev.shardwright.cluster.security.LicenseState;
import dev.shardwright.fakes.StoredMessages;
import dev.shardwright.simulation.NoOperatorLog;
import dev.shardwright.simulation.backups.RecoveryStory.Plot;
import dev.shardwright.times.SuiteShare;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("simulation")
@ExtendWith(NoOperatorLog.class)
@Execution(ExecutionMode.CONCURRENT)
class RecoverySimulationTest {
    /** Most writes are the same in all plots, so {@code make test} divides a share of the moments among them. */
    @ParameterizedTest
    @EnumSource
    void operatorIsKilledAtEachWrite(Plot plot) {
        int moments = new RecoveryStory(plot, 0).simulate().moments.size();
        List<Plot> plots = SuiteShare.ALL ? List.of(plot) : List.of(Plot.values());
        for (int killAt = 1 + plots.indexOf(plot); killAt <= moments; killAt += plots.size() * SuiteShare.step(4)) {
            assertThat(new RecoveryStory(plot, killAt).simulate().moments).hasSizeGreaterThanOrEqualTo(killAt);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void restoreWaitsOnlyForTheAttemptToInstallTheLicense(boolean isPending) {
        LicenseState basic = new LicenseState(Optional.of(new LicenseStatus("basic", null, false)), isPending);
        assertThat(new RecoveryStory(Plot.Undisturbed, 0).beginsWith(basic)).isEqualTo(!isPending);
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @EnumSource
    void userCanStopLifecyclesAfterwards(Plot plot) {
        assertThat(new RecoveryStory(plot, 0).simulate().startsStoppedLifecycles())
                .isFalse();
    }

    @Test
    void noControllerWaitsForATimer() {
        assertThat(new RecoveryStory(Plot.Undisturbed, 0).simulate().handOvers())
                .isLessThan(Duration.ofSeconds(1));
    }

    @Test
    void noDecisionReadsAStoredMessage() {
        for (Plot plot : SuiteShare.ALL ? List.of(Plot.values()) : List.of(Plot.UserRepeatsAFailedAttempt)) {
            // The first story also takes the snapshot that all of them share, so both are created beforehand.
            Iterator<RecoveryStory> stories = List.of(new RecoveryStory(plot, 0), new RecoveryStory(plot, 0))
                    .iterator();
            StoredMessages.assertNotRead(plot.name(), () -> stories.next().simulate());
        }
    }
}
