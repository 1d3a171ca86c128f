package dev.shardwright.cluster.plan.checks;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.NodePool;
import dev.shardwright.base.elasticsearch.ElasticVersion;
import dev.shardwright.base.elasticsearch.cluster.NodeSetup;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Node;
import dev.shardwright.cluster.plan.Plan;
import dev.shardwright.cluster.plan.context.PlanContext;
import dev.shardwright.cluster.plan.problems.Problem;
import dev.shardwright.cluster.resources.pod.Heap;
import dev.shardwright.cluster.resources.pod.ImageName;
import dev.shardwright.cluster.resources.pod.UserSettings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Compares what nodes report with what the user has written for their pools. It only reports, and blocks no change. Nodes
 * that wait for a restart are left out, because the plan already names them.
 */
public final class SpecComparison {
    private static final int MOST_DIFFERENCES = 5;
    private static final int MOST_NODES = 3;
    private static final long MIB = 1024L * 1024;

    private SpecComparison() {}

    /** A difference between the spec and what a node reports. Equal differences on several nodes are reported once. */
    record Difference(String asked, String actual, Message why) {
        Difference(String asked, String actual, String why) {
            this(asked, actual, Message.of(why));
        }

        private Message on(List<String> nodes) {
            return why.withCause(
                    text -> asked + ", but " + actual + " on " + ShortList.of(nodes, MOST_NODES) + ". " + text);
        }
    }

    /** All differences, with the reason VersionDiffers if one is about the version; empty if there is none. */
    public static Optional<Problem> of(ElasticCluster cluster, Plan plan) {
        // A node that will hibernate is not restarted, so it can still run an earlier spec.
        if (plan.takesOver() || cluster.getSpec().hibernate()) {
            return Optional.empty();
        }
        Map<Difference, List<String>> versions = new LinkedHashMap<>();
        Map<Difference, List<String>> others = new LinkedHashMap<>();
        for (NodePool pool : cluster.getSpec().nodePools()) {
            List<Node> nodes = plan.nodes().stream()
                    .filter(node -> node.pool().equals(pool.name()) && node.isDone())
                    .flatMap(node -> node.view().member().stream())
                    .toList();
            nodes.forEach(node -> add(versions, version(cluster.getSpec(), pool, node), node));
            List<Node> known =
                    nodes.stream().filter(node -> node.setup().isPresent()).toList();
            if (known.isEmpty()) {
                continue;
            }
            UserSettings settings = UserSettings.of(cluster, pool);
            for (Node node : known) {
                NodeSetup setup = node.setup().orElseThrow();
                add(others, roles(pool, node), node);
                add(others, heap(pool, setup), node);
                add(others, plugins(cluster.getSpec(), setup), node);
                add(
                        others,
                        SettingsComparison.of(settings, setup.settings(), node.overridden(), Remedies.of(cluster)),
                        node);
            }
        }
        List<Message> all = Stream.concat(versions.entrySet().stream(), others.entrySet().stream())
                .map(difference -> difference.getKey().on(difference.getValue()))
                .toList();
        if (all.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Problem(
                versions.isEmpty() ? ConditionReason.DiffersFromSpec : ConditionReason.VersionDiffers,
                Message.join("; ", all.stream().limit(MOST_DIFFERENCES).toList())
                        .withCause(listed -> listed
                                + (all.size() > MOST_DIFFERENCES
                                        ? "; and " + (all.size() - MOST_DIFFERENCES) + " more"
                                        : ""))));
    }

    private static void add(Map<Difference, List<String>> all, List<Difference> found, Node node) {
        found.forEach(difference ->
                all.computeIfAbsent(difference, key -> new ArrayList<>()).add(node.name()));
    }

    private static List<Difference> version(ElasticClusterSpec spec, NodePool pool, Node node) {
        Optional<ElasticVersion> running = node.version().flatMap(ElasticVersion::parse);
        Optional<ElasticVersion> wanted = ElasticVersion.parse(spec.version());
        if (running.isEmpty() || wanted.isEmpty() || running.equals(wanted)) {
            return List.of();
        }
        String image = ImageName.ownOf(spec, pool)
                .map(own -> (own.equals(spec.image()) ? "spec.image " : "the image of the podTemplate ") + own)
                .orElse("the image of the pod");
        return List.of(new Difference(
                "spec.version is " + wanted.get(),
                "Elasticsearch " + running.get() + " runs",
                "It comes from " + image + ". Set spec.version to " + running.get()
                        + (running.get().compareTo(wanted.get()) < 0 ? ", or use an image of " + wanted.get() : "")));
    }

    private static List<Difference> roles(NodePool pool, Node node) {
        Set<String> wanted = new TreeSet<>(PlanContext.roleNames(pool));
        Set<String> actual = new TreeSet<>(node.roles());
        if (wanted.equals(actual)) {
            return List.of();
        }
        return List.of(new Difference(
                "spec.nodePools[" + pool.name() + "].roles is " + wanted,
                "the roles are " + actual,
                "Remove node.roles from the image or the podTemplate"));
    }

    private static List<Difference> heap(NodePool pool, NodeSetup setup) {
        List<Long> options = setup.heaps().stream().map(bytes -> bytes / MIB).toList();
        Optional<Long> wanted = Heap.mebibytes(pool);
        if (options.isEmpty() || wanted.isEmpty()) {
            return List.of();
        }
        String field = "spec.nodePools[" + pool.name() + "].heap";
        String actual = "the heap is " + options.getLast() + "Mi";
        if (!options.getLast().equals(wanted.get())) {
            return List.of(new Difference(
                    field + " is " + wanted.get() + "Mi" + (pool.heap() == null ? " by default" : ""),
                    actual,
                    "Remove -Xms and -Xmx from ES_JAVA_OPTS and from the files in jvm.options.d, also those of the image,"
                            + " or set heap to " + options.getLast() + "Mi"));
        }
        // Java reads the files in the order of their names, so that of the operator can override one of the user.
        Optional<Long> lost =
                options.stream().filter(size -> !size.equals(wanted.get())).findFirst();
        if (lost.isEmpty() || !UserSettings.mountsJavaOptions(pool)) {
            return List.of();
        }
        return List.of(new Difference(
                "a file in jvm.options.d asks for a heap of " + lost.get() + "Mi",
                actual,
                "Remove -Xms and -Xmx from the file, and use " + field));
    }

    /** Only the plugin itself knows its name if the spec has a URL or Maven coordinates. */
    private static List<Difference> plugins(ElasticClusterSpec spec, NodeSetup setup) {
        return spec.plugins().stream()
                .filter(plugin -> !plugin.contains(":") && !setup.plugins().contains(plugin))
                .map(plugin -> new Difference(
                        "spec.plugins has " + plugin,
                        "it is not loaded",
                        "See the log of the init container " + Names.PLUGINS_CONTAINER))
                .toList();
    }
}
