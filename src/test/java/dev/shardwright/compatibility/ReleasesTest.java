package dev.shardwright.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReleasesTest {
    @Test
    void aReleaseAddsOnlyItsDifferencesAndStaysAsItWas(@TempDir Path folder) throws IOException {
        List<String> first = List.of("alert A: summary", "alert B", "field K/v1.spec: type=object");
        List<String> second = List.of("alert A: runbook summary", "field K/v1.spec: type=object");
        Releases releases = new Releases(Files.createFile(folder.resolve("releases.txt")));

        releases.add("one", Offer.of(first));
        String before = Files.readString(releases.file());
        releases.add("two", Offer.of(second));
        releases.add("three", Offer.of(second));

        assertThat(releases.file()).hasContent(before + "\n[two]\nalert A: runbook summary\n-alert B\n\n[three]\n");
        assertThat(releases.offer("one").lines()).isEqualTo(first);
        assertThat(releases.offer("three").lines()).isEqualTo(second);
        assertThatThrownBy(() -> releases.add("two", Offer.of(first))).hasMessageContaining("already has two");
    }
}
