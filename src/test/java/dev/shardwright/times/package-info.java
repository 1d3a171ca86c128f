/**
 * Measures the processor time of each test class, for make test.
 *
 * <p>Begin at {@link ClassTimesListener}.
 */
package dev.shardwright.times;
