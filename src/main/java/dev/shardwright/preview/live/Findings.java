package dev.shardwright.preview.live;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.preview.PoolChange;
import dev.shardwright.preview.PreviewFinding;
import dev.shardwright.preview.ResourceId;
import dev.shardwright.preview.ResourceReport;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Collects the parts of the report of one resource. */
public final class Findings {
    final List<PoolChange> pools = new ArrayList<>();
    final Set<PreviewFinding> problems = new LinkedHashSet<>();
    final Set<PreviewFinding> warnings = new LinkedHashSet<>();
    final Set<String> blocked = new LinkedHashSet<>();
    final Set<String> notes = new LinkedHashSet<>();
    final Set<String> unchecked = new LinkedHashSet<>();
    int nodes;

    /** Whether pods may restart for a reason that the preview cannot see. */
    boolean mayRestart;

    /** Whether the namespace does not exist yet, so that no dry run is possible. */
    boolean lacksNamespace;

    void add(ResourceReport report) {
        nodes = report.nodes();
        mayRestart |= report.change() == ResourceReport.Change.UNKNOWN;
        pools.addAll(report.pools());
        problems.addAll(report.problems());
        warnings.addAll(report.warnings());
        blocked.addAll(report.blocked());
        notes.addAll(report.notes());
        unchecked.addAll(report.unchecked());
    }

    void problem(ConditionReason reason, String message) {
        problems.add(new PreviewFinding(reason.name(), message));
    }

    void warning(ConditionReason reason, String message) {
        warnings.add(new PreviewFinding(reason.name(), message));
    }

    public ResourceReport report(ResourceId id, ResourceReport.Change change) {
        return ResourceReport.of(id, mayRestart ? ResourceReport.Change.UNKNOWN : change)
                .nodes(nodes)
                .pools(pools)
                .problems(List.copyOf(problems))
                .warnings(List.copyOf(warnings))
                .blocked(List.copyOf(blocked))
                .notes(List.copyOf(notes))
                .unchecked(List.copyOf(unchecked))
                .build();
    }
}
