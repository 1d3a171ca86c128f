package dev.shardwright.lifecycle.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.base.kubernetes.Origin;
import dev.shardwright.fakes.SimulatedOperator;
import dev.shardwright.fakes.SimulatedResource;
import dev.shardwright.lifecycle.LifecycleWorld;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An IndexLifecycle and its Snapshot that are created again without their status. */
class LifecyclePutBackTest {
    private static final String OLD = "app-2024.01.01";
    private static final String CHANGED = "app-2024.01.02";

    /** The first resource is lost after each of its first requests in turn. */
    @ParameterizedTest
    @EnumSource(SimulatedResource.PutBack.class)
    void deletesOnlyWhatTheSnapshotHas(SimulatedResource.PutBack how) {
        for (int request = 1; request < 60; request += SuiteShare.step(3)) {
            LifecycleWorld world = new LifecycleWorld(LifecycleWorld.ALL_RULES);
            world.storesJson = false;
            world.add(OLD, 3);
            world.add(CHANGED, 3);
            world.takeSnapshot();
            world.cluster.indices.get(CHANGED).write("new", "n");
            Snapshot snapshot = world.kubernetes.all(Snapshot.class).findFirst().orElseThrow();
            world.kubernetes.all(ConfigMap.class).forEach(map -> map.getMetadata()
                    .setOwnerReferences(List.of()));
            snapshot.getMetadata().getAnnotations().putAll(Origin.annotation(snapshot));
            snapshot.getMetadata().setUid("uid-of-the-copy");

            int last = request;
            world.operator.outcomes = receiver -> {
                if (world.operator.requests == last
                        && world.resource.getMetadata().getUid().equals("uid-of-old")) {
                    world.putBack(how);
                    return SimulatedOperator.RequestOutcome.KilledAfter;
                }
                return SimulatedOperator.RequestOutcome.Answered;
            };
            world.runFor(Duration.ofMinutes(30));
            assertThat(world.cluster.indices).as("request %d", request).containsOnlyKeys(CHANGED);
        }
    }
}
