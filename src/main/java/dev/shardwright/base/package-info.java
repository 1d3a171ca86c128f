/**
 * What the features and the commands stand on. Nothing here uses a feature.
 *
 * <ul>
 *   <li>{@code base.kubernetes}: names and labels, caches, writes, conditions and events
 *   <li>{@code base.elasticsearch}: each request to Elasticsearch, and how its answer is read
 *   <li>{@code base.connection}: how a resource finds its cluster and connects to it
 *   <li>{@code base.workflow}: runs the long work of a resource as sequential code
 *   <li>{@code base.integrity}: whether a snapshot or a repository can be trusted
 *   <li>{@code base.certificates}: creates and checks X.509 certificates
 *   <li>{@code base.capacity}: sizes in bytes, and when a disk will be full
 *   <li>{@code base.util}: texts for messages, JSON, digests and pauses, with no knowledge of Kubernetes or Elasticsearch
 *   <li>{@code base.version}: the version of this build
 * </ul>
 */
package dev.shardwright.base;
