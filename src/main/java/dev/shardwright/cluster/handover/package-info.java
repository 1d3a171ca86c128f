/**
 * A planned switch to a standby: the cluster refuses writes, takes a last backup that has each confirmed one, and stops writing to
 * its repositories. Begin at {@link Handovers}.
 */
package dev.shardwright.cluster.handover;
