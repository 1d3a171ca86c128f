/**
 * The command why. It shows what the status says, and decides nothing about a cluster.
 *
 * <p>Begin at {@link WhyCommand}.
 */
package dev.shardwright.cli.why;
