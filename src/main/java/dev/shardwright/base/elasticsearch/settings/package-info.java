/**
 * The cluster settings that the operator holds for a time, and gives back. Begin at {@link HeldSettings}.
 * {@link PartialResults} has those that decide what a search returns.
 */
package dev.shardwright.base.elasticsearch.settings;
