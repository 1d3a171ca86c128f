/**
 * The requests of the command takeover.
 *
 * <p>Begin at {@link TakeoverApi}.
 */
package dev.shardwright.cli.takeover.client;
