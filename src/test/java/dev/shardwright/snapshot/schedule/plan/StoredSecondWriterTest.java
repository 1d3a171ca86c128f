package dev.shardwright.snapshot.schedule.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotRepositorySpec;
import dev.shardwright.base.elasticsearch.snapshot.RepositoryInfo;
import dev.shardwright.base.kubernetes.errors.Unreadable;
import dev.shardwright.compatibility.StoredResources;
import dev.shardwright.fakes.FakeSnapshot;
import dev.shardwright.snapshot.repository.LostCluster;
import dev.shardwright.snapshot.repository.RepositoryWorld;
import dev.shardwright.snapshot.repository.plan.RepositoryStatusFactory;
import dev.shardwright.snapshot.schedule.Scene;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** A repository that was stored with the removed field allowSecondWriter, beside the snapshots of another cluster. */
class StoredSecondWriterTest {
    static final List<String> FORMATS = StoredResources.FORMATS;

    private final LostCluster lost = new LostCluster();
    private final RepositoryWorld world = lost.world;

    /** The cluster has restored the newest run of the other one, so only a succession is missing for its retention. */
    private void upgradeFrom(String format) {
        lost.run("nightly", 1, LostCluster.ALL, "orders=5");
        FakeSnapshot newest = lost.run("nightly", 2, LostCluster.ALL, "orders=5");
        world.cluster.marks.put(
                "restore-all",
                "{\"snapshot\": \"%s\", \"succeeded\": true, \"allIndices\": true}".formatted(newest.name));
        SnapshotRepository stored = StoredResources.read(format, SnapshotRepository.class);
        assertThat(Unreadable.in(stored)).isEmpty();
        world.resource.setSpec(stored.getSpec());
        world.resource.setStatus(stored.getStatus());
    }

    private boolean isWritable() {
        return !world.registered.get("backups").settings().containsKey("readonly");
    }

    /** The next change of a schedule that keeps one run, and has a good one of its own. */
    private Optional<ScheduleChange> scheduleChange() {
        Scene scene = new Scene(Scene.NIGHTLY + "retention: {maxCount: 1}");
        scene.good("2026-11-11T02:00:00Z");
        scene.repositories.getFirst().setStatus(world.resource.getStatus());
        return InheritanceRule.change(scene.view());
    }

    @ParameterizedTest
    @FieldSource("FORMATS")
    void goesOnWritingAndLeavesTheOtherSnapshotsOutOfItsRetention(String format) {
        upgradeFrom(format);
        world.registered.put("backups", new RepositoryInfo("fs", Optional.of("uuid"), world.wanted()));
        Map<String, RepositoryInfo> before = Map.copyOf(world.registered);

        for (int check = 0; check < 2; check++) {
            world.reconcileAfter(RepositoryStatusFactory.VERIFICATION_PERIOD);
            assertThat(world.ready().getReason()).isEqualTo("Verified");
            assertThat(world.ready().getMessage()).doesNotContain("allowSecondWriter");
            assertThat(world.registered).isEqualTo(before);
            assertThat(scheduleChange()).isEmpty();
        }
    }

    @ParameterizedTest
    @FieldSource("FORMATS")
    void withoutItsRegistrationItWritesAndDeletesOnlyAfterASuccession(String format) {
        upgradeFrom(format);

        world.reconcile();
        assertThat(world.ready().getReason()).isEqualTo("SecondWriter");
        assertThat(isWritable()).isFalse();
        assertThat(scheduleChange()).isEmpty();

        world.resource.setSpec(Serialization.unmarshal(
                "clusterRef: {name: es}\nfs: {location: /snap}\nsucceeds: lost", SnapshotRepositorySpec.class));
        world.reconcile();
        assertThat(isWritable()).isTrue();
        assertThat(scheduleChange()).containsInstanceOf(ScheduleChange.Inherit.class);
    }
}
