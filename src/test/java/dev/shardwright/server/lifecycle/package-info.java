/** IndexLifecycles. Begin at {@link KeptIndicesTest}. */
package dev.shardwright.server.lifecycle;
