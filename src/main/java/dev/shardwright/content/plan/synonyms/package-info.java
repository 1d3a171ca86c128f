/**
 * The synonym sets of a ClusterContent: their form, and what names them. They have no metadata for the owner.
 *
 * <p>Begin at {@link SynonymSets}.
 */
package dev.shardwright.content.plan.synonyms;
