package dev.shardwright.cli.validation;

import dev.shardwright.api.lifecycle.IndexLifecycleSpec;
import dev.shardwright.api.lifecycle.LifecycleReason;
import dev.shardwright.base.kubernetes.status.ResourceFinding;
import dev.shardwright.lifecycle.plan.ParsedSpec;
import java.util.List;

/** Finds the mistakes in the spec of an IndexLifecycle that need no request. */
public final class LifecycleSpecCheck {
    private LifecycleSpecCheck() {}

    public static List<ResourceFinding> problems(IndexLifecycleSpec spec) {
        return ParsedSpec.of(spec).problems().stream()
                .map(message -> ResourceFinding.stalled(LifecycleReason.InvalidSpec, message))
                .toList();
    }
}
