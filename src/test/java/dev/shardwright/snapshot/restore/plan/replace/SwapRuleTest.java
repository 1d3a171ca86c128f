package dev.shardwright.snapshot.restore.plan.replace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.cluster.IndexShards;
import dev.shardwright.base.elasticsearch.cluster.ShardCopy;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.snapshot.restore.plan.record.Replacement;
import dev.shardwright.snapshot.restore.plan.record.Replacement.Existing;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord.Identity;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord.RestoredIndex;
import dev.shardwright.snapshot.restore.plan.replace.SwapRule.Seen;
import dev.shardwright.snapshot.verification.Counted;
import dev.shardwright.snapshot.verification.DocumentCount;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SwapRuleTest {
    private final FakeIndex existing = blocked("orders");
    private final FakeIndex copy = blocked("copy");
    private final FakeIndex restored = blocked("restored");
    private final Existing recorded = Existing.of(existing.details(), List.of());
    private final RestoredIndex verified = new RestoredIndex(Identity.of(restored.details()), Map.of());

    private static FakeIndex blocked(String name) {
        FakeIndex index = new FakeIndex(name, name + "-1", 1, Map.of());
        index.write("d", "x");
        index.block(true);
        index.hidden = true;
        return index;
    }

    private static Seen seen(FakeIndex index) {
        return new Seen(
                index.details(),
                new Counted.Of(new DocumentCount(index.uuid, index.documents.size(), index.operations)));
    }

    private Optional<String> objection() {
        return SwapRule.objection(recorded, verified, seen(existing), seen(copy), seen(restored));
    }

    @Test
    void anIndexWithAnEqualCopyMayBeDeleted() {
        assertThat(objection()).isEmpty();
    }

    @Test
    void eachDifferenceKeepsIt() {
        List<Consumer<SwapRuleTest>> changes = List.of(
                test -> test.existing.block(false),
                test -> test.existing.write("d", "updated"),
                test -> test.copy.documents.clear(),
                test -> test.copy.block(false),
                test -> test.copy.hidden = false,
                test -> test.copy.aliases.put("shop", false),
                test -> test.copy.settings.put(Replacement.POLICY, "logs"),
                test -> test.restored.block(false),
                test -> test.restored.settings.put(FakeIndex.HISTORY, "overwritten"));

        assertThat(changes).allSatisfy(change -> {
            SwapRuleTest test = new SwapRuleTest();
            change.accept(test);
            assertThat(test.objection()).isPresent();
        });
    }

    @Test
    void whatIsNotKnownKeepsIt() {
        Seen uncounted = new Seen(copy.details(), new Counted.Not("a shard is missing"));
        Seen countOfAnother = new Seen(copy.details(), seen(existing).counted());

        assertThat(SwapRule.objection(recorded, null, seen(existing), seen(copy), seen(restored)))
                .isPresent();
        assertThat(SwapRule.objection(recorded, verified, seen(blocked("again")), seen(copy), seen(restored)))
                .isPresent();
        assertThat(SwapRule.objection(recorded, verified, seen(existing), uncounted, seen(restored)))
                .isPresent();
        assertThat(SwapRule.objection(recorded, verified, seen(existing), countOfAnother, seen(restored)))
                .isPresent();
        assertThat(SwapRule.isVerified(null, 1)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"1, 1, true", "0, 1, false", "0, 0, false", "1, 2, false", "2, 2, true", "2, 3, true"})
    void theCopyNeedsAReplicaIfTheIndexHasOne(int ofCopy, int ofExisting, boolean isAsSafe) {
        assertThat(SwapRule.isAsSafe(started(ofCopy), started(ofExisting))).isEqualTo(isAsSafe);
    }

    private static IndexShards started(int copies) {
        return new IndexShards(
                "any",
                IntStream.range(0, 3)
                        .mapToObj(i -> new IndexShards.Copy(
                                0,
                                i == 0,
                                i < copies ? ShardCopy.State.STARTED : ShardCopy.State.UNASSIGNED,
                                Optional.empty(),
                                Optional.empty()))
                        .toList());
    }
}
