/**
 * The options of the command preview, and the files and kustomizations that it reads.
 *
 * <p>Begin at {@link PreviewCommand}.
 */
package dev.shardwright.cli.preview.input;
