/**
 * Runs the real workflows against one real Elasticsearch, without Kubernetes. Begin at {@link ServerTest} and
 * {@link Site}. The tests are in the packages below, one for each feature.
 */
package dev.shardwright.server;
