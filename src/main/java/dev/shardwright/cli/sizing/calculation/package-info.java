/**
 * Calculates how many nodes, disks and shards some data needs.
 *
 * <p>Begin at {@link CapacityRules}, which has the limits. {@link TimeBasedData} and {@link SearchData} are the two
 * kinds of workloads, and {@link WorkingInput} finds input for one that is refused.
 */
package dev.shardwright.cli.sizing.calculation;
