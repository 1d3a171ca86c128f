/**
 * How the client in Java reaches Kubernetes as kubectl would, and Elasticsearch through port-forwards.
 *
 * <p>Begin at {@link Kubeconfig}. {@link JsonRequests} sends the requests.
 */
package dev.shardwright.cli.kubeconfig;
