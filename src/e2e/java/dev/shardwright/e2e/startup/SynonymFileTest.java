package dev.shardwright.e2e.startup;

import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.versions.NeedsModules;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The story of {@link WordListsTest} with Elastic's filter for synonyms. */
@EndToEnd
@DisplayName("A file of synonyms")
@Tag("full")
class SynonymFileTest {
    @Test
    @NeedsModules("analysis-common")
    @DisplayName("a typo in a synonym holds the restart, and is named with its line")
    void typo(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        WordListsTest.breakAndCorrect(
                namespaces.open("synonyms"),
                "{\"type\": \"synonym\", \"synonyms_path\": \"analysis/w.txt\"}",
                "data: {w.txt: \"a, b\\nfridge => => cooler\"}",
                "Invalid synonym rule at line 2");
    }
}
