/**
 * The command console, which serves the pages in the resources of the jar to one browser.
 *
 * <p>Begin at {@link ConsoleCommand}.
 */
package dev.shardwright.cli.console;
