/** ClusterContents and their copies of indices. */
package dev.shardwright.server.content;
