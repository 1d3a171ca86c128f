package dev.shardwright.cluster.status;

import dev.shardwright.api.BootstrapStatus;
import dev.shardwright.api.NodePlanStatus.Intent;
import dev.shardwright.api.RecoveryStatus;
import dev.shardwright.api.TrialStatus;
import dev.shardwright.api.WorkStatus;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Known;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The entries of status.work for the cluster itself. What others wait for comes first. */
final class OwnWork {
    private static final int MOST_NODES = 3;

    private final ReconcileResult report;
    private final List<WorkStatus> work = new ArrayList<>();

    private OwnWork(ReconcileResult report) {
        this.report = report;
    }

    /**
     * The work that is under way in the cluster; none while it hibernates.
     *
     * @param isStalled whether the cluster needs a user
     */
    static List<WorkStatus> of(ReconcileResult report, RestartProgress restarts, boolean isStalled) {
        OwnWork own = new OwnWork(report);
        if (report.hibernates()) {
            return List.of();
        }
        if (report.plan().mayAct() && !report.plan().takesOver()) {
            own.addTrials();
            own.addNewNodes();
            own.addDrains();
        }
        restarts.work(report.plan().mayAct() && !isStalled).ifPresent(own.work::add);
        boolean restores = report.additions().recovery().stream()
                .anyMatch(recovery -> recovery.state() == RecoveryStatus.State.Restoring);
        if (report.awaitsData() && (restores || !report.isStandby())) {
            own.add(report.additions().progress(report.cluster()).text());
        }
        if (own.work.isEmpty()
                && report.facts()
                        .filter(known -> known.health().initializingShards() > 0)
                        .isPresent()) {
            own.add("Elasticsearch is starting shard copies");
        }
        return own.work;
    }

    private void addTrials() {
        for (TrialStatus trial : report.plan().trials().toStatus()) {
            if (trial.state() == TrialStatus.State.Running) {
                add("trying the change of pool " + trial.pool() + " in a trial pod, before a node stops");
            }
        }
    }

    private void addNewNodes() {
        boolean isForming = report.plan().bootstrap().state() != BootstrapStatus.State.Complete;
        if (report.nodes().wanted() > 0
                && (isForming || report.nodes().missing().stream().anyMatch(OwnWork::isNew))) {
            work.add(new WorkStatus(
                    null,
                    (isForming ? "creating the cluster, " : "adding nodes, ")
                            + report.nodes().members() + " of " + report.nodes().wanted() + " have joined",
                    (int) (100 * report.nodes().members() / report.nodes().wanted())));
        }
    }

    private static boolean isNew(NodePlan node) {
        return !node.view().hasBeenMember()
                && node.intent() != Intent.Restart
                && node.replacement().isEmpty();
    }

    private void addDrains() {
        addDrain("removing ", node -> node.intent() == Intent.Remove);
        addDrain("replacing the volume of ", node -> node.replacement().isPresent());
    }

    private void addDrain(String what, Predicate<NodePlan> isDrained) {
        List<String> nodes = report.plan().nodes().stream()
                .filter(isDrained)
                .map(NodePlan::node)
                .toList();
        if (nodes.isEmpty()) {
            return;
        }
        long copies = report.facts().flatMap(Known::details).stream()
                .flatMap(details -> nodes.stream().flatMap(node -> details.table().on(node).stream()))
                .count();
        String left = copies == 1 ? ", 1 shard copy left" : ", " + copies + " shard copies left";
        add(what + ShortList.of(nodes, MOST_NODES) + (copies == 0 ? "" : left));
    }

    private void add(String message) {
        work.add(new WorkStatus(null, message, null));
    }
}
