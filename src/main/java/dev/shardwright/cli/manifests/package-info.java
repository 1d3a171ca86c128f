/**
 * Reads the manifests that convert, preview and takeover get.
 *
 * <p>Begin at {@link ManifestFiles}.
 */
package dev.shardwright.cli.manifests;
