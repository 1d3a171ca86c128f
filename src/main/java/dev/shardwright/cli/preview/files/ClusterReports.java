package dev.shardwright.cli.preview.files;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.NodePool;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.base.kubernetes.Quantities;
import dev.shardwright.cli.preview.PoolChange;
import dev.shardwright.cli.preview.PoolChange.Action;
import dev.shardwright.cli.preview.PreviewFinding;
import dev.shardwright.cli.preview.ResourceReport.Change;
import dev.shardwright.cli.preview.ResourceReportBuilder;
import dev.shardwright.cli.preview.explain.PoolChanges;
import dev.shardwright.cli.preview.explain.RestartCauses;
import dev.shardwright.cli.preview.explain.UpdateNotes;
import dev.shardwright.cli.validation.SuppliedSecrets;
import dev.shardwright.cluster.plan.problems.Problem;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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
            report.pools(all(plan.effective(), Action.ADD));
        }
    }

    void changed(FileKeystore old, FileKeystore files, List<SnapshotSchedule> schedules, ResourceReportBuilder report) {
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
        ElasticClusterSpec running = before.effective().getSpec();
        report.nodes(running.hibernate() ? 0 : running.totalReplicas())
                .problems(findings(problems))
                .warnings(findings(new SuppliedSecrets(files.cluster(), files.secrets(), now).problemsOfNewCluster()));
        if (after.problems().isEmpty()) {
            describe(before, after, schedules, report);
        }
    }

    void deleted(FileKeystore old, ResourceReportBuilder report) {
        if (isTooLarge(old.cluster(), report)) {
            return;
        }
        FilePlan before = FilePlan.ofExisting(old, now);
        report.nodes(before.effective().getSpec().totalReplicas()).pools(all(before.effective(), Action.REMOVE));
        if (old.cluster().getSpec().volumeRetention() == ElasticClusterSpec.VolumeRetention.Delete) {
            report.warnings(List.of(new PreviewFinding(
                    "VolumesDeleted",
                    "spec.volumeRetention is Delete: all data is deleted with the cluster. To keep it, apply"
                            + " volumeRetention: Retain first")));
        } else {
            report.notes(List.of("the volumes are kept"));
        }
    }

    private static List<PoolChange> all(ElasticCluster cluster, Action action) {
        return cluster.getSpec().nodePools().stream()
                .filter(pool -> pool.replicas() > 0)
                .map(pool -> new PoolChange(pool.name(), action, RunningCluster.nodes(cluster, pool), List.of()))
                .toList();
    }

    private static void describe(
            FilePlan before, FilePlan after, List<SnapshotSchedule> schedules, ResourceReportBuilder report) {
        ElasticClusterSpec old = before.effective().getSpec();
        RestartCauses causes = new RestartCauses(before.sources(), after.sources());
        PoolChanges pools = new PoolChanges(Optional.of(before.forecast()), after.forecast(), Map.of(), causes);
        if (after.effective().getSpec().paused()) {
            report.addBlocked(pools.list().stream().map(PoolChange::whilePaused));
            return;
        }
        report.addNotes(UpdateNotes.of(
                after.forecast(), before.source().repositories(), after.source().repositories(), () -> schedules));
        addNotes(old, after.effective().getSpec(), report.pools(pools.list()));
        if (!before.keystore().generation().equals(after.keystore().generation())) {
            report.addUnchecked("whether the operator reloads secure settings (SECURE_SETTINGS_RELOAD). By default it"
                    + " does not, and the nodes restart");
        }
        if (old.paused() || (old.takesOver() && report.change() == Change.CHANGED)) {
            report.change(Change.UNKNOWN);
            report.addUnchecked("earlier changes that " + (old.paused() ? "spec.paused" : "spec.takeover")
                    + " has held. They can restart nodes now: use preview with the cluster");
        }
    }

    private static void addNotes(ElasticClusterSpec old, ElasticClusterSpec spec, ResourceReportBuilder report) {
        if (old.hibernate() && spec.hibernate()) {
            report.addNotes("spec.hibernate is true: no node runs, and changes take effect when the nodes start");
        }
        for (NodePool pool : old.nodePools()) {
            String from = pool.storage().size();
            String to = spec.pool(pool.name()).orElse(pool).storage().size();
            if (Quantities.isMore(to, from)) {
                report.addNotes("spec.nodePools[" + pool.name() + "].storage.size: the volumes grow from " + from
                        + " to " + to + ". A node restarts only if its volume cannot grow while it is in use");
            }
            if (pool.scalesItself()) {
                report.addUnchecked("the size of the pool " + pool.name()
                        + ", which autoscaling decides. It is taken to have " + pool.replicas() + " nodes");
            }
        }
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
