package dev.shardwright.migration.plan;

import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.selection.IlmNames;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides which copies a Migration may delete. When ILM has shrunk or downsampled an index, it deletes that index, and gives
 * its name as an alias to the new one. The earlier copy has that name, and a pattern would find its documents twice.
 */
public final class ReplacedIndexRule {
    private ReplacedIndexRule() {}

    /**
     * The names of the indices that ILM has replaced. A name alone does not show this, because a shrink can fail or be made
     * by a user. The alias does: it cannot exist beside the index.
     *
     * @param selected the indices of the source that the next round copies
     */
    public static Set<String> replaced(List<IndexDetails> selected) {
        Set<String> replaced = new TreeSet<>();
        for (IndexDetails index : selected) {
            IlmNames.earlier(index.name(), false).stream()
                    .filter(index.aliases()::contains)
                    .forEach(replaced::add);
        }
        return replaced;
    }
}
