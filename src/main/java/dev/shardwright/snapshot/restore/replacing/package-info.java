/** The restore that replaces existing indices. Begin at {@link ReplacingRestore}. */
package dev.shardwright.snapshot.restore.replacing;
