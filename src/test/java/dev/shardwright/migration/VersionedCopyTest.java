package dev.shardwright.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.fakes.FakeIndex;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the operator does so that the Job can write documents with their versions. */
class VersionedCopyTest {
    private static final String GC_DELETES = "index.gc_deletes";

    private final DocumentWorld world = new DocumentWorld(1, "cutover: {move: Proceed}");

    @ParameterizedTest
    @CsvSource({"false,", "false, 1h", "true,", "true, 1h", "true, 0ms"})
    void aCopyForgetsDeletionsDuringEachOrderAndThenGetsItsOwnTime(boolean isOfUser, String time) {
        FakeIndex decides = isOfUser
                ? world.target.add(new FakeIndex("logs", "theirs", 2, Map.of()))
                : world.source.indices.get("logs");
        Optional.ofNullable(time).ifPresent(value -> decides.settings.put(GC_DELETES, value));
        List<String> duringOrders = new ArrayList<>();
        world.afterOrder = order -> {
            duringOrders.add(world.target.indices.get("logs").settings.get(GC_DELETES));
            if (order.number() == 2) {
                world.sourceLayouts
                        .mappingsOf(world.source.indices.get("logs"))
                        .withObject("/properties/added")
                        .put("type", "long");
            }
        };

        assertThat(world.run(120).result()).startsWith("True Switched");

        assertThat(duringOrders).containsOnly("0ms");
        assertThat(world.target.indices.get("logs").settings.get(GC_DELETES)).isEqualTo(time);
    }

    @Test
    void noRoundBeginsWhileTheTargetStillWorksOnAWriteToACopy() {
        world.targetLayouts.beingWritten.addAll(List.of("logs", "unrelated"));
        List<Integer> orders = new ArrayList<>();
        world.afterOrder = order -> orders.add(order.number());

        assertThat(world.run(120).result()).contains("write request", "logs").doesNotContain("unrelated");
        assertThat(orders).containsExactly(1, 2);

        world.targetLayouts.beingWritten.remove("logs");
        assertThat(world.run(120).result()).startsWith("True Switched");
    }
}
