/**
 * The options and the output of the command plan.
 *
 * <p>Begin at {@link PlanCommand}.
 */
package dev.shardwright.cli.sizing;
