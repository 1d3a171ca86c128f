/**
 * Predicts for the command preview how far a change gets without a user, by planning it against the cluster as it will
 * be.
 *
 * <p>Begin at {@link Outlook}.
 */
package dev.shardwright.cli.preview.outlook;
