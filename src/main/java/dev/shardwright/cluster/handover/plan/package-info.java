/** When a handover begins and ends, and which backup has all writes. Begin at {@link HandoverRule}. */
package dev.shardwright.cluster.handover.plan;
