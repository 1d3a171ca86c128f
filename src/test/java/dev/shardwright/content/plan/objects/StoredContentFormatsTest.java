package dev.shardwright.content.plan.objects;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.snapshot.StoredSamples;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What releases have stored for ClusterContents. */
class StoredContentFormatsTest {
    @Test
    void recordWithGuardedAliases() {
        Map<String, String> marks = Map.of(StoredSamples.text("content.name"), StoredSamples.text("content.mark"));

        ContentRecord record = ContentRecord.in(marks).getFirst();

        assertThat(record.guardedAliases()).containsExactly("orders");
        StoredSamples.assertWritten("content.mark", record.text());
    }

    @Test
    void recordWithMovesOfAliases() {
        Map<String, String> marks =
                Map.of(StoredSamples.text("content.name"), StoredSamples.text("content.mark.moves"));

        ContentRecord record = ContentRecord.in(marks).getFirst();

        assertThat(record.aliasMoves()).containsExactly(new AliasMove("orders", "orders-1", "u1/7", true, "u2/9"));
        StoredSamples.assertWritten("content.mark.moves", record.text());
    }
}
