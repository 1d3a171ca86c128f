/**
 * Checks that what the last release has offered still exists: see docs/compatibility.md.
 *
 * <p>Begin at {@link CompatibilityTest}.
 */
package dev.shardwright.compatibility;
