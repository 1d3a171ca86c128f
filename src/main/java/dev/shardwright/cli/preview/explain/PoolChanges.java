package dev.shardwright.cli.preview.explain;

import dev.shardwright.api.Legacy;
import dev.shardwright.api.NodePlanStatus.Intent;
import dev.shardwright.api.NodePool;
import dev.shardwright.base.kubernetes.Quantities;
import dev.shardwright.cli.preview.PoolChange;
import dev.shardwright.cli.preview.PoolChange.Action;
import dev.shardwright.cli.preview.outlook.Outlook;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import dev.shardwright.cluster.resources.revision.ChangedField;
import dev.shardwright.cluster.resources.revision.PodChanges;
import dev.shardwright.cluster.resources.revision.PodInputs;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Says what a plan does to the nodes of each pool, and why: for files and for a live cluster.
 *
 * @param before the plan for the current spec; empty if there is none, or if it is not known
 */
public record PoolChanges(
        Optional<Forecast> before, Forecast after, Map<String, Outlook.Drain> drains, Causes ofField) {
    private static final String PENDING = "pending before this change";

    /** Explains a changed field of the effective spec. */
    public interface Causes {
        List<String> of(String pool, ChangedField field);
    }

    public List<PoolChange> list() {
        List<PoolChange> changes = new ArrayList<>();
        Map<String, Map<Action, List<NodePlan>>> pools = new LinkedHashMap<>();
        for (NodePlan node : after.plan().nodes()) {
            action(node).ifPresent(action -> pools.computeIfAbsent(node.pool(), pool -> new EnumMap<>(Action.class))
                    .computeIfAbsent(action, none -> new ArrayList<>())
                    .add(node));
        }
        pools.forEach((pool, actions) -> actions.forEach((action, nodes) -> changes.add(new PoolChange(
                pool, action, nodes.stream().map(NodePlan::node).toList(), causes(pool, action, nodes)))));
        return changes;
    }

    private Optional<Action> action(NodePlan node) {
        if (after.cluster().getSpec().hibernate()) {
            return node.view().pod().map(pod -> Action.STOP);
        }
        return switch (node.intent()) {
            case Create -> Optional.of(Action.ADD);
            case Restart -> Optional.of(Action.RESTART);
            case Remove -> Optional.of(Action.REMOVE);
            case Keep -> node.replacement().map(volume -> Action.RESTART);
        };
    }

    private List<String> causes(String pool, Action action, List<NodePlan> nodes) {
        Set<String> causes = new LinkedHashSet<>();
        switch (action) {
            case RESTART -> nodes.forEach(node -> causes.addAll(restartCauses(node)));
            case STOP -> causes.add("spec.hibernate is true");
            case ADD -> sizeCause(pool).ifPresent(causes::add);
            case REMOVE -> {
                sizeCause(pool).ifPresent(causes::add);
                Optional.ofNullable(drains.get(pool)).ifPresent(drain -> causes.add(text(drain)));
            }
        }
        return List.copyOf(causes);
    }

    private List<String> restartCauses(NodePlan node) {
        if (node.intent() == Intent.Keep) {
            return List.of(PENDING + ": " + node.node() + " gets a new volume");
        }
        Optional<String> other = Outlook.otherRestartCause(node);
        if (other.isPresent()) {
            return List.of(PENDING + ": " + other.get());
        }
        Optional<PodInputs> old = before.flatMap(plan -> plan.inputs(node.pool()));
        if (old.isEmpty()) {
            return differences(node);
        }
        List<ChangedField> edited =
                PodChanges.between(old.get(), after.inputs(node.pool()).orElseThrow());
        List<String> causes = new ArrayList<>(edited.stream()
                .flatMap(field -> ofField.of(node.pool(), field).stream())
                .toList());
        String runs = Observation.revisionOf(node.view().pod().orElseThrow());
        if (!runs.equals(old.get().revision())) {
            differences(before.get().node(node.node()).orElse(node))
                    .forEach(difference -> causes.add(PENDING + ": " + difference));
        }
        return causes;
    }

    /**
     * The differences between the pod of a node and the spec. Earlier releases have not stored the fields of
     * their revisions.
     */
    @Legacy(upTo = "f8f6de86", partly = true)
    private static List<String> differences(NodePlan node) {
        List<ChangedField> fields = node.view().changes();
        return fields.isEmpty()
                ? List.of("the pods run an earlier spec")
                : fields.stream().map(ChangedField::text).toList();
    }

    private Optional<String> sizeCause(String pool) {
        if (before.isEmpty()) {
            return Optional.empty();
        }
        Optional<Integer> old = before.get().cluster().getSpec().pool(pool).map(NodePool::replicas);
        Optional<Integer> wanted = after.cluster().getSpec().pool(pool).map(NodePool::replicas);
        String field = "spec.nodePools[" + pool + "]";
        if (old.equals(wanted)) {
            return Optional.of(
                    before.get().cluster().getSpec().hibernate() ? "spec.hibernate: true -> false" : PENDING);
        }
        if (old.isEmpty() || wanted.isEmpty()) {
            return Optional.of(field + (old.isEmpty() ? ": added" : ": removed"));
        }
        boolean scalesItself =
                after.cluster().getSpec().pool(pool).orElseThrow().scalesItself();
        return Optional.of(
                field + (scalesItself ? ".autoscaling: " : ".replicas: ") + old.get() + " -> " + wanted.get());
    }

    private static String text(Outlook.Drain drain) {
        return "drains " + Quantities.text(drain.bytes())
                + (drain.unknown() > 0 ? " and shards of unknown size (" + drain.unknown() + ")" : "")
                + (drain.percentFull().isPresent()
                        ? "; the others will be " + drain.percentFull().getAsLong() + " % full"
                        : "");
    }
}
