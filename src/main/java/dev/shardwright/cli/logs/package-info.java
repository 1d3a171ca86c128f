/**
 * The command logs.
 *
 * <p>Begin at {@link LogsCommand}.
 */
package dev.shardwright.cli.logs;
