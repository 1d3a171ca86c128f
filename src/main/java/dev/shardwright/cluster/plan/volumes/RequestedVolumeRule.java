package dev.shardwright.cluster.plan.volumes;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.NodePlanStatus.Intent;
import dev.shardwright.api.Remedy;
import dev.shardwright.base.elasticsearch.cluster.ShardCopy;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.cluster.plan.context.NodeView;
import dev.shardwright.cluster.plan.context.PlanContext;
import dev.shardwright.cluster.plan.context.PlannedChanges;
import dev.shardwright.cluster.plan.nodes.VolumeReplacement;
import dev.shardwright.cluster.plan.nodes.VolumeReplacement.Phase;
import dev.shardwright.cluster.plan.rules.DrainRules;
import dev.shardwright.cluster.plan.rules.RemovalRules;
import dev.shardwright.cluster.plan.rules.VoteRules;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Drains a node whose claim has the annotation replace-volume, and says when the user can delete the claim. The operator does
 * not delete it. From then on, {@code DeletedVolumes} decides, and the annotation ends with the claim.
 */
public final class RequestedVolumeRule {
    private static final String REQUESTED = "ReplaceVolume: ";

    private RequestedVolumeRule() {}

    /** One entry for each requested node. At most one of them is drained. */
    public static List<VolumeReplacement> decide(PlanContext s) {
        List<VolumeReplacement> all = new ArrayList<>();
        s.nodes().stream()
                .filter(node -> node.wantsNewVolume()
                        && !node.is(Intent.Remove)
                        && node.pod().isPresent())
                .sorted(Comparator.comparing(node -> s.facts().isEmpty() || !s.isDraining(node)))
                .forEach(node -> all.add(decide(node, s, all)));
        return all;
    }

    private static VolumeReplacement decide(NodeView node, PlanContext s, List<VolumeReplacement> earlier) {
        if (s.facts().isEmpty()) {
            return VolumeReplacement.of(
                    node,
                    Phase.BLOCKED,
                    REQUESTED + "the operator is reading shards and voting configuration from Elasticsearch");
        }
        String claim = Names.claim(node.name());
        Remedy cancel = s.remedies().annotationRemoval("To keep the volume", "pvc", claim, Labels.REPLACE_VOLUME);
        PlannedChanges nothing = new PlannedChanges(Map.of());
        List<ShardCopy> missing = s.shards().lostPrimaries();
        if (!missing.isEmpty()) {
            return VolumeReplacement.of(
                    node,
                    Phase.BLOCKED,
                    Message.of(REQUESTED + "waits for " + RemovalRules.describe(missing) + " to start", cancel));
        }
        if (!s.isDraining(node)) {
            Optional<String> other = earlier.stream()
                    .map(VolumeReplacement::node)
                    .findFirst()
                    .or(() -> s.nodes().stream()
                            .filter(n -> !n.isUp() || (!n.is(Intent.Keep) && !n.equals(node)))
                            .findFirst())
                    .map(NodeView::name);
            if (other.isPresent()) {
                return VolumeReplacement.of(
                        node,
                        Phase.BLOCKED,
                        REQUESTED + "waits for " + other.get()
                                + ": all nodes must be ready, and one node at a time gets a new volume");
            }
        }
        if (node.isMasterEligible() && !VoteRules.isMajorityWithout(node, s, nothing)) {
            return VolumeReplacement.refused(
                    node,
                    ConditionReason.DataWouldBeLost,
                    Message.of(
                            REQUESTED
                                    + "without it, no majority of the master nodes has the cluster state: use three master nodes,"
                                    + " or give its pool another name, which moves the data to new nodes",
                            cancel));
        }
        Optional<Message> obstacle = DrainRules.noRoomForShards(node, s, nothing);
        if (obstacle.isPresent()) {
            return VolumeReplacement.refused(
                    node,
                    ConditionReason.NoRoomForShards,
                    obstacle.get().withCause(REQUESTED::concat).withRemedy(cancel));
        }
        Optional<Message> progress = RemovalRules.drainInProgress(node, s, nothing);
        if (progress.isPresent()) {
            return VolumeReplacement.of(node, Phase.DRAIN, progress.get().withCause(REQUESTED::concat));
        }
        return VolumeReplacement.drained(
                node,
                Message.of(
                        REQUESTED + "other nodes have all of its data",
                        s.remedies()
                                .kubectl(
                                        "To delete its volume, and give it a new one",
                                        "delete",
                                        "pvc",
                                        "--wait=false",
                                        claim),
                        cancel));
    }
}
