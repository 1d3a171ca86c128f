package dev.shardwright.snapshot.restore;

import static dev.shardwright.snapshot.restore.ReplaceWorld.REPLACE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.shardwright.api.Remedy;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.index.SwapApi.NewAlias;
import dev.shardwright.base.elasticsearch.settings.PartialResults;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.snapshot.backup.plan.ReplacementWaitRule;
import dev.shardwright.snapshot.restore.plan.record.Replacement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What conflict: Replace does when other clients, or the cluster, get in its way. */
class ReplaceTest {
    private final ReplaceWorld world = new ReplaceWorld(REPLACE);

    private static String end(ReplaceWorld world, String reason) {
        assertThat(world.restoreUnchecked())
                .as("%s", world.status().conditions())
                .isTrue();
        assertThat(world.succeeded().getReason())
                .as(world.succeeded().getMessage())
                .isEqualTo(reason);
        return world.succeeded().getMessage();
    }

    @Test
    void theResultNamesTheCopyAndItsCommands() {
        world.a.settings.put(Replacement.POLICY, "logs-30d");

        String message = end(world, "Verified");

        world.assertReplaced("undisturbed");
        String copy = world.status().replaced().getFirst().copy();
        assertThat(message)
                .startsWith("8 documents in 2 indices, as expected")
                .contains(copy + " (1 document)", "kubectl shardwright es es POST '/_reindex?refresh' '{")
                .contains(": kubectl shardwright es es DELETE /" + copy + " -n ns. ")
                .endsWith("'{\"index.lifecycle.name\":\"logs-30d\"}' -n ns")
                .doesNotContain(".shardwright.replace.");
        assertThat(world.status().remedies())
                .extracting(Remedy::description)
                .containsExactly(
                        "To add those whose IDs a lacks",
                        "To delete that copy, and the documents that only it has",
                        "To resume the lifecycle, which can delete old indices at once");
        assertThat(world.cluster.indices.get(copy).details().replicas()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {PartialResults.SEARCH, PartialResults.ESQL, PartialResults.EQL})
    void noSearchIsPartialWhileAnIndexIsDeleted(String setting) {
        List<JsonNode> values = new ArrayList<>();
        world.operator.before("swap", () -> values.add(world.cluster.transientSettings.get(setting)));

        end(world, "Verified");

        assertThat(values).hasSize(3).containsOnly(TextNode.valueOf("false"));
        world.assertReplaced("undisturbed");
    }

    @ParameterizedTest
    @CsvSource({"persistent, true", "persistent, false", "transient, true", "transient, false"})
    void aValueOfAUserForPartialResultsStays(String section, String value) {
        Map<String, JsonNode> own = Map.of(PartialResults.SEARCH, TextNode.valueOf(value));
        boolean isTransient = section.equals("transient");
        (isTransient ? world.cluster.transientSettings : world.cluster.persistentSettings).putAll(own);
        Runnable isUnchanged = () -> assertThat(world.cluster.transientSettings.get(PartialResults.SEARCH))
                .isEqualTo(isTransient ? TextNode.valueOf(value) : null);
        world.operator.before("swap", isUnchanged);

        end(world, "Verified");

        assertThat(world.cluster.transientSettings).isEqualTo(isTransient ? own : Map.of());
    }

    @Test
    void partialResultsAreAllowedWhileTheSwapWaits() {
        List<Integer> settings = new ArrayList<>();
        ReplaceWorld refused = new ReplaceWorld(
                new ReplaceWorld.Changeable() {
                    @Override
                    public Reply<Outcome<Done>> swap(List<String> deleted, List<NewAlias> added) {
                        return settings.size() > 1
                                ? super.swap(deleted, added)
                                : refused(400, "snapshot_in_progress_exception", "Cannot delete indices");
                    }
                },
                REPLACE);
        refused.operator.before("reserveNames", () -> settings.add(refused.cluster.transientSettings.size()));

        end(refused, "Verified");

        assertThat(settings).containsExactly(0, 0);
    }

    @Test
    void whatASwapOfAnEarlierReleaseHasLeftIsReleased() {
        world.cluster.transientSettings.put(PartialResults.SEARCH, TextNode.valueOf("false"));
        world.cluster.transientSettings.put("cluster.metadata.shardwright_swap", TextNode.valueOf("gone"));

        end(world, "Verified");

        world.assertReplaced("taken over");
    }

    @Test
    void aRestartThatBeginsDuringTheSwapStaysProtected() {
        String restart = "cluster.metadata.shardwright_restart";
        world.onceBefore(
                "swap", () -> world.cluster.transientSettings.put(restart, TextNode.valueOf(PartialResults.SEARCH)));

        end(world, "Verified");

        assertThat(world.cluster.transientSettings)
                .containsEntry(PartialResults.SEARCH, TextNode.valueOf("false"))
                .containsKey(restart)
                .hasSize(3);
    }

    @Test
    void partialResultsThatAUserAllowsMeanwhileStayAllowed() {
        Map<String, JsonNode> own = Map.of(PartialResults.SEARCH, TextNode.valueOf("true"));
        world.onceBefore("swap", () -> world.cluster.transientSettings.putAll(own));

        end(world, "Verified");

        assertThat(world.cluster.transientSettings).isEqualTo(own);
    }

    @Test
    void withoutExistingIndicesItIsAnOrdinaryRestore() {
        world.cluster.indices.clear();
        world.cluster.stored.get("a").aliases.put("earlier", true);

        world.endsWith("Verified");

        assertThat(world.cluster.indices).containsOnlyKeys("a", "b");
        assertThat(world.cluster.indices.get("a").aliases).containsOnlyKeys("earlier");
    }

    @Test
    void aRenamedIndexReplacesTheOneOfItsNewName() {
        ReplaceWorld renamed = new ReplaceWorld(REPLACE, "indices: [b]", "rename: {pattern: b, replacement: a}");

        end(renamed, "Verified");

        renamed.assertTidy("renamed");
        assertThat(renamed.cluster.indices.get("a").documents).hasSize(5);
        assertThat(renamed.cluster.indices.get("b")).isSameAs(renamed.b);
    }

    @Test
    void aWrongCountLeavesTheIndicesAsTheyWere() {
        world.cluster.stored.get("b").documents.remove("d0");

        assertThat(end(world, "CountMismatch")).endsWith("Nothing was replaced");

        world.assertUnchanged("a wrong count");
        assertThat(world.cluster.changes).noneMatch(change -> change.startsWith("blocks"));
    }

    @Test
    void anUpdateAfterTheCopyPreventsTheSwap() {
        world.onceBeforeTheLastCounts(() -> world.a.write("written-0", "changed"));

        assertThat(end(world, "RestoreFailed")).contains("a has 1 documents after 2 writes, and its copy 1 after 1");

        world.assertUnchanged("an update");
    }

    @Test
    void aLiftedBlockPreventsTheSwap() {
        world.onceBeforeTheLastCounts(() -> world.b.block(false));

        assertThat(end(world, "RestoreFailed")).contains("lifted the write block of b");

        world.assertUnchanged("a lifted block");
    }

    @Test
    void aBlockOfAnotherClientStaysAfterAFailure() {
        world.a.block(true);
        world.onceBeforeTheLastCounts(() -> world.b.block(false));

        end(world, "RestoreFailed");

        assertThat(world.a.isBlocked()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"startRestore", "reserveNames", "blockWrites", "cloneIndex", "aliasOptions"})
    void anIndexThatWasCreatedAgainIsNotDeleted(String request) {
        FakeIndex again = new FakeIndex("b", "b2", 1, Map.of());
        again.write("new", "x");
        world.onceBefore(request, () -> world.cluster.add(again));

        assertThat(world.restoreUnchecked()).isTrue();

        assertThat(world.succeeded().getStatus()).isEqualTo("False");
        assertThat(world.cluster.indices.get("b")).isSameAs(again);
        assertThat(List.of(world.a, again)).allMatch(FakeIndex::isWritable);
        assertThat(world.cluster.reservations).isEmpty();
    }

    @Test
    void aCopyStaysIfTheExistingIndexHasLostAShard() {
        world.onceBeforeTheLastCounts(() -> world.a.shards.set(0, FakeIndex.Shard.LOST));

        String message = end(world, "RestoreFailed");

        assertThat(world.copies()).singleElement().satisfies(copy -> assertThat(message)
                .contains(copy.name + " (1 document)"));
        assertThat(world.cluster.indices.get("a")).isSameAs(world.a);
    }

    @Test
    void aCopyThatNoNodeTakesDoesNotBlockWritesForEver() {
        world.operator.before("existingShardStates", () -> world.copies()
                .forEach(copy -> copy.shards.set(0, FakeIndex.Shard.REFUSED)));

        assertThat(end(world, "RestoreFailed")).contains("no node has taken all shards of its copy");

        world.assertUnchanged("no room");
    }

    @Test
    void aSlowCopyIsWaitedFor() {
        Instant ready = world.instant().plusSeconds(900);
        world.operator.before("existingShardStates", () -> world.copies().stream()
                .filter(copy -> world.instant().isBefore(ready))
                .forEach(copy -> copy.shards.set(0, FakeIndex.Shard.COPYING)));

        end(world, "Verified");

        world.assertReplaced("a slow copy");
    }

    @Test
    void clientsWriteWhileItWaitsForASnapshot() {
        world.cluster
                .addSnapshot("running", "2026-05-01T11:59:00Z", SnapshotInfo.State.IN_PROGRESS)
                .indices
                .put("a", world.a);
        world.stopAfter(120);

        assertThat(world.restoreUnchecked()).isFalse();

        assertThat(world.status().waitingFor()).startsWith("a snapshot is running");
        assertThat(world.a.isWritable()).isTrue();
        world.cluster.snapshots.remove("running");
        world.stopAfter(600);
        end(world, "Verified");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLaterSnapshotDelaysTheSwapAndTheRestoreCanBeDeleted(boolean isPartial) {
        ReplaceWorld late = new ReplaceWorld(
                new ReplaceWorld.Changeable() {
                    @Override
                    public boolean takesPartialSnapshots() {
                        return isPartial;
                    }
                },
                REPLACE);
        late.onceBeforeTheLastCounts(() -> late.cluster
                .addSnapshot("running", "2026-05-01T11:59:00Z", SnapshotInfo.State.IN_PROGRESS)
                .indices
                .put("a", late.a));
        late.stopAfter(120);

        assertThat(late.restoreUnchecked()).isFalse();

        assertThat(late.status().waitingFor()).contains("snapshot", "Writes are refused", "delete this Restore");
        late.stopAfter(600);
        assertThat(late.delete()).isTrue();
        late.assertUnchanged("deleted");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBackupOfAnIndexThatALifecycleHadReopenedIsRestoredAsAVisibleOne(boolean replaces) {
        ReplaceWorld later = replaces ? new ReplaceWorld(ReplaceWorld.REPLACE) : new ReplaceWorld();
        if (!replaces) {
            later.cluster.indices.clear();
        }
        later.cluster
                .stored
                .get("a")
                .settings
                .putAll(Map.of(Replacement.HIDDEN, "true", IndexDetails.REOPENED, "true"));

        assertThat(later.restoreUnchecked()).isTrue();

        assertThat(later.succeeded().getReason()).isEqualTo("Verified");
        assertThat(later.cluster.indices.get("a").hidden).isFalse();
        assertThat(later.cluster.indices.get("a").settings).doesNotContainKey(IndexDetails.REOPENED);
    }

    @Test
    void noSnapshotMayStartWhileAnIndexIsMissingOrHidden() {
        ReplaceWorld replacing = new ReplaceWorld(ReplaceWorld.REPLACE);
        Snapshot snapshot = new Snapshot();
        snapshot.getMetadata().setCreationTimestamp(Instant.EPOCH.toString());
        BooleanSupplier waits = () -> ReplacementWaitRule.obstacle(
                        snapshot,
                        replacing.cluster.indices.values().stream()
                                .map(FakeIndex::details)
                                .toList(),
                        Instant.EPOCH)
                .isPresent();
        List<Boolean> whileAway = new ArrayList<>();
        replacing.beforeEachRequest(() -> {
            FakeIndex index = replacing.cluster.indices.get("b");
            if (index == null || index.hidden) {
                whileAway.add(waits.getAsBoolean());
            }
        });
        replacing.onceBefore(
                "reserveNames",
                () -> assertThat(waits.getAsBoolean()).as("during the download").isFalse());

        assertThat(replacing.restoreUnchecked()).isTrue();

        assertThat(whileAway).containsOnly(true);
        assertThat(waits.getAsBoolean()).as("afterwards").isFalse();
    }

    @Test
    void aBackupOfTheBlockedIndexIsRestoredWithoutTheBlock() {
        ReplaceWorld later = new ReplaceWorld();
        later.cluster.indices.clear();
        later.cluster.stored.values().forEach(index -> index.block(true));
        later.cluster.stored.get("a").settings.put(Replacement.BLOCKED_BY, "earlier");

        later.endsWith("Verified");

        assertThat(later.cluster.indices.get("a").settings).isEqualTo(Map.of("index.number_of_replicas", "1"));
        assertThat(later.cluster.indices.get("b").isBlocked())
                .as("the block of a user")
                .isTrue();
    }

    /** In older versions, a clone needs as much room below the watermarks as its source, on the same node. */
    @ParameterizedTest
    @ValueSource(strings = {".shardwright.replace.", "a"})
    void anIndexWithoutRoomForItsCloneIsNotSwapped(String beginning) {
        ReplaceWorld full = new ReplaceWorld(
                new ReplaceWorld.Changeable() {
                    @Override
                    public Reply<Outcome<Done>> cloneIndex(
                            String source, String target, Map<String, Optional<String>> settings) {
                        Reply<Outcome<Done>> reply = super.cloneIndex(source, target, settings);
                        if (source.startsWith(beginning)) {
                            indices.get(target).shards.set(0, FakeIndex.Shard.REFUSED);
                        }
                        return reply;
                    }
                },
                REPLACE);
        int[] blockedSeconds = {0};
        for (int second = 0; second < 600; second++) {
            full.clock.after(second * 1000L, () -> blockedSeconds[0] += full.a.isBlocked() ? 1 : 0);
        }

        assertThat(end(full, "RestoreFailed")).contains("Check the disks");

        full.assertUnchanged("no room");
        assertThat(blockedSeconds[0]).isLessThan(beginning.equals("a") ? 15 : 1);
    }

    @Test
    void theRoomForTheCloneIsCheckedAgainAfterTheCopyHasTakenItsOwn() {
        world.operator.before("existingShardStates", () -> world.cluster.indices.values().stream()
                .filter(index -> !world.copies().isEmpty() && index.name.contains(".trial."))
                .forEach(index -> index.shards.set(0, FakeIndex.Shard.REFUSED)));

        assertThat(end(world, "RestoreFailed")).contains("no node takes a clone");

        world.assertUnchanged("a disk that the copy has filled");
    }

    @Test
    void anIndexThatNoNodeTakesAfterTheSwapStallsTheRestoreAndHoldsNoOther() {
        boolean[] isFull = {true};
        world.operator.before("existingShardStates", () -> {
            FakeIndex named = world.cluster.indices.get("a");
            if (named != null && named != world.a && !named.allShardsStarted()) {
                Collections.fill(named.shards, isFull[0] ? FakeIndex.Shard.REFUSED : FakeIndex.Shard.STARTED);
            }
        });
        world.stopAfter(1200);

        assertThat(world.restoreUnchecked()).isFalse();

        assertThat(world.status().conditions())
                .filteredOn(condition -> condition.getType().equals("Stalled"))
                .singleElement()
                .satisfies(stalled -> assertThat(stalled.getMessage())
                        .startsWith("index a is offline")
                        .contains(".shardwright.replace.", ".shardwright.kept.", "/_cluster/allocation/explain"));
        assertThat(world.searchedBy("a*")).singleElement().matches(FakeIndex::allShardsStarted);
        assertThat(world.cluster.indices.get("b")).isNotSameAs(world.b).matches(FakeIndex::isWritable);
        isFull[0] = false;
        world.stopAfter(600);
        end(world, "Verified");
        world.assertReplaced("after the disk has room");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a*", "*a", "b*", "shop"})
    void aSearchAlwaysFindsExactlyOneIndexWithAllItsShards(String pattern) {
        List<String> wrong = new ArrayList<>();
        world.beforeEachRequest(() -> {
            List<FakeIndex> found = world.searchedBy(pattern);
            if (found.size() != 1 || !found.getFirst().allShardsStarted()) {
                wrong.add(world.operator.request);
            }
        });

        end(world, "Verified");

        assertThat(wrong).isEmpty();
        world.assertReplaced(pattern);
    }

    @Test
    void aHiddenIndexStaysOutOfPatterns() {
        world.b.hidden = true;
        List<FakeIndex> found = new ArrayList<>();
        world.beforeEachRequest(() -> found.addAll(world.searchedBy("b*")));

        end(world, "Verified");

        assertThat(found).isEmpty();
        assertThat(world.cluster.indices.get("b").hidden).isTrue();
    }

    /** Like MetadataIndexStateService: until a request for the block has completed, no setting lifts it. */
    @Test
    void aBlockThatWasNotCompletedIsLiftedToo() {
        Set<String> unfinished = new HashSet<>();
        ReplaceWorld interrupted = new ReplaceWorld(
                new ReplaceWorld.Changeable() {
                    private boolean isFirst = true;

                    @Override
                    public Reply<Outcome<WriteBlock>> blockWrites(String name) {
                        Reply<Outcome<WriteBlock>> reply = super.blockWrites(name);
                        if (isFirst) {
                            isFirst = false;
                            unfinished.add(name);
                            return Reply.failure(FailureKind.NO_MASTER, "the master has changed");
                        }
                        if (indices.get(name).settings.containsKey(Replacement.BLOCKED_BY)) {
                            unfinished.remove(name);
                        }
                        return reply;
                    }
                },
                REPLACE);
        interrupted.onceBefore("blockWrites", () -> interrupted.stopAfter(1));
        assertThat(interrupted.restoreUnchecked()).isFalse();
        assertThat(unfinished).containsExactly("a");
        interrupted.stopAfter(600);

        assertThat(interrupted.delete()).isTrue();

        assertThat(unfinished).isEmpty();
        interrupted.assertUnchanged("an unfinished block");
    }

    private static ReplaceWorld withSeries(String... spec) {
        ReplaceWorld series = new ReplaceWorld(Stream.concat(
                        Stream.of(REPLACE, "indices: [b]", "rename: {pattern: b, replacement: app-2026.01.07-000009}"),
                        Stream.of(spec))
                .toArray(String[]::new));
        series.cluster
                .add(new FakeIndex(
                        "app-2026.01.07-000009",
                        "app1",
                        1,
                        Map.of(
                                Replacement.POLICY,
                                "roll",
                                "index.lifecycle.rollover_alias",
                                "app",
                                "index.provided_name",
                                "<app-{now/d}-000009>")))
                .aliases
                .put("app", true);
        return series;
    }

    @Test
    void aSeriesWithDateMathGoesOnWithTheCurrentDate() {
        ReplaceWorld series = withSeries();

        end(series, "Verified");

        assertThat(series.cluster.indices.get("app-2026.01.07-000009").aliases).isEqualTo(Map.of("app", false));
        assertThat(series.cluster.indices.get("app-2026.05.01-000010").settings)
                .containsEntry("index.provided_name", "<app-{now/d}-000010>");
    }

    @Test
    void aSeriesThatHasRolledOverMeanwhileIsLeftAlone() {
        ReplaceWorld series = withSeries();
        series.onceBefore("reserveNames", () -> series.cluster.rollOverTarget("app"));

        end(series, "Verified");

        assertThat(series.cluster.changes).containsOnlyOnce("rolls over app");
    }

    @Test
    void aDryRunNamesWhatTheIndexLoses() {
        ReplaceWorld series = withSeries("dryRun: true");
        FakeIndex index = series.cluster.indices.get("app-2026.01.07-000009");
        index.block(true);
        index.settings.remove("index.lifecycle.rollover_alias");

        series.endsWith("DryRun");

        assertThat(String.join("\n", series.status().preflight().notes()))
                .contains(
                        "index.blocks.write",
                        "lifecycle policy",
                        "POST '/app/_rollover/%3Capp-%7Bnow%2Fd%7D-000010%3E'");
    }

    @Test
    void aDryRunAnnouncesTheWriteBlock() {
        ReplaceWorld dry = new ReplaceWorld(REPLACE, "dryRun: true");

        dry.endsWith("DryRun");

        assertThat(dry.status().preflight().notes()).anyMatch(note -> note.contains("writes to a, b are refused"));
        assertThat(dry.cluster.changes).isEmpty();
    }

    @Test
    void anotherReplacementOfTheSameIndexKeepsItsReservation() {
        world.cluster.reservations.put("shardwright-replace-other", List.of("b"));

        assertThat(end(world, "Refused")).contains("another Restore");

        assertThat(world.cluster.reservations.remove("shardwright-replace-other"))
                .isNotNull();
        world.assertUnchanged("two Restores");
    }

    @Test
    void anIndexThatTakesTheFreeNameStaysUntilItIsDeleted() {
        FakeIndex other = new FakeIndex("a", "a2", 1, Map.of());
        world.operator.before("listIndices", () -> {
            if (world.cluster.indices.get("b") == null) {
                world.cluster.indices.putIfAbsent("a", other);
            }
        });
        world.stopAfter(120);

        assertThat(world.restoreUnchecked()).isFalse();

        assertThat(world.cluster.indices.get("a")).isSameAs(other);
        assertThat(world.status().waitingFor()).endsWith("kubectl shardwright es es DELETE /a -n ns");
        world.operator.disturb(0);
        world.cluster.indices.remove("a");
        world.stopAfter(600);
        end(world, "Verified");
        world.assertReplaced("after the deletion");
    }
}
