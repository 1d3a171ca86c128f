/**
 * Finds the command of a line, and has the help and the completion. The options of convert and takeover are here too.
 *
 * <p>Begin at {@link RootCommand}. {@link CommandName} lists all commands.
 */
package dev.shardwright.cli.command;
