package dev.shardwright.e2e.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.lifecycle.DeletedIndex;
import dev.shardwright.e2e.harness.Disturbs;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.OwnOperator;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.run.Disturbance;
import io.fabric8.kubernetes.api.model.Event;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The operator is killed at random moments while it processes many old indices. */
@EndToEnd
@OwnOperator
@Disturbs({Disturbance.HOSTS, Disturbance.OPERATOR})
@DisplayName("Index lifecycle, operator killed")
@Tag("full")
class OperatorKilledDuringLifecycleTest {
    /** Each is read back first, so these deletions last through all kills. */
    private static final int DELETED = 8;

    @Test
    @DisplayName("index lifecycle, operator killed: nothing is done twice, and nothing is skipped")
    void eachIndexOnce(TestNamespaces namespaces, Operator operator) throws InterruptedException {
        operator.awaitReady();
        TestNamespace namespace = namespaces.open("aging-killed");
        OldIndices old = OldIndices.withRepository(namespace);
        List<String> gone = IntStream.range(0, DELETED)
                .mapToObj(i -> old.create(400 + i, 1, 1 + i))
                .toList();
        String closed = old.create(60, 1, 5);
        String merged = old.create(3, 8, 50);
        old.takeOneSnapshot(namespace);
        old.manage();

        // The merge is the last change, so a later kill would interrupt nothing.
        for (int kill = 0; kill < 8 && old.segments(merged) != 1; kill++) {
            Thread.sleep(ThreadLocalRandom.current().nextLong(200, 4_000));
            operator.killAndAwaitNext();
        }
        old.await("all deleted", Duration.ofMinutes(8), status -> status.deletions() >= DELETED);
        old.await(
                "the others closed and merged",
                OldIndices.SOON,
                status -> old.state(closed).equals("close") && old.segments(merged) == 1);

        assertThat(old.status().deleted()).extracting(DeletedIndex::index).containsExactlyInAnyOrderElementsOf(gone);
        assertThat(namespace
                        .client()
                        .v1()
                        .events()
                        .inNamespace(namespace.name())
                        .list()
                        .getItems())
                .filteredOn(event -> "IndexDeleted".equals(event.getReason()))
                .extracting(Event::getMessage)
                .hasSize(DELETED)
                .doesNotHaveDuplicates();
    }
}
