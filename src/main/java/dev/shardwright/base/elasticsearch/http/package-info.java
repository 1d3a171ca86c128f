/**
 * Sends requests: the choice of a node, the time limits, and the translation of errors. Only the clients of
 * Elasticsearch may use it.
 *
 * <p>Begin at {@link ClusterClient}. {@link NodeClient} sends one request, and {@link Limits} has the timeouts.
 */
package dev.shardwright.base.elasticsearch.http;
