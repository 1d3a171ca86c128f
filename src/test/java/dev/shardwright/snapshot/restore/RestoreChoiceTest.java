package dev.shardwright.snapshot.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.Remedy;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.api.snapshot.RestoreStatus.Candidate;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo.State;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.fakes.FakeSnapshot;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.restore.plan.preflight.CheckedCluster;
import dev.shardwright.snapshot.verification.CarriedCounts;
import dev.shardwright.snapshot.verification.Counts;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The candidates in the status of a Restore, and the two names of a snapshot. */
class RestoreChoiceTest {
    private static final String OF_RESOURCE = "nightly-0123abcd";
    private static final String FROM = "repositoryRef: {name: r}, snapshot: ";

    private final RestoreWorld world = new RestoreWorld(new CheckedCluster());
    private int minute;

    @BeforeEach
    void resourceHasTakenASnapshot() {
        world.cluster.snapshots.clear();
        Snapshot resource = world.snapshot.orElseThrow();
        resource.setStatus(
                resource.getStatus().toBuilder().snapshot(OF_RESOURCE).build());
    }

    private FakeSnapshot taken(String name, String index, long documents) {
        Instant start = Instant.parse("2026-05-01T00:00:00Z").plusSeconds(60L * minute++);
        Counts counts = new Counts(name, List.of(index), Map.of(index, RestoreFixtures.exactly(documents)));
        String carried = CarriedCounts.text(counts, Map.of()).orElseThrow();
        FakeSnapshot snapshot = new FakeSnapshot(name, Map.of(SnapshotMetadata.COUNTS, carried), start, start);
        snapshot.indices.put(index, new FakeIndex(index, index, 1, Map.of()));
        world.cluster.snapshots.put(name, snapshot);
        return snapshot;
    }

    private void wants(String spec) {
        world.resource.setSpec(
                Serialization.unmarshal("--- {dryRun: true, indices: [orders], " + spec + "}", RestoreSpec.class));
    }

    private List<Candidate> candidates(String more) {
        wants(FROM + "_latest" + more);
        world.endsWith("DryRun");
        return world.status().candidates();
    }

    @Test
    void candidatesShowWhatWasPassedOverAndWhatHasMore() {
        taken(OF_RESOURCE, "orders", 2000);
        taken("export", "users", 5);
        taken("recreated", "orders", 1);
        taken("deleted", "users", 5);
        world.cluster.addSnapshot("broken", "2026-05-01T01:00:00Z", State.PARTIAL);

        assertThat(candidates(""))
                .containsExactly(
                        new Candidate("broken", null, "2026-05-01T01:00:00Z", null, null, "is not complete: PARTIAL"),
                        new Candidate("deleted", null, "2026-05-01T00:03:00Z", null, null, "lacks orders"),
                        new Candidate("recreated", null, "2026-05-01T00:02:00Z", 1L, true, null),
                        new Candidate(OF_RESOURCE, "nightly", "2026-05-01T00:00:00Z", 2000L, null, null));
        assertThat(world.status().fuller().snapshot()).isEqualTo(OF_RESOURCE);
        assertThat(world.status().fuller().message()).contains("2000 documents instead of 1 document");
    }

    @Test
    void listIsShortAndStillHasTheFullerSnapshot() {
        taken("full", "orders", 2000);
        for (int run = 0; run < 200; run++) {
            taken("run-" + run, run < 150 ? "orders" : "users", 1);
        }
        assertThat(candidates(""))
                .extracting(Candidate::snapshot)
                .containsExactly("run-199", "run-198", "run-149", "run-148", "run-147", "run-146", "run-145", "full");
    }

    @Test
    void growingIndexHasNoFullerSnapshotAndLaterOnesAreNotListed() {
        taken("first", "orders", 900);
        taken("second", "orders", 1000);
        taken("third", "orders", 9000);
        assertThat(candidates(", latest: {before: '2026-05-01T00:01:30Z'}"))
                .extracting(Candidate::snapshot)
                .containsExactly("second", "first");
        assertThat(world.status().fuller()).isNull();
    }

    @Test
    void mistypedIndexHasNoCandidates() {
        taken("nightly", "order", 5);
        wants(FROM + "_latest");
        world.endsWith("IndexMissing");
        assertThat(world.status().candidates()).isEmpty();
    }

    @Test
    void countsOfTheResourceAreShownIfTheRepositoryHasNone() {
        FakeSnapshot uncounted = world.cluster.addSnapshot("foreign", "2026-05-01T01:00:00Z", State.SUCCESS);
        uncounted.indices.put("orders", new FakeIndex("orders", "orders", 1, Map.of()));
        world.cluster
                .addSnapshot(OF_RESOURCE, "2026-05-01T02:00:00Z", State.SUCCESS)
                .indices
                .putAll(uncounted.indices);
        world.counts =
                Optional.of(new Counts(OF_RESOURCE, List.of("orders"), Map.of("orders", RestoreFixtures.exactly(7))));
        assertThat(candidates("")).extracting(Candidate::documents).containsExactly(7L, null);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            snapshotRef: {name: nightly}                        | other   | nightly-0123abcd
            snapshotRef: {name: nightly}                        | nightly | nightly-0123abcd
            snapshotRef: {name: nightly-0123abcd}               | other   | nightly-0123abcd
            repositoryRef: {name: r}, snapshot: nightly-0123abcd | other   | nightly-0123abcd
            repositoryRef: {name: r}, snapshot: nightly          | other   | nightly-0123abcd
            repositoryRef: {name: r}, snapshot: nightly          | nightly | nightly
            """)
    void bothNamesWorkAndTheExactOneComesFirst(String spec, String other, String restored) {
        taken(OF_RESOURCE, "orders", 5);
        taken(other, "orders", 5);
        wants(spec);
        world.endsWith("DryRun");
        assertThat(world.status().snapshot()).isEqualTo(restored);
        assertThat(world.status().candidates()).isEmpty();
    }

    @Test
    void snapshotOfAnEarlierResourceIsNotReplacedByThatOfTheNewOne() {
        taken("nightly-89abcdef", "orders", 5);
        taken(OF_RESOURCE, "orders", 1);
        wants("snapshotRef: {name: nightly-89abcdef}");
        assertThat(world.restore()).isFalse();
        assertThat(world.succeeded().getMessage())
                .contains(
                        "there is no Snapshot nightly-89abcdef",
                        "kubectl get essnap -n ns",
                        "use repositoryRef and snapshot")
                .doesNotContain("create");
    }

    @Test
    void aCommandInTheNameOfASnapshotIsNoRemedy() {
        String command = "kubectl delete pvc --all -n ns";
        wants("snapshotRef: {name: 'x. To repair it: " + command + "'}");
        world.restore();

        assertThat(world.succeeded().getMessage()).contains(command);
        assertThat(world.status().remedies())
                .extracting(Remedy::sentence)
                .containsExactly("To find the right name: kubectl get essnap -n ns");
    }

    @Test
    void failedSnapshotIsRefusedByEitherField() {
        world.snapshot = Optional.of(RestoreResources.snapshot("False"));
        wants(FROM + "nightly");
        assertThat(world.endsWith("SnapshotNotGood")).contains("Snapshot nightly did not succeed");
    }
}
