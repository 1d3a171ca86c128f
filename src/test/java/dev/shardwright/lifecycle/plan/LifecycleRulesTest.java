package dev.shardwright.lifecycle.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.lifecycle.IndexAge;
import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.api.lifecycle.IndexLifecycleSpec;
import dev.shardwright.api.snapshot.Rename;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreSpecBuilder;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotStatus;
import dev.shardwright.base.elasticsearch.cluster.ClusterCapacity;
import dev.shardwright.base.elasticsearch.cluster.ClusterHealth;
import dev.shardwright.base.elasticsearch.cluster.NodeDisk;
import dev.shardwright.base.elasticsearch.index.IndexApi.AliasInfo;
import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.index.LifecycleApi.IndexSegments;
import dev.shardwright.lifecycle.plan.age.AgeRule;
import dev.shardwright.lifecycle.plan.age.IndexFacts;
import dev.shardwright.lifecycle.plan.age.NameDate;
import dev.shardwright.lifecycle.plan.age.WriteIndexRule;
import dev.shardwright.snapshot.TestCopies;
import dev.shardwright.snapshot.verification.Counted;
import dev.shardwright.snapshot.verification.Counts;
import dev.shardwright.snapshot.verification.IndexCount;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules that decide whether an index may be changed. */
class LifecycleRulesTest {
    private static final Instant CREATED = Instant.parse("2025-01-01T00:00:00Z");
    private static final Instant LATER = Instant.parse("2026-01-01T00:00:00Z");

    private static IndexDetails index(String name) {
        Map<String, String> settings = Map.of("index.creation_date", "" + CREATED.toEpochMilli());
        return new IndexDetails(name, "u1", true, false, Optional.empty(), 1, 1, 0, List.of(), settings);
    }

    private static IndexFacts facts(
            List<DataStreamInfo> streams, List<AliasInfo> aliases, Map<String, Instant> rollovers) {
        return new IndexFacts(
                List.of(), streams, aliases, rollovers, Map.of(), Map.of(), Map.of(), Map.of("a", LATER), List.of());
    }

    @ParameterizedTest
    @CsvSource({"app-2024.01.01-000042, 2025-01-01", "app-2025.06.01-000042, 2025-06-02", "app-2024.01.01, 2024-01-02"})
    void anIndexOfASeriesThatWasCreatedAgainCountsFromThenAtTheEarliest(String name, String day) {
        IndexAge age = Serialization.unmarshal("from: Name", IndexAge.class);

        assertThat(AgeRule.since(
                        index(name),
                        age,
                        Optional.of(NameDate.of("yyyy.MM.dd")),
                        facts(List.of(), List.of(), Map.of())))
                .contains(Instant.parse(day + "T00:00:00Z"));
    }

    @Test
    void anAliasWritesToItsOnlyIndexUnlessIsWriteIndexIsFalse() {
        AliasInfo only = new AliasInfo("x", "a", Optional.empty());
        AliasInfo other = new AliasInfo("x", "b", Optional.empty());
        assertThat(WriteIndexRule.writer("a", facts(List.of(), List.of(only), Map.of())))
                .contains("alias x");
        assertThat(WriteIndexRule.writer("a", facts(List.of(), List.of(only, other), Map.of())))
                .isEmpty();
        AliasInfo never = new AliasInfo("x", "a", Optional.of(false));
        assertThat(WriteIndexRule.writer("a", facts(List.of(), List.of(never), Map.of())))
                .isEmpty();
    }

    @Test
    void theFailureStoreHasAWriteIndexToo() {
        DataStreamInfo stream = new DataStreamInfo("s", List.of("a", "b"), List.of("c", "d"), false, false);
        IndexFacts facts = facts(List.of(stream), List.of(), Map.of());
        assertThat(WriteIndexRule.writer("a", facts)).isEmpty();
        assertThat(WriteIndexRule.writer("b", facts)).contains("data stream s");
        assertThat(WriteIndexRule.writer("c", facts)).isEmpty();
        assertThat(WriteIndexRule.writer("d", facts)).contains("data stream s");
    }

    @Test
    void aDataStreamWithALifecycleManagesItsIndices() {
        DataStreamInfo stream = new DataStreamInfo("s", List.of("a", "b"), List.of(), false, false, true);
        IndexFacts unknown = facts(List.of(stream), List.of(), Map.of());
        assertThat(PolicyRule.manager(index("a"), unknown))
                .hasValueSatisfying(why -> assertThat(why).contains("not known"));
        IndexFacts known = new IndexFacts(
                List.of(),
                List.of(stream),
                List.of(),
                Map.of(),
                Map.of(),
                Map.of("a", Optional.empty()),
                Map.of(),
                Map.of(),
                List.of());
        assertThat(PolicyRule.manager(index("a"), known)).contains("the data stream s has a lifecycle of its own");
    }

