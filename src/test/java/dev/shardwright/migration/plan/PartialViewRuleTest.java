package dev.shardwright.migration.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.inventory.InventoryApi.Grant;
import dev.shardwright.migration.plan.check.PartialViewRule;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PartialViewRuleTest {
    /** Each entry has a pattern, a privilege, and what it hides. */
    @ParameterizedTest
    @CsvSource({
        "* read documents,                       true",
        "ord* all fields,                        true",
        "/o.*/ read fields,                      true",
        "* read fields; * manage nothing,        true",
        "* indices:data/read/* documents,        true",
        "* read nothing,                         false",
        "logs read documents; * read nothing,    false",
        "* read documents; orders read nothing,  false",
        "* read documents; orders read fields,   false",
        "logs read documents,                    false"
    })
    void anIndexIsLimitedIfEachEntryThatReadsItHasTheLimit(String entries, boolean isLimited) {
        List<Grant> grants = Stream.of(entries.split("; ", -1))
                .map(entry -> entry.split(" ", -1))
                .map(words -> new Grant(
                        List.of(words[0]), List.of(words[1]), words[2].equals("documents"), words[2].equals("fields")))
                .toList();
        assertThat(PartialViewRule.limited(List.of("orders"), grants)).hasSize(isLimited ? 1 : 0);
    }
}
