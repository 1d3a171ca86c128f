package dev.shardwright.cluster.observation;

import java.time.Duration;

/**
 * How quickly a cluster has answered the last polls.
 *
 * @param isMasterSlow whether its master answers small requests late, and not only once
 * @param extraAge how much older than usual its facts can become until the next ones are there
 */
public record Pace(boolean isMasterSlow, Duration extraAge) {
    public static final Pace QUICK = new Pace(false, Duration.ZERO);

    /** An answer that takes longer is late. */
    public static final Duration IN_TIME = Duration.ofSeconds(5);
}
