package dev.shardwright.operator;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LeaseWatchdogTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private Duration elapsed = Duration.ZERO;
    private Duration clockOffset = Duration.ZERO;
    private Optional<Instant> renewed = Optional.of(START);
    private boolean refused;
    private boolean hangs;
    private Duration answersAfter = Duration.ZERO;
    private int reads;
    private int exits;
    private final LeaseWatchdog watchdog =
            new LeaseWatchdog(this::now, () -> elapsed.toNanos(), this::read, this::run, () -> exits++);

    private Instant now() {
        return START.plus(elapsed).plus(clockOffset);
    }

    private Optional<Instant> read() {
        reads++;
        elapsed = elapsed.plus(answersAfter);
        if (refused) {
            throw new IllegalStateException("503");
        }
        return renewed;
    }

    private void run(Runnable task) {
        if (!hangs) {
            task.run();
        }
    }

    @Test
    void doesNotExitWhileTheLeaseIsRenewed() {
        for (int second = 1; second <= 60; second++) {
            renew();
            seconds(1);
        }
        assertThat(exits).isZero();
        assertThat(reads).as("one read every three seconds").isEqualTo(20);
    }

    @Test
    void exitsBeforeAnUnrenewedLeaseExpires() {
        seconds(12);
        assertThat(exits).isZero();
        seconds(1);
        assertThat(exits).isOne();
    }

    /** A lease that cannot be read counts as not renewed. */
    @Test
    void exitsWhenTheLeaseCannotBeRead() {
        refused = true;
        renew();
        seconds(13);
        assertThat(exits).isOne();
    }

    @Test
    void exitsWhenAnotherReplicaHoldsTheLease() {
        renewed = Optional.empty();
        seconds(13);
        assertThat(exits).isOne();
    }

    /** A connection that hangs does not mean that the lease has expired. */
    @Test
    void readsAgainWhenAReadHangs() {
        hangs = true;
        seconds(10);
        hangs = false;
        renew();
        seconds(1);
        renew();
        seconds(9);
        assertThat(exits).isZero();
    }

    @Test
    void readsEverySecondWhenTheRenewalIsOverdue() {
        seconds(6);
        assertThat(reads).isEqualTo(2);
        seconds(4);
        assertThat(reads).isEqualTo(6);
    }

    @Test
    void ageOfASlowResponseCountsFromTheRequest() {
        clockOffset = Duration.ofHours(-1);
        renewed = Optional.of(START.plusMillis(1));
        answersAfter = Duration.ofSeconds(11);
        seconds(1);
        answersAfter = Duration.ZERO;
        seconds(1);
        assertThat(exits).isZero();
        seconds(1);
        assertThat(exits).isOne();
    }

    @Test
    void clockSetBackDoesNotExtendTheLease() {
        clockOffset = Duration.ofHours(-1);
        seconds(12);
        assertThat(exits).isZero();
        seconds(1);
        assertThat(exits).isOne();
    }

    @Test
    void doesNotExitWhenTheClockIsSetBackAndTheLeaseIsRenewed() {
        seconds(3);
        clockOffset = Duration.ofHours(-1);
        for (int second = 0; second < 30; second++) {
            renew();
            seconds(1);
        }
        assertThat(exits).isZero();
    }

    /** While a machine is suspended, only the wall clock advances. */
    @Test
    void exitsAfterTheMachineWasSuspended() {
        clockOffset = Duration.ofMinutes(1);
        seconds(1);
        assertThat(exits).isOne();
    }

    private void renew() {
        renewed = Optional.of(now());
    }

    private void seconds(int seconds) {
        for (int i = 0; i < seconds; i++) {
            elapsed = elapsed.plusSeconds(1);
            watchdog.tick();
        }
    }
}
