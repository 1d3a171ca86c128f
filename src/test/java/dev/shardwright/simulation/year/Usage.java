package dev.shardwright.simulation.year;

import java.util.function.Consumer;

/**
 * An ordinary way to use a cluster.
 *
 * @param accident the one that ends its year
 * @param story applies the manifests, and plans the work of the year
 */
record Usage(String name, Accident accident, Consumer<Year> story) {
    @Override
    public String toString() {
        return name;
    }
}
