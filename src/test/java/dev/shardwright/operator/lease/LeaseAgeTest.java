package dev.shardwright.operator.lease;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class LeaseAgeTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private Duration elapsed = Duration.ZERO;
    private Duration clockOffset = Duration.ZERO;
    private final LeaseAge age = new LeaseAge(
            () -> START.plus(elapsed).plus(clockOffset),
            () -> elapsed.toNanos(),
            LeaseTimes.DEFAULT.longestWithoutRenewal());

    @Test
    void holderStopsThreeSecondsBeforeAnUnrenewedLeaseExpires() {
        pass(12);
        assertThat(age.mayHaveExpired()).isFalse();

        pass(1);
        assertThat(age.mayHaveExpired()).isTrue();
    }

    @Test
    void slowRenewalCountsFromItsRequest() {
        pass(3);
        LeaseAge.Moment sent = age.now();
        pass(5);
        age.renewedAt(sent);

        pass(7);
        assertThat(age.mayHaveExpired()).isFalse();
        pass(1);
        assertThat(age.mayHaveExpired()).isTrue();
    }

    @Test
    void clockSetBackNeitherExtendsNorEndsTheLease() {
        clockOffset = Duration.ofHours(-1);
        pass(12);
        assertThat(age.mayHaveExpired()).isFalse();

        pass(1);
        assertThat(age.mayHaveExpired()).isTrue();
    }

    /** While a machine is suspended, only the wall clock advances. */
    @Test
    void leaseMayHaveExpiredAfterTheMachineWasSuspended() {
        clockOffset = Duration.ofMinutes(1);

        assertThat(age.mayHaveExpired()).isTrue();
    }

    private void pass(int seconds) {
        elapsed = elapsed.plusSeconds(seconds);
    }
}
