/**
 * The client of Elasticsearch. Each subject has a package with an interface (*Api), its requests (Http*) and the
 * readers of their answers (*Json): cluster, index, snapshot, definition, content and security.
 *
 * <p>Begin at {@link ElasticVersion} for versions, or at {@code base.elasticsearch.cluster} for the requests about
 * nodes and shards, and at {@code base.elasticsearch.data} for those of workflows. {@code base.elasticsearch.http}
 * sends all requests, and {@code base.elasticsearch.answer} has their results and errors.
 */
package dev.shardwright.base.elasticsearch;
