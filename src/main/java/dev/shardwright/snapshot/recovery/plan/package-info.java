/** The decisions of an attempt. Begin at {@link RecoveryRecord}, which stores them. */
package dev.shardwright.snapshot.recovery.plan;
