package dev.shardwright.cluster.status;

import static java.util.stream.Collectors.toSet;

import dev.shardwright.api.NodePlanStatus.Intent;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.util.Plural;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.base.util.ShortText;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Known;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import java.util.List;
import java.util.Set;

/** The message for the time of spec.takeover: how many nodes have moved, and what happens next. */
final class TakeoverProgress {
    private static final int MOST_NODES = 6;

    private TakeoverProgress() {}

    static Message of(ReconcileResult report) {
        return Message.join(". Next: ", List.of(state(report), next(report)))
                .withCause(cause -> "taking over cluster "
                        + report.cluster().getSpec().takeover().clusterUUID() + ": " + cause);
    }

    private static Message state(ReconcileResult report) {
        long members = report.nodes().members();
        String moved = Plural.of(members, "node has", "nodes have") + " moved";
        if (report.seen().pods().isEmpty()) {
            return Message.of(moved);
        }
        String why = report.seen()
                .elasticsearch()
                .pollFailure()
                .map(failure -> ShortText.clause(ConditionMessages.of(failure)))
                .orElse("the operator has no answer from Elasticsearch yet");
        return report.facts()
                .map(known -> ConditionMessages.of(known, report.remedies())
                        .withCause(health -> moved + oldNodes(report, known) + "; health " + health))
                .orElse(Message.of(moved + "; " + why));
    }

    private static String oldNodes(ReconcileResult report, Known known) {
        Set<String> ours = report.plan().nodes().stream().map(NodePlan::node).collect(toSet());
        List<String> names = known.nodes().stream()
                .filter(node -> node.podUid().isEmpty())
                .map(ElasticsearchFacts.Node::name)
                .filter(name -> !ours.contains(name))
                .sorted()
                .toList();
        return names.isEmpty()
                ? ", and the cluster has no node of the old owner"
                : ", and the cluster has " + names.size() + " of the old owner (" + ShortList.of(names, MOST_NODES)
                        + ")";
    }

    private static Message next(ReconcileResult report) {
        List<String> leaving = report.plan().nodes().stream()
                .filter(node -> node.intent() == Intent.Remove)
                .map(NodePlan::node)
                .toList();
        if (!leaving.isEmpty()) {
            return Message.of("these nodes stop, and keep their volumes: " + ShortList.of(leaving, MOST_NODES));
        }
        if (!report.nodes().missing().isEmpty()) {
            return ConditionMessages.of(report.nodes().missing())
                    .withCause("these nodes must join the cluster: "::concat);
        }
        return Message.of(
                "the command takeover moves the next node, or removes spec.takeover after the last one. If it does not"
                        + " run, start it again");
    }
}
