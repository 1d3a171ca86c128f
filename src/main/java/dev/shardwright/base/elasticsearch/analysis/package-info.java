/**
 * Requests about the analyzers of indices.
 *
 * <p>Begin at {@link AnalysisApi}.
 */
package dev.shardwright.base.elasticsearch.analysis;
