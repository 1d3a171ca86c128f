/**
 * Applies the operator's rules to a spec without a request, for preview and convert.
 *
 * <p>Begin at {@link SuppliedSecrets} for a cluster, or at the check of another kind, such as {@link KibanaSpecCheck}.
 */
package dev.shardwright.cli.validation;
