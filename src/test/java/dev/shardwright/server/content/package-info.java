/** ClusterContents and their copies of indices. Begin at {@link CopyOfAnIndexTest}. */
package dev.shardwright.server.content;
