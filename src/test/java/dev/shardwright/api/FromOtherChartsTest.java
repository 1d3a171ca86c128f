package dev.shardwright.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class FromOtherChartsTest {
    private static final Path DOCS = Path.of("docs");
    private static final Pattern CODE = Pattern.compile("`([a-zA-Z.\\[\\]]+)`");

    @Test
    @DisplayName("docs/from-other-charts.md names fields that exist")
    void fieldsExist() throws IOException {
        String reference = Files.readString(DOCS.resolve("reference.md"));
        String page = Files.readString(DOCS.resolve("from-other-charts.md"));
        String table = page.substring(page.indexOf("| here | ECK"), page.indexOf("These need no setting here"));
        List<String> fields = table.lines()
                .skip(2)
                .filter(row -> row.startsWith("|"))
                .map(row -> row.split("[|]", -1)[1])
                .flatMap(cell -> CODE.matcher(cell).results().map((MatchResult m) -> m.group(1)))
                .toList();
        assertThat(fields).hasSizeGreaterThan(25).allSatisfy(field -> assertThat(reference)
                .contains("`spec." + field + "`"));
    }
}
