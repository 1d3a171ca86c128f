/**
 * The commands status and version. They read only Kubernetes.
 *
 * <p>Begin at {@link StatusCommand}.
 */
package dev.shardwright.cli.status;
