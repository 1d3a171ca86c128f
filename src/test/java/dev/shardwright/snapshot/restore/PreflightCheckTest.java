package dev.shardwright.snapshot.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.SnapshotReason;
import dev.shardwright.elasticsearch.ClusterCapacity;
import dev.shardwright.elasticsearch.IndexApi.AliasInfo;
import dev.shardwright.elasticsearch.IndexApi.DataStreamInfo;
import dev.shardwright.elasticsearch.IndexDetails;
import dev.shardwright.elasticsearch.ServerIdentity;
import dev.shardwright.elasticsearch.SnapshotInfo;
import dev.shardwright.elasticsearch.SnapshotInfo.FailedShard;
import dev.shardwright.snapshot.verification.Counts;
import dev.shardwright.snapshot.verification.IndexCount;
import dev.shardwright.snapshot.verification.IndexOrigin;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class PreflightCheckTest {
    private static final SnapshotInfo SNAPSHOT = Snapshots.of(List.of("a", "b"));
    private static final IndexDetails IN_THE_WAY = Scenes.index("a", Scenes.A, true, 1);
    private static final RestoreFacts FINE = Scenes.facts(SNAPSHOT, List.of());

    private static PreflightCheck.Result check(RestoreFacts facts, String... spec) {
        return check(Views.restore(spec), facts, Optional.of(Scenes.counts()));
    }

    private static PreflightCheck.Result check(Restore restore, RestoreFacts facts, Optional<Counts> counts) {
        return PreflightCheck.of(restore.getSpec(), Scenes.PLACE, facts, counts);
    }

    private static RestoreFacts on(RestoreFacts facts, ClusterCapacity room) {
        return new RestoreFacts(
                facts.snapshot(),
                facts.bytes(),
                facts.server(),
                facts.indices(),
                facts.streams(),
                facts.aliases(),
                Optional.ofNullable(room),
                facts.features());
    }

    private static RestoreFacts with(RestoreFacts facts, List<DataStreamInfo> streams, List<AliasInfo> aliases) {
        return new RestoreFacts(
                facts.snapshot(),
                facts.bytes(),
                facts.server(),
                facts.indices(),
                streams,
                aliases,
                facts.capacity(),
                facts.features());
    }

    private static RestoreFacts by(RestoreFacts facts, String version, ServerIdentity.Distribution distribution) {
        return new RestoreFacts(
                facts.snapshot(),
                facts.bytes(),
                new ServerIdentity("es", Optional.of("u"), version, distribution),
                facts.indices(),
                facts.streams(),
                facts.aliases(),
                facts.capacity(),
                facts.features());
    }

    private static RestoreFacts taken(SnapshotInfo.State state, String version) {
        return Scenes.facts(Snapshots.with(state, List.of("a", "b"), List.of(), List.of(), version), List.of());
    }

    @Test
    void whatIsFineIsToldAndRecorded() {
        PreflightCheck.Result result = check(FINE);
        assertThat(result.obstacles()).isEmpty();
        assertThat(result.preflight().indices()).isEqualTo(2);
        assertThat(result.preflight().first()).containsExactly("a", "b");
        assertThat(result.preflight().shards()).isEqualTo(4);
        assertThat(result.preflight().bytes()).isEqualTo(1L << 20);
        assertThat(result.preflight().freeBytes()).isEqualTo(1L << 30);
        assertThat(result.record()).isEqualTo(Scenes.preparing(Map.of()));
    }

    static Stream<Arguments> obstacles() {
        ServerIdentity.Distribution es = ServerIdentity.Distribution.ELASTICSEARCH;
        return Stream.of(
                row("SnapshotMissing", "the repository does not contain snapshot s", Scenes.facts(null, List.of())),
                row(
                        "SnapshotNotGood",
                        "the snapshot lacks shards of some indices",
                        taken(SnapshotInfo.State.PARTIAL, "8.19.21")),
                row(
                        "SnapshotNotGood",
                        "the state of the snapshot is FAILED",
                        taken(SnapshotInfo.State.FAILED, "8.19.21")),
                row(
                        "SnapshotNotGood",
                        "the state of the snapshot is IN_PROGRESS",
                        taken(SnapshotInfo.State.IN_PROGRESS, "8.19.21")),
                row(
                        "VersionIncompatible",
                        "the snapshot was taken by version 9.1.0",
                        taken(SnapshotInfo.State.SUCCESS, "9.1.0")),
                row(
                        "VersionIncompatible",
                        "the snapshot was taken by version 6.8.1",
                        taken(SnapshotInfo.State.SUCCESS, "6.8.1")),
                row("VersionIncompatible", "the snapshot was taken by version 8.19.21", by(FINE, "8.18.3", es)),
                row("IndexMissing", "spec.indices: the snapshot does not contain c", FINE, "indices: [a, c]"),
                row("NothingToRestore", "spec.indices matches no index", FINE, "indices: ['x*']"),
                row(
                        "InvalidRename",
                        "spec.rename gives a and b the same name x",
                        FINE,
                        "rename: {pattern: .+, replacement: x}"),
                row("IndexConflict", "these indices already exist: a.", Scenes.facts(SNAPSHOT, List.of(IN_THE_WAY))),
                row(
                        "IndexConflict",
                        "these indices already exist: a.",
                        Scenes.facts(SNAPSHOT, List.of(Scenes.index("a", Scenes.A, false, 1)))),
                row(
                        "IndexConflict",
                        "index a cannot be overwritten, because it has 7 shards, and 1 in the snapshot",
                        Scenes.facts(SNAPSHOT, List.of(Scenes.index("a", Scenes.A, true, 7))),
                        "conflict: Overwrite"),
                row(
                        "IndexConflict",
                        "index a belongs to a data stream",
                        with(
                                Scenes.facts(SNAPSHOT, List.of(IN_THE_WAY)),
                                List.of(new DataStreamInfo("logs", List.of("a"))),
                                List.of()),
                        "conflict: Overwrite"),
                row(
                        "IndexConflict",
                        "these aliases already exist: b.",
                        with(FINE, List.of(), List.of(new AliasInfo("b", "x", Optional.empty()))),
                        "conflict: Overwrite"),
                row(
                        "IndexConflict",
                        "these data streams already exist and cannot be overwritten: b.",
                        with(FINE, List.of(new DataStreamInfo("b", List.of("x"))), List.of()),
                        "conflict: Overwrite"),
                row(
                        "DiskTooSmall",
                        "the snapshot needs 1.0 MiB, and the data nodes have 9 B left",
                        on(FINE, Scenes.room(9, 100, "all"))),
                row(
                        "TooManyShards",
                        "the indices have 4 shards, and the cluster allows 3 more",
                        on(FINE, Scenes.room(1L << 30, 3, "all"))),
                row(
                        "TooManyShards",
                        "the indices have 1 shards, and the cluster allows 0 more",
                        on(FINE, Scenes.room(1L << 30, 0, "all")),
                        "indices: [a]"),
                row(
                        "AllocationDisabled",
                        "Elasticsearch allocates no shards",
                        on(FINE, Scenes.room(1L << 30, 100, "none"))),
                row(
                        "NothingToCompareWith",
                        "the Snapshot has no sample documents",
                        FINE,
                        "verification: CountsAndSamples",
                        "compareWith: {clusterRef: {name: x}}"));
    }

    private static Arguments row(String reason, String message, RestoreFacts facts, String... spec) {
        return Arguments.of(reason, message, facts, spec);
    }

    @ParameterizedTest(name = "{0}: {1}")
    @MethodSource("obstacles")
    void eachObstacleIsFound(String reason, String message, RestoreFacts facts, String... spec) {
        Optional<Counts> counts =
                reason.equals("NothingToCompareWith") ? Optional.empty() : Optional.of(Scenes.counts());
        assertThat(check(Views.restore(spec), facts, counts).obstacles())
                .singleElement()
                .satisfies(o -> {
                    assertThat(o.reason()).isEqualTo(SnapshotReason.valueOf(reason));
                    assertThat(o.message()).startsWith(message);
                });
    }

    // ---- partial snapshots

    private static RestoreFacts lacking(List<IndexDetails> there, int... shardsOfB) {
        List<FailedShard> shards = Arrays.stream(shardsOfB)
                .mapToObj(shard -> new FailedShard("b", shard, Optional.empty(), "no node"))
                .toList();
        return Scenes.facts(Snapshots.without(shards, List.of("a", "b")), there);
    }

    private static Counts ofTwoShards() {
        return new Counts(
                "s", List.of(), Map.of("a", Scenes.exactly(3), "b", IndexCount.uncounted(2, "it lacks shards")));
    }

    @Test
    void wholeIndicesOfAPartialSnapshotAreAsGoodAsAny() {
        assertThat(check(lacking(List.of(), 1), "indices: [a]").obstacles()).isEmpty();
    }

    @Test
    void anIndexThatLacksShardsIsRestoredOnlyWhenThatIsWanted() {
        assertThat(check(lacking(List.of(), 1)).obstacles()).singleElement().satisfies(o -> {
            assertThat(o.reason()).isEqualTo(SnapshotReason.SnapshotNotGood);
            assertThat(o.message()).contains("b (shard 1)", "spec.partial", "spec.indices");
        });
        PreflightCheck.Result wanted =
                check(Views.restore("partial: true"), lacking(List.of(), 1), Optional.of(ofTwoShards()));
        assertThat(wanted.obstacles()).isEmpty();
        assertThat(wanted.record().missing()).isEqualTo(Map.of("b", List.of(1)));
        assertThat(wanted.preflight().notes())
                .anyMatch(n -> n.startsWith("the snapshot lacks these shards, so they will be empty: b (shard 1)"))
                .anyMatch(n -> n.startsWith("these indices are restored but not compared: b"));
    }

    @Test
    void anIndexThatLacksShardsOverwritesNothing() {
        RestoreFacts facts = lacking(List.of(Scenes.index("b", Scenes.B, true, 2)), 1);
        assertThat(check(Views.restore("partial: true", "conflict: Overwrite"), facts, Optional.of(ofTwoShards()))
                        .obstacles())
                .singleElement()
                .satisfies(o -> assertThat(o.message())
                        .startsWith("index b cannot be overwritten, because the snapshot lacks"));
    }

    @Test
    void withNoShardAtAllThereIsNothingToRestore() {
        assertThat(check(
                                Views.restore("partial: true", "indices: [b]", "verification: None"),
                                lacking(List.of(), 0, 1),
                                Optional.of(ofTwoShards()))
                        .obstacles())
                .extracting(Obstacle::reason)
                .containsExactly(SnapshotReason.NothingToRestore);
    }

    @Test
    void whatCannotBeComparedAtAllIsSaidBefore() {
        Counts closed = new Counts(
                "s",
                List.of(),
                Map.of("a", IndexCount.uncounted("it is closed"), "b", IndexCount.uncounted("it is closed")));
        assertThat(check(Views.restore(), FINE, Optional.of(closed)).obstacles())
                .singleElement()
                .satisfies(o -> assertThat(o.message())
                        .startsWith("none of the indices can be compared, for example a (it is closed)"));
        assertThat(check(Views.restore("verification: None"), FINE, Optional.of(closed))
                        .obstacles())
                .isEmpty();
    }

    // ---- index lifecycle policies

    private static Counts of(int created, String policy) {
        IndexCount a = Scenes.exactly(3).from(new IndexOrigin(created, policy, Map.of(), Map.of(), null));
        return new Counts("s", List.of(), Map.of("a", a, "b", Scenes.exactly(5)));
    }

    @Test
    void lifecyclePoliciesAreNamed() {
        Optional<Counts> counts = Optional.of(of(8_190_299, "logs-30d"));
        assertThat(check(Views.restore(), FINE, counts).preflight().notes())
                .anyMatch(n -> n.startsWith(
                        "the indices are restored without index lifecycle policies: logs-30d (1 indices)"));
        assertThat(check(Views.restore("lifecyclePolicies: Keep"), FINE, counts)
                        .preflight()
                        .notes())
                .anyMatch(n -> n.startsWith("index lifecycle policies apply immediately after the restore"));
        assertThat(check(FINE, "indexSettings: {}").preflight().notes())
                .as("none has one")
                .isEmpty();
    }

    @Test
    void indicesOfOldVersionsAreNamed() {
        assertThat(check(Views.restore(), hidingItsFeatures(FINE), Optional.of(of(6_082_399, null)))
                        .preflight()
                        .notes())
                .anyMatch(n -> n.contains("These indices are older: a."));
        assertThat(check(Views.restore("indexSettings: {}"), FINE, Optional.of(of(7_170_299, null)))
                        .preflight()
                        .notes())
                .isEmpty();
    }

    @Test
    void allOfThemAreToldAtOnce() {
        RestoreFacts facts = on(
                Scenes.facts(
                        Snapshots.with(SnapshotInfo.State.PARTIAL, List.of("a", "b"), List.of(), List.of(), "9.0.0"),
                        List.of(IN_THE_WAY)),
                Scenes.room(9, 3, "none"));
        PreflightCheck.Result result = check(Views.restore(), facts, Optional.empty());
        assertThat(result.obstacles())
                .extracting(Obstacle::reason)
                .containsExactly(
                        SnapshotReason.SnapshotNotGood,
                        SnapshotReason.VersionIncompatible,
                        SnapshotReason.IndexConflict,
                        SnapshotReason.DiskTooSmall,
                        SnapshotReason.TooManyShards,
                        SnapshotReason.AllocationDisabled,
                        SnapshotReason.NothingToCompareWith);
        assertThat(result.preflight().obstacles()).hasSize(7);
    }

    @Test
    void whatMayBeOverwrittenIsRecordedWithItsIdentity() {
        RestoreFacts facts = Scenes.facts(
                SNAPSHOT,
                List.of(IN_THE_WAY, Scenes.index("b", Scenes.B, false, 1), Scenes.index("c", Scenes.B, true, 1)));
        RestoreRecord record = check(facts, "conflict: Overwrite").record();
        assertThat(record.inTheWay()).isEqualTo(Map.of("a", Scenes.A, "b", Scenes.B));
        assertThat(record.closing()).containsExactly("a");
    }

    @Test
    void ofAPartTheSizeIsNotToldAndTheShardsAreThoseOfThePart() {
        PreflightCheck.Result result = check(FINE, "indices: [a]");
        assertThat(result.preflight().bytes()).isNull();
        assertThat(result.preflight().shards()).isEqualTo(1);
        assertThat(result.preflight().notes()).anyMatch(n -> n.startsWith("the size of the indices is not known"));
        PreflightCheck.Result unknown =
                check(Views.restore("indices: [a]", "verification: None"), FINE, Optional.empty());
        assertThat(unknown.preflight().shards()).isNull();
        assertThat(unknown.obstacles()).isEmpty();
    }

    @Test
    void aClusterThatHidesItsDisksIsFilledAllTheSame() {
        PreflightCheck.Result result = check(on(FINE, null));
        assertThat(result.obstacles()).isEmpty();
        assertThat(result.preflight().freeBytes()).isNull();
        assertThat(result.preflight().notes()).anyMatch(n -> n.startsWith("disk space was not checked"));
    }

    @Test
    void versionsOfOtherServersAreNotCompared() {
        assertThat(check(by(FINE, "3.1.0", ServerIdentity.Distribution.OPENSEARCH))
                        .obstacles())
                .isEmpty();
        assertThat(check(by(FINE, "strange", ServerIdentity.Distribution.ELASTICSEARCH))
                        .obstacles())
                .isEmpty();
    }

    @Test
    void whatIsWorthKnowingIsNoted() {
        assertThat(check(FINE, "includeAliases: true", "rename: {pattern: '(.+)', replacement: 'r-$1'}")
                        .preflight()
                        .notes())
                .anyMatch(n -> n.startsWith("replicas are created after the restore"))
                .anyMatch(n -> n.startsWith("aliases are not renamed"));
        assertThat(check(FINE, "indexSettings: {}").preflight().notes()).isEmpty();
    }

    // ---- what Elasticsearch would refuse, or could not start

    private static Counts from(IndexOrigin a) {
        return new Counts(
                "s",
                List.of("a", "b"),
                Map.of("a", Scenes.exactly(3).from(a), "b", Scenes.exactly(5)),
                null,
                List.of("analysis-icu", "repository-s3"));
    }

    private static IndexOrigin origin(Map<String, Boolean> aliases, Map<String, String> allocation) {
        return new IndexOrigin(8_190_299, null, aliases, allocation, null);
    }

    private static void assertObstacle(PreflightCheck.Result result, SnapshotReason reason, String... texts) {
        assertThat(result.obstacles()).singleElement().satisfies(o -> {
            assertThat(o.reason()).isEqualTo(reason);
            assertThat(o.message()).contains(texts);
        });
    }

    /** U1 */
    @Test
    void anAliasWithAnotherWriteIndexIsNamed() {
        Optional<Counts> counts = Optional.of(from(origin(Map.of("u1", true, "all", false), Map.of())));
        RestoreFacts facts = with(
                FINE,
                List.of(),
                List.of(
                        new AliasInfo("u1", "u1-000002", Optional.of(true)),
                        new AliasInfo("u1", "a", Optional.of(true)),
                        new AliasInfo("all", "u1-000002", Optional.of(true))));
        assertObstacle(
                check(Views.restore(), facts, counts),
                SnapshotReason.AliasConflict,
                "two write indices: u1 (a and u1-000002)",
                "spec.includeAliases to false");
        assertThat(check(Views.restore("includeAliases: false"), facts, counts).obstacles())
                .isEmpty();
    }

    /** Without a mark, the only index of an alias is its write index. */
    @Test
    void noAliasGetsAnotherWriteIndex() {
        RestoreFacts facts = with(FINE, List.of(), List.of(new AliasInfo("shop", "shop-2", Optional.empty())));
        assertObstacle(
                check(Views.restore(), facts, Optional.of(from(origin(Map.of("shop", true), Map.of())))),
                SnapshotReason.AliasConflict,
                "two write indices: shop (a and shop-2)");
        PreflightCheck.Result unmarked =
                check(Views.restore(), facts, Optional.of(from(origin(Map.of("shop", false), Map.of()))));
        assertThat(unmarked.obstacles()).isEmpty();
        assertThat(unmarked.preflight().notes())
                .anyMatch(n -> n.startsWith("applications cannot write to these aliases any more")
                        && n.contains("shop (a and shop-2)"));
    }

    /** U1b */
    @Test
    void renamedIndicesJoinNoAliasUnlessThatIsWanted() {
        String rename = "rename: {pattern: (.+), replacement: copy-$1}";
        assertThat(Views.restore(rename).getSpec().includeAliases()).isFalse();
        assertThat(Views.restore().getSpec().includeAliases()).isTrue();
        Optional<Counts> counts = Optional.of(from(origin(Map.of("shop", true), Map.of())));
        RestoreFacts facts = with(FINE, List.of(), List.of(new AliasInfo("shop", "a", Optional.of(true))));
        assertThat(check(Views.restore(rename), facts, counts).obstacles()).isEmpty();
        assertObstacle(
                check(Views.restore(rename, "includeAliases: true"), facts, counts),
                SnapshotReason.AliasConflict,
                "shop (copy-a and a)");
    }

    @Test
    void anAliasWithTheNameOfAnIndexIsNamed() {
        Optional<Counts> counts = Optional.of(from(origin(Map.of("orders", false), Map.of())));
        RestoreFacts facts = Scenes.facts(SNAPSHOT, List.of(Scenes.index("orders", Scenes.A, true, 1)));
        assertObstacle(
                check(Views.restore(), facts, counts),
                SnapshotReason.AliasConflict,
                "names of existing indices or data streams: orders");
    }

    /** U15 */
    @Test
    void anAllocationFilterThatNoNodeMatchesIsNamed() {
        Optional<Counts> counts = Optional.of(
                from(origin(Map.of(), Map.of("require.temp", "hot", "include._tier_preference", "data_hot"))));
        assertObstacle(
                check(Views.restore(), FINE, counts),
                SnapshotReason.NoMatchingNode,
                "no node of the cluster may hold a, because of index.routing.allocation.require.temp: hot",
                "spec.ignoreIndexSettings: [index.routing.allocation.require.temp]");
        for (String ignored : List.of("index.routing.allocation.require.temp", "index.routing.allocation.require.*")) {
            assertThat(check(Views.restore("ignoreIndexSettings: ['" + ignored + "']"), FINE, counts)
                            .obstacles())
                    .isEmpty();
        }
    }

    private static RestoreFacts hidingItsFeatures(RestoreFacts facts) {
        return new RestoreFacts(
                facts.snapshot(),
                facts.bytes(),
                facts.server(),
                facts.indices(),
                facts.streams(),
                facts.aliases(),
                facts.capacity(),
                Optional.empty());
    }

    @Test
    void ofAClusterThatHidesItsFeaturesNothingIsClaimed() {
        IndexOrigin demanding = new IndexOrigin(6_082_399, "none", Map.of(), Map.of("require.temp", "hot"), null);
        PreflightCheck.Result result =
                check(Views.restore("lifecyclePolicies: Keep"), hidingItsFeatures(FINE), Optional.of(from(demanding)));
        assertThat(result.obstacles()).isEmpty();
        assertThat(result.preflight().notes())
                .anyMatch(n -> n.contains("These indices are older: a."))
                .noneMatch(n -> n.contains("do not exist in this cluster") || n.contains("plugins"));
    }

    @Test
    void anIndexOfAVersionThatIsTooOldIsNamed() {
        assertObstacle(
                check(Views.restore(), FINE, Optional.of(of(6_082_399, null))),
                SnapshotReason.IndexTooOld,
                "These indices are older: a.",
                "(basic) does not include archive indices");
        IndexOrigin writable = new IndexOrigin(7_172_999, null, Map.of(), Map.of(), false);
        RestoreFacts nine = by(FINE, "9.0.3", ServerIdentity.Distribution.ELASTICSEARCH);
        assertObstacle(
                check(Views.restore(), nine, Optional.of(from(writable))),
                SnapshotReason.IndexTooOld,
                "Elasticsearch 9 opens indices that version 7 created only if they are read-only: a.");
        IndexOrigin readOnly = new IndexOrigin(7_172_999, null, Map.of(), Map.of(), true);
        assertThat(check(Views.restore(), nine, Optional.of(of(7_172_999, null)))
                        .obstacles())
                .as("an earlier version of the operator did not record it")
                .isEmpty();
        assertThat(check(Views.restore(), nine, Optional.of(from(readOnly))).obstacles())
                .isEmpty();
    }

    @Test
    void policiesAndPluginsThatAreMissingAreNoted() {
        List<String> notes = check(
                        Views.restore("lifecyclePolicies: Keep"),
                        FINE,
                        Optional.of(from(new IndexOrigin(8_190_299, "logs-90d", Map.of(), Map.of(), null))))
                .preflight()
                .notes();
        assertThat(notes)
                .anyMatch(n -> n.contains("These policies do not exist in this cluster: logs-90d."))
                .anyMatch(n -> n.startsWith("the cluster that took the snapshot has plugins that this cluster does not"
                        + " have: analysis-icu."));
    }

    @Test
    void whatTheSnapshotDoesNotContainIsNamed() {
        PreflightCheck.Result result = check(FINE, "includeGlobalState: true", "featureStates: [security]");
        assertThat(result.obstacles())
                .extracting(Obstacle::reason)
                .containsExactly(SnapshotReason.NotInSnapshot, SnapshotReason.NotInSnapshot);
        assertThat(result.preflight().notes())
                .anyMatch(n -> n.startsWith("cluster settings, templates"))
                .anyMatch(n -> n.startsWith("the system indices of security are replaced"));
    }

    @Test
    void statesOfFeaturesThatStayInTheSnapshotAreNoted() {
        SnapshotInfo whole = Snapshots.with(
                SnapshotInfo.State.SUCCESS,
                List.of("a", "b", ".security-7"),
                List.of(),
                List.of(".security-7"),
                "8.19.21");
        PreflightCheck.Result result = check(Scenes.facts(whole, List.of()));
        assertThat(result.obstacles()).isEmpty();
        assertThat(result.preflight().indices()).isEqualTo(2);
        assertThat(result.preflight().bytes()).as("that of the whole snapshot").isEqualTo(1L << 20);
        assertThat(result.preflight().notes()).anyMatch(n -> n.contains("the states of the features security"));
    }

    @Test
    void indicesThatWereNotCountedAreNamed() {
        Counts counts = new Counts("s", List.of(), Map.of("a", Scenes.exactly(3)));
        assertThat(check(Views.restore(), FINE, Optional.of(counts)).preflight().notes())
                .anyMatch(n ->
                        n.startsWith("these indices cannot be verified, because the Snapshot did not count them: b."));
    }
}
