package dev.shardwright.preview.files;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.cluster.plan.problems.Problem;
import dev.shardwright.cluster.security.SuppliedSecrets;
import dev.shardwright.preview.PoolChange;
import dev.shardwright.preview.PoolChange.Action;
import dev.shardwright.preview.PreviewFinding;
import dev.shardwright.preview.ResourceReport.Change;
import dev.shardwright.preview.ResourceReportBuilder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Completes the report about an ElasticCluster from its old and its new manifest. */
record ClusterReports(Instant now) {
    /** The planner needs an object for each node. Kubernetes supports no cluster with many more pods. */
    private static final int MOST_NODES = 2_000;

    /** For a cluster that is new, or of which it is not known what runs. */
    void alone(FileKeystore files, ResourceReportBuilder report) {
        if (isTooLarge(files.cluster(), report)) {
            return;
        }
        FilePlan plan = FilePlan.ofNew(files, now);
        boolean isNew = report.change() == Change.NEW;
        List<Problem> problems = new ArrayList<>(plan.problems());
        problems.addAll(new SuppliedSecrets(files.cluster(), files.secrets(), now).problemsOfNewCluster());
        report.problems(findings(problems));
        if (isNew && problems.isEmpty() && !files.cluster().getSpec().paused()) {
            report.pools(ClusterChange.all(plan.effective(), Action.ADD, List.of()));
        }
    }

    void changed(FileKeystore old, FileKeystore files, ResourceReportBuilder report) {
        if (isTooLarge(old.cluster(), report) || isTooLarge(files.cluster(), report)) {
            return;
        }
        FilePlan before = FilePlan.ofExisting(old, now);
        if (!before.problems().isEmpty()) {
            alone(files, OldFiles.afterInvalid(report));
            return;
        }
        FilePlan after = before.followedBy(files, now);
        List<Problem> problems = new ArrayList<>(after.problems());
        after.shrunk().ifPresent(problems::add);
        report.nodes(before.runningNodes())
                .problems(findings(problems))
                .warnings(findings(new SuppliedSecrets(files.cluster(), files.secrets(), now).problemsOfNewCluster()));
        if (after.problems().isEmpty()) {
            describe(new ClusterChange(before, after), report);
        }
    }

    void deleted(FileKeystore old, ResourceReportBuilder report) {
        if (isTooLarge(old.cluster(), report)) {
            return;
        }
        FilePlan before = FilePlan.ofExisting(old, now);
        report.nodes(before.effective().getSpec().totalReplicas())
                .pools(ClusterChange.all(before.effective(), Action.REMOVE, List.of()));
        if (old.cluster().getSpec().volumeRetention() == ElasticClusterSpec.VolumeRetention.Delete) {
            report.warnings(List.of(new PreviewFinding(
                    "VolumesDeleted",
                    "spec.volumeRetention is Delete: all data is deleted with the cluster. To keep it, apply"
                            + " volumeRetention: Retain first")));
        } else {
            report.notes(List.of("the volumes are kept"));
        }
    }

    private static void describe(ClusterChange change, ResourceReportBuilder report) {
        ElasticClusterSpec old = change.before().effective().getSpec();
        ElasticClusterSpec spec = change.after().effective().getSpec();
        List<PoolChange> pools = change.pools();
        List<String> unchecked = new ArrayList<>(change.unchecked());
        if (spec.paused()) {
            report.blocked(pools.stream().map(PoolChange::whilePaused).toList());
            return;
        }
        if (old.paused() || (old.takesOver() && report.change() == Change.CHANGED)) {
            report.change(Change.UNKNOWN);
            unchecked.add("earlier changes that " + (old.paused() ? "spec.paused" : "spec.takeover")
                    + " has held. They can restart nodes now: use preview with the cluster");
        }
        report.pools(pools).notes(change.notes()).unchecked(unchecked);
    }

    private static boolean isTooLarge(ElasticCluster cluster, ResourceReportBuilder report) {
        long nodes = cluster.getSpec().nodePools().stream()
                .mapToLong(pool -> Math.max(
                        pool.replicas(),
                        pool.scalesItself() ? pool.autoscaling().minReplicas() : 0))
                .sum();
        if (nodes > MOST_NODES) {
            report.change(Change.UNKNOWN)
                    .unchecked(List.of("the rules of the operator, because spec.nodePools has more than " + MOST_NODES
                            + " nodes"));
        }
        return nodes > MOST_NODES;
    }

    private static List<PreviewFinding> findings(List<Problem> problems) {
        return problems.stream()
                .map(problem -> new PreviewFinding(problem.reason().name(), problem.message()))
                .toList();
    }
}
