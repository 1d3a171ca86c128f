package dev.shardwright.connection;

import dev.shardwright.elasticsearch.target.Target;

/**
 * The address and the credentials of a cluster.
 *
 * @param name identifies the cluster, also in messages: the namespace and name of an ElasticCluster, or a URL
 * @param target the address and the credentials for requests
 */
public record ClusterEndpoint(String name, Target target) {}
