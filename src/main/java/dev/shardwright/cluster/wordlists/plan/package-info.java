/**
 * Which files the analyzers of an index need, and from where a new pod gets them.
 *
 * <p>Begin at {@link AnalysisChain} or {@link FileSource}.
 */
package dev.shardwright.cluster.wordlists.plan;
