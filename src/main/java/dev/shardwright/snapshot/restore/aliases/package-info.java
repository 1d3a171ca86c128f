/** Keeps restored indices out of the aliases that clients use. Begin at {@link LeftOutAliases}. */
package dev.shardwright.snapshot.restore.aliases;
