/**
 * Notices that a snapshot has much less data than earlier ones, so that retention keeps those in case data was deleted
 * by mistake.
 *
 * <p>Begin at {@link FullerRunRule}. {@link Amounts} decides what counts as a drop.
 */
package dev.shardwright.snapshot.datadrop;
