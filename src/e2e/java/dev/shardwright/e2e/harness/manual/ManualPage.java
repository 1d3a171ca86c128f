package dev.shardwright.e2e.harness.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.e2e.harness.Command;
import dev.shardwright.e2e.harness.TestNamespace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** A page of the manual, whose code blocks a test uses. */
public record ManualPage(String text) {
    private static final Pattern BLOCK = Pattern.compile("(?s)```\\w+\n(.*?)```");

    public static ManualPage read(String path) throws IOException {
        return new ManualPage(Files.readString(Path.of(path)));
    }

    /** Returns a copy with a value of the test in place of one of the example, which the page must have. */
    public ManualPage with(String example, String value) {
        assertThat(text).contains(example);
        return new ManualPage(text.replace(example, value));
    }

    /** The page with this version of Elasticsearch in its manifests. */
    public ManualPage withVersion(String version) {
        return new ManualPage(text.replaceAll("version: [0-9]+\\.[0-9]+\\.[0-9]+", "version: " + version));
    }

    /** The only block that contains these words. */
    public String block(String words) {
        List<String> found = BLOCK.matcher(text)
                .results()
                .map(block -> block.group(1).stripIndent())
                .filter(block -> block.contains(words))
                .toList();
        assertThat(found).as("the blocks with " + words).hasSize(1);
        return found.getFirst();
    }

    /** Runs the commands of the block with these words in a namespace, and returns what they print. */
    public String run(String words, TestNamespace namespace) {
        return Command.run("bash", "-ec", block(words).replace("kubectl ", "kubectl -n " + namespace.name() + " "));
    }
}
