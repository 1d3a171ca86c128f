/** The restore with {@code conflict: Replace}. Begin at {@link ReplacingRestore}. */
package dev.shardwright.snapshot.restore.replacing;
