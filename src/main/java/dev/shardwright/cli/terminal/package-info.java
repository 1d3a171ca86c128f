/**
 * What all commands need of the user's computer: streams, files, Ctrl-C, and text that is safe in a terminal or a shell.
 *
 * <p>Begin at {@link Computer}.
 */
package dev.shardwright.cli.terminal;
