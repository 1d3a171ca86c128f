/**
 * The commands that change a field of a resource, and wait for the operator.
 *
 * <p>Begin at {@link ChangingCommand}.
 */
package dev.shardwright.cli.change;
