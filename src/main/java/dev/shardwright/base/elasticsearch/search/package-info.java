/** The cluster settings that decide what a search returns. Begin at {@link PartialResults}. */
package dev.shardwright.base.elasticsearch.search;
