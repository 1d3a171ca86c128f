package dev.shardwright.e2e.endurance;

import java.util.List;

/**
 * The pools of a run. Users scale and rename the last pool, which has the data.
 *
 * @param manifest its name in resources/clusters
 * @param fewest   the data nodes at the beginning
 * @param more     the numbers to which they grow
 */
record Layout(String manifest, int fewest, List<Integer> more) {

    private static final Layout SAME_ROLES = new Layout("mixed", 3, List.of(4, 4, 5));
    private static final Layout DEDICATED_MASTERS = new Layout("five", 2, List.of(3));

    static Layout of(long seed) {
        return seed % 2 == 0 ? DEDICATED_MASTERS : SAME_ROLES;
    }
}
