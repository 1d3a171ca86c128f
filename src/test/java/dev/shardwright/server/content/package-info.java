/** ClusterContents and their copies of indices. Begin at {@link ClusterContentTest}. */
package dev.shardwright.server.content;
