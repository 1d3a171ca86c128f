/**
 * Tests on pods of ClusterContent.
 *
 * <p>Begin at {@link MappingChangeTest}.
 */
package dev.shardwright.e2e.content;
