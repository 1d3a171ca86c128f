package dev.shardwright.preview.files;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.NodePlanStatus.Intent;
import dev.shardwright.api.NodePool;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import dev.shardwright.cluster.resources.ChangedField;
import dev.shardwright.cluster.resources.PodChanges;
import dev.shardwright.cluster.security.RepositoryKeys;
import dev.shardwright.kubernetes.Quantities;
import dev.shardwright.preview.PoolChange;
import dev.shardwright.preview.PoolChange.Action;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Explains the plan for a cluster that ran with an earlier manifest. */
record ClusterChange(FilePlan before, FilePlan after) {
    private static final String KEYSTORE = "spec.secureSettings";

    /** The changes of the pools if one action applies to all nodes of a cluster. */
    static List<PoolChange> all(ElasticCluster cluster, Action action, List<String> causes) {
        return cluster.getSpec().nodePools().stream()
                .filter(pool -> pool.replicas() > 0)
                .map(pool -> new PoolChange(pool.name(), action, RunningCluster.nodes(cluster, pool), causes))
                .toList();
    }

    List<PoolChange> pools() {
        if (spec(after).hibernate()) {
            return spec(before).hibernate()
                    ? List.of()
                    : all(before.effective(), Action.STOP, List.of("spec.hibernate: false -> true"));
        }
        Map<String, List<NodePlan>> byPool = after.nodes().stream()
                .collect(Collectors.groupingBy(NodePlan::pool, LinkedHashMap::new, Collectors.toList()));
        List<PoolChange> changes = new ArrayList<>();
        byPool.forEach((pool, nodes) -> {
            List<String> restarted = with(Intent.Restart, nodes);
            if (!restarted.isEmpty()) {
                changes.add(new PoolChange(pool, Action.RESTART, restarted, restartCauses(pool)));
            }
            List<String> added = with(Intent.Create, nodes);
            if (!added.isEmpty()) {
                String cause = spec(before).hibernate() ? "spec.hibernate: true -> false" : sizeCause(pool);
                changes.add(new PoolChange(pool, Action.ADD, added, List.of(cause)));
            }
            List<String> removed = with(Intent.Remove, nodes);
            if (!removed.isEmpty()) {
                changes.add(new PoolChange(pool, Action.REMOVE, removed, List.of(sizeCause(pool))));
            }
        });
        return changes;
    }

    List<String> notes() {
        List<String> notes = new ArrayList<>();
        if (!spec(before).version().equals(spec(after).version())) {
            notes.add("Elasticsearch is upgraded from " + spec(before).version() + " to "
                    + spec(after).version() + ". A node that has run the new version cannot go back");
        }
        if (spec(before).hibernate() && spec(after).hibernate()) {
            notes.add("spec.hibernate is true: no node runs, and changes take effect when the cluster starts again");
        }
        for (NodePool pool : spec(after).nodePools()) {
            Optional<String> size =
                    before.pool(pool.name()).map(old -> old.storage().size());
            if (size.isPresent() && Quantities.isMore(pool.storage().size(), size.get())) {
                notes.add(field(pool.name()) + ".storage.size: the volumes grow from " + size.get() + " to "
                        + pool.storage().size()
                        + ". A node restarts only if its volume cannot grow while it is in use");
            }
        }
        return notes;
    }

    List<String> unchecked() {
        List<String> unchecked = new ArrayList<>();
        for (NodePool pool : spec(after).nodePools()) {
            if (before.pool(pool.name()).filter(NodePool::scalesItself).isPresent()) {
                unchecked.add(
                        "the size of the pool " + pool.name() + ", which autoscaling decides. It is taken to have "
                                + before.pool(pool.name()).get().replicas() + " nodes");
            }
        }
        if (!before.keystore().generation().equals(after.keystore().generation())) {
            Stream.concat(before.source().unknownSecrets().stream(), after.source().unknownSecrets().stream())
                    .distinct()
                    .forEach(secret -> unchecked.add("the keys of Secret " + secret + ". If only keys of repositories"
                            + " change, nodes that have a keystore reload them without a restart"));
        }
        return unchecked;
    }

    /** Names the repository in place of what the operator has added to the spec for it. */
    private List<String> restartCauses(String pool) {
        Map<String, Object> template =
                before.asked().getSpec().pool(pool).orElseThrow().podTemplate();
        boolean sameTemplate =
                template.equals(after.asked().getSpec().pool(pool).orElseThrow().podTemplate());
        List<String> causes = new ArrayList<>();
        for (ChangedField field : PodChanges.between(before.inputs(pool), after.inputs(pool))) {
            if (field.path().equals(KEYSTORE)) {
                causes.add(keystoreCause(field));
            } else if (sameTemplate && field.path().startsWith(field(pool) + ".podTemplate")) {
                causes.addAll(identityCauses());
            } else {
                causes.add(field.text());
            }
        }
        return causes.stream().distinct().toList();
    }

    private String keystoreCause(ChangedField field) {
        if (!spec(before).secureSettings().equals(spec(after).secureSettings())) {
            return field.text();
        }
        List<String> repositories = after.source().repositories().stream()
                .filter(repository -> !RepositoryKeys.secretNames(repository).isEmpty())
                .map(ClusterChange::name)
                .toList();
        return spec(after).secureSettings().isEmpty() && !repositories.isEmpty()
                ? String.join(", ", repositories) + ": the keystore of the nodes gets the keys"
                : KEYSTORE + ": the content of a Secret has changed";
    }

    private List<String> identityCauses() {
        return Stream.of(before.identities(), after.identities())
                .flatMap(pods -> Stream.concat(pods.awsSource().stream(), pods.azureSource().stream()))
                .map(repository -> name(repository) + ": the pods have its cloud identity and region")
                .toList();
    }

    private String sizeCause(String pool) {
        Optional<NodePool> old = before.pool(pool);
        Optional<NodePool> wanted = after.pool(pool);
        if (old.isEmpty() || wanted.isEmpty()) {
            return field(pool) + (old.isEmpty() ? ": added" : ": removed");
        }
        return field(pool) + (wanted.get().scalesItself() ? ".autoscaling: " : ".replicas: ")
                + old.get().replicas() + " -> " + wanted.get().replicas();
    }

    private static List<String> with(Intent intent, List<NodePlan> nodes) {
        return nodes.stream()
                .filter(node -> node.intent() == intent)
                .map(NodePlan::node)
                .toList();
    }

    private static String name(SnapshotRepository repository) {
        return "SnapshotRepository " + repository.getMetadata().getName();
    }

    private static String field(String pool) {
        return "spec.nodePools[" + pool + "]";
    }

    private static ElasticClusterSpec spec(FilePlan plan) {
        return plan.effective().getSpec();
    }
}
