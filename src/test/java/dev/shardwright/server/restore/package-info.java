/** Restores into one node. Begin at {@link RestoreCoverageTest}. */
package dev.shardwright.server.restore;
