/**
 * What a ClusterContent does to those who use the cluster: bodies that would change their meaning, advice for refusals,
 * the warnings of Elasticsearch, and whether applied objects can be used.
 *
 * <p>Begin at {@link UsableRule}.
 */
package dev.shardwright.content.plan.effect;
