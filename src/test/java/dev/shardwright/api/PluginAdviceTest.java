package dev.shardwright.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Advice is printed below its message, so it must say something else. RecipesTest checks that its commands exist. */
class PluginAdviceTest {
    private static final Pattern POINTER =
            Pattern.compile("(?i)\\bthe message\\b|\\bsee (the|its) reason\\b|\\|see (the )?\\w+( \\|)?$");
    private static final List<String> ADVICE = PluginAdvice.table().lines().toList();

    @Test
    void noHelpTextOnlyPointsToAnother() {
        assertThat(ADVICE).filteredOn(POINTER.asPredicate()).isEmpty();
        assertThat(ReasonTables.all().values().stream().flatMap(String::lines))
                .extracting(row -> row.replaceFirst(".* \\| (?=.)", "|").replace("`", ""))
                .filteredOn(POINTER.asPredicate())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "see the message",
                "wait. The message says why",
                "see Stalled",
                "see the cluster",
                "see its reason"
            })
    void aPointerIsRecognized(String help) {
        assertThat("advice|Ready|Reason|" + help).containsPattern(POINTER);
    }

    @Test
    void aCommandEndsItsSentenceWithTheNamespace() {
        assertThat(ADVICE)
                .filteredOn(row -> row.contains("kubectl "))
                .isNotEmpty()
                .allMatch(row -> row.matches(".*(: |run |with )`kubectl .* -n <namespace>`($|\\. .*)"));
    }

    @Test
    void aRequestToElasticsearchIsACommand() {
        assertThat(ADVICE).noneMatch(row -> row.matches(".*(?<!es <cluster>) (GET|PUT|POST|DELETE) .*"));
    }

    @Test
    void eachPlaceholderHasAValueForItsKind() {
        assertThat(ADVICE).noneMatch(row -> row.matches(".*<(?!(name|namespace|cluster|repository)>).*"));
        assertThat(ADVICE)
                .filteredOn(row -> row.contains("<repository>"))
                .allMatch(row -> row.matches("advice\\|(Snapshot|SnapshotSchedule|Restore)\\|.*"));
    }
}
