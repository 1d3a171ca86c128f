package dev.shardwright.cli.preview.live;

import dev.shardwright.api.lifecycle.IndexLifecycleSpec;
import dev.shardwright.api.lifecycle.KeptIndex;
import dev.shardwright.api.lifecycle.LifecycleReason;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.lifecycle.IndexFactsReader;
import dev.shardwright.lifecycle.RolloverTimes;
import dev.shardwright.lifecycle.plan.LifecyclePlan;
import dev.shardwright.lifecycle.plan.LifecycleStep;
import dev.shardwright.lifecycle.plan.ParsedSpec;
import dev.shardwright.lifecycle.plan.SnapshotLookup;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What the command preview asks about an IndexLifecycle. */
public final class LifecyclePreview {
    private LifecyclePreview() {}

    /** The indices that are due for deletion, also those that still wait for a snapshot. It only reads. */
    public static List<String> expired(IndexLifecycleSpec spec, TargetCluster cluster, Instant now) {
        ParsedSpec parsed = ParsedSpec.of(spec);
        if (!parsed.problems().isEmpty()) {
            return List.of();
        }
        LifecyclePlan plan = LifecyclePlan.of(
                spec,
                parsed,
                IndexFactsReader.read(cluster, spec, new RolloverTimes()).estimated(),
                () -> new SnapshotLookup.Missing(""),
                Map.of(),
                now);
        return Stream.concat(
                        plan.steps().stream()
                                .filter(step -> step.action() == LifecycleStep.Action.Delete
                                        && !step.at().isAfter(now))
                                .map(step -> step.index().name()),
                        plan.kept().stream()
                                .filter(kept -> kept.reason().equals(LifecycleReason.NotInSnapshot.name()))
                                .map(KeptIndex::index))
                .sorted()
                .toList();
    }
}
