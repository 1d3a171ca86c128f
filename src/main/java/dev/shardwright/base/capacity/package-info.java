/**
 * Calculates whether a running cluster will soon lack disk space. It knows no resource. Autoscaling is in
 * {@code cluster.autoscaling}.
 *
 * <p>Begin at {@link CapacityRisk}.
 */
package dev.shardwright.base.capacity;
