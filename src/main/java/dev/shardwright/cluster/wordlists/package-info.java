/**
 * Checks the files that analyzers name, such as synonyms and stop words. A node reads them when it opens an index, so a
 * mistake in one shows only after a restart.
 *
 * <p>Begin at {@link WordListCheck}.
 */
package dev.shardwright.cluster.wordlists;
