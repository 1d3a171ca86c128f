/**
 * Reaches Elasticsearch or Kibana through a forwarded port: the commands es and connect.
 *
 * <p>Begin at {@link ServiceAccess}.
 */
package dev.shardwright.cli.connection;
