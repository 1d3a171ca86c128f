package dev.shardwright.compatibility;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Compares docs/labels.md with the keys of labels, annotations and finalizers in the compiled operator. */
class LabelsPageTest {
    private static final String KEY =
            "(?:[a-z-]+\\.)*(?:shardwright\\.dev|kubernetes\\.io|velero\\.io)/(?!v\\d)[\\w.-]*";

    /** A key in code font. A placeholder follows if the code has only the prefix. */
    private static final Pattern DOCUMENTED = Pattern.compile("`(" + KEY + ")(?:<\\w+>)?`");

    /** A type of Secret, and the prefix of all keys of the operator. */
    private static final Set<String> NOT_KEYS = Set.of("kubernetes.io/basic-auth", "shardwright.dev/");

    @Test
    void eachKeyOfTheCodeIsInATable() throws IOException {
        Set<String> keys = keysOfTheCode();

        assertThat(keys).contains("shardwright.dev/cluster", "shardwright.dev/restore", "migration.shardwright.dev/");
        Set<String> documented = keysOfThePage();
        assertThat(keys)
                .filteredOn(key -> !documented.contains(key))
                .as("missing in docs/labels.md")
                .isEmpty();
    }

    @Test
    void eachKeyOfTheOperatorInATableIsInTheCode() throws IOException {
        assertThat(keysOfThePage())
                .filteredOn(key -> key.contains("shardwright.dev/"))
                .isSubsetOf(keysOfTheCode());
    }

    private static Set<String> keysOfTheCode() throws IOException {
        Pattern key = Pattern.compile(KEY);
        return CompiledTexts.ofClasses(Path.of("target/classes")).stream()
                .flatMap(Set::stream)
                .filter(key.asMatchPredicate())
                .filter(text -> !NOT_KEYS.contains(text))
                .collect(toSet());
    }

    private static Set<String> keysOfThePage() throws IOException {
        return Files.readAllLines(Path.of("docs/labels.md")).stream()
                .filter(line -> line.startsWith("| `"))
                .map(row -> row.substring(0, row.indexOf(" | ")))
                .flatMap(firstCell -> DOCUMENTED.matcher(firstCell).results())
                .map(match -> match.group(1))
                .collect(toSet());
    }
}
