/**
 * Keeps make test short: chooses its share of large tests, and measures the processor time of each class.
 *
 * <p>Begin at {@link SuiteShare} or {@link ClassTimesListener}.
 */
package dev.shardwright.times;