    @Test
    void theAgeCountsFromTheLatestKnownWrite() {
        IndexFacts plain = facts(List.of(), List.of(), Map.of());
        IndexFacts rolled = facts(List.of(), List.of(), Map.of("a", LATER, "b", LATER));
        IndexAge creation = Serialization.unmarshal("from: Creation", IndexAge.class);
        IndexAge write = Serialization.unmarshal("from: LastWrite", IndexAge.class);
        assertThat(AgeRule.since(index("a"), creation, Optional.empty(), plain)).contains(CREATED);
        assertThat(AgeRule.since(index("a"), creation, Optional.empty(), rolled))
                .contains(LATER);
        assertThat(AgeRule.since(index("a"), write, Optional.empty(), plain)).contains(LATER);
        assertThat(AgeRule.since(index("b"), write, Optional.empty(), rolled))
                .as("it has no date")
                .isEmpty();
        IndexFacts stream = facts(List.of(new DataStreamInfo("s", List.of("a", "b"))), List.of(), Map.of());
        assertThat(AgeRule.since(index("a"), creation, Optional.empty(), stream))
                .as("it is not known when it was rolled over")
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "GREEN, false, 0, 0, 0, ''",
        "YELLOW, false, 0, 0, 0, ''",
        "RED, false, 0, 0, 0, red",
        "GREEN, true, 0, 0, 0, red",
        "GREEN, false, 1, 0, 0, moving",
        "YELLOW, false, 0, 1, 0, moving",
        "YELLOW, false, 0, 0, 1, moving"
    })
    void indicesAreChangedOnlyInAStableCluster(
            ClusterHealth.Status status, boolean timedOut, int relocating, int initializing, int delayed, String why) {
        ClusterHealth health =
                new ClusterHealth("es", status, timedOut, 1, 1, 1, relocating, initializing, delayed, delayed, 0);
        assertThat(ClusterRule.obstacle(Optional.empty(), health, false).orElse(""))
                .contains(why);
        assertThat(ClusterRule.obstacle(Optional.of("n1 restarts"), health, false))
                .isPresent();
        assertThat(ClusterRule.obstacle(Optional.empty(), health, true)).isPresent();
    }

    @ParameterizedTest
    @CsvSource({"500, 100, true", "250, 100, true", "249, 100, false", "250, 101, false", "0, 0, false"})
    void aMergeNeedsSpaceBelowTheLowWatermark(long available, long size, boolean fits) {
        ClusterCapacity capacity = new ClusterCapacity(
                List.of(new NodeDisk("n1", 1000, 1000), new NodeDisk("n2", 1000, available)),
                new ClusterCapacity.Watermark.Free(100),
                new ClusterCapacity.Watermark.None(),
                1000,
                1,
                "all");
        assertThat(ClusterRule.fullDisk(capacity, new IndexSegments("a", 1, 9, size))
                        .isEmpty())
                .isEqualTo(fits);
    }

    private static final IndexCount EXACT = new IndexCount("u1", 1, 5L, 7L, 5L, 5L, null, null);

    private static SnapshotLookup.Found requiredSnapshot(IndexCount count) {
        Snapshot snapshot = Serialization.unmarshal("metadata: {name: s1, uid: u}", Snapshot.class);
        return new SnapshotLookup.Found(
                snapshot, "r", new Counts("s1", List.of(), Map.of("a", count)), Optional.empty());
    }

    @ParameterizedTest
    @CsvSource({"false, 06:00, false", "true, 04:00, false", "true, 06:00, true"})
    void afterAFailedReadOnlyANewProofAllowsADeletion(boolean demandsProof, String start, boolean isAllowed) {
        IndexLifecycle lifecycle = Serialization.unmarshal("""
                metadata: {name: old, namespace: n, uid: u}
                spec: {clusterRef: {name: es}, requireSnapshot: {scheduleName: nightly, proof: %s}}
                """.formatted(demandsProof), IndexLifecycle.class);
        SnapshotRepository repository = Serialization.unmarshal("""
                metadata: {name: r}
                spec: {clusterRef: {name: es}}
                status:
                  conditions: [{type: Ready, status: "True", reason: Verified}]
                  failedRead: {foundAt: "2026-01-01T05:00:00Z", indices: [a]}
                """, SnapshotRepository.class);
        SnapshotLookup.Found taken = requiredSnapshot(EXACT);
        String succeeded = "conditions: [{type: Succeeded, status: 'True', reason: Verified}]";
        taken.snapshot().setStatus(Serialization.unmarshal(succeeded, SnapshotStatus.class));

        SnapshotLookup lookup = SnapshotLookup.of(
                lifecycle, Optional.of(taken.snapshot()), Optional.of(repository), Optional.of(taken.counts()));
        assertThat(lookup instanceof SnapshotLookup.Found).isEqualTo(demandsProof);
        if (lookup instanceof SnapshotLookup.Found found) {
            LifecycleStep deletion =
                    new LifecycleStep(LifecycleStep.Action.Delete, index("a"), LATER, Optional.of(found));
            Restore proof = ProofRule.create(lifecycle, deletion);
            assertThat(new ProofRule(proof).isFor(deletion)).as("while it runs").isTrue();
            proof.setStatus(Serialization.unmarshal(
                    "%s\nstartedAt: '2026-01-01T%s:00Z'\nfinishedAt: x".formatted(succeeded, start),
                    RestoreStatus.class));
            assertThat(new ProofRule(proof).isFor(deletion)).isEqualTo(isAllowed);
        }
    }

    @Test
    void aProofUnderTheNameOfAnEarlierReleaseGoesOn() {
        IndexLifecycle lifecycle =
                Serialization.unmarshal("metadata: {name: logs, namespace: ns, uid: u}", IndexLifecycle.class);
        LifecycleStep deletion =
                new LifecycleStep(LifecycleStep.Action.Delete, index("a"), LATER, Optional.of(requiredSnapshot(EXACT)));
        Restore proof = ProofRule.create(lifecycle, deletion);
        String copy = proof.getSpec().rename().replacement();
        assertThat(copy).matches("[.]shardwright[.]proof[.][0-9a-f]{10}[.]copy");

        proof.setSpec(RestoreSpecBuilder.builder(proof.getSpec())
                .rename(new Rename("(.+)", copy.replaceAll(".*proof[.](.*)[.]copy", "shardwright-proof-$1")))
                .build());

        assertThat(new ProofRule(proof).isFor(deletion)).isTrue();
        assertThat(TestCopies.areMadeBy(proof)).isTrue();
    }

    @Test
    void onlyAnExactCountOfThisIndexShowsThatItIsInTheSnapshot() {
        assertThat(InSnapshotRule.uncounted(index("a"), requiredSnapshot(EXACT)))
                .isEmpty();
        assertThat(InSnapshotRule.uncounted(index("b"), requiredSnapshot(EXACT)))
                .contains("Snapshot s1 does not contain it");
        assertThat(InSnapshotRule.uncounted(index("a"), requiredSnapshot(IndexCount.uncounted("red"))))
                .isPresent();
        assertThat(InSnapshotRule.uncounted(
                        index("a"), requiredSnapshot(new IndexCount("u2", 1, 5L, 7L, 5L, 5L, null, null))))
                .contains("Snapshot s1 contains another index of this name");
        assertThat(InSnapshotRule.uncounted(
                        index("a"), requiredSnapshot(new IndexCount("u1", 1, 5L, 7L, 4L, 6L, null, null))))
                .contains("documents were written to it while Snapshot s1 was taken");
        assertThat(InSnapshotRule.blocker(
                        index("a"), requiredSnapshot(EXACT), new Counted.Not("a shard is missing"), Optional.empty()))
                .as("the snapshot does not exist any more")
                .isPresent();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            clusterRef: {name: es}              | clusterRef: {name: es}            | True  | Found
            clusterRef: {name: es}              | clusterRef: {name: other}         | True  | takes snapshots of another cluster
            clusterRef: {name: es}              | external: {url: 'http://a:9200'}  | True  | takes snapshots of another cluster
            external: {url: 'http://a:9200'}    | external: {url: 'http://a:9200'}  | True  | Found
            external: {url: 'http://a:9200'}    | clusterRef: {name: es}            | True  | takes snapshots of another cluster
            clusterRef: {name: es}              | clusterRef: {name: es}            | False | is not ready
            """)
    void theSnapshotMustBeOfTheSameClusterAndItsRepositoryReady(
            String cluster, String repository, String ready, String expected) {
        IndexLifecycle lifecycle = new IndexLifecycle();
        lifecycle.setSpec(Serialization.unmarshal(
                cluster + "\nrules: {deleteAfter: 1y}\nrequireSnapshot: {scheduleName: nightly}",
                IndexLifecycleSpec.class));
        SnapshotRepository of = Serialization.unmarshal("""
                metadata: {name: r}
                spec: {%s}
                status: {conditions: [{type: Ready, status: "%s", reason: R, message: m}]}
                """.formatted(repository, ready), SnapshotRepository.class);
        SnapshotLookup.Found found = requiredSnapshot(EXACT);
        found.snapshot()
                .setStatus(Serialization.unmarshal(
                        "conditions: [{type: Succeeded, status: 'True'}]", SnapshotStatus.class));

        assertThat(SnapshotLookup.of(
                                lifecycle, Optional.of(found.snapshot()), Optional.of(of), Optional.of(found.counts()))
                        .toString())
                .contains(expected);
        assertThat(SnapshotLookup.of(lifecycle, Optional.empty(), Optional.empty(), Optional.empty()))
                .isInstanceOf(SnapshotLookup.Missing.class);
        assertThat(SnapshotLookup.of(lifecycle, Optional.of(found.snapshot()), Optional.of(of), Optional.empty()))
                .isInstanceOf(SnapshotLookup.Missing.class);
    }
}
