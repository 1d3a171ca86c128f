package dev.shardwright.cluster.plan.spec;

import static java.util.stream.Collectors.flatMapping;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.partitioningBy;
import static java.util.stream.Collectors.toList;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.NodePool;
import dev.shardwright.api.Remedy;
import dev.shardwright.base.elasticsearch.ElasticVersion;
import dev.shardwright.base.elasticsearch.cluster.ClusterCapacity;
import dev.shardwright.base.elasticsearch.cluster.DynamicSettings;
import dev.shardwright.base.elasticsearch.cluster.NodeDisk;
import dev.shardwright.base.elasticsearch.index.IndexSupport;
import dev.shardwright.base.elasticsearch.layout.IndexBodies;
import dev.shardwright.base.elasticsearch.selection.NoUserData;
import dev.shardwright.base.elasticsearch.upgrade.Deprecations;
import dev.shardwright.base.elasticsearch.upgrade.Deprecations.Issue;
import dev.shardwright.base.elasticsearch.upgrade.UpgradeFacts;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.kubernetes.pods.YmlSettings;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.cluster.observation.SizeAdvice;
import dev.shardwright.cluster.resources.pod.ImageName;
import dev.shardwright.cluster.resources.pod.RemovedSettings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds everything that would stop a version of Elasticsearch: it would not start with the data or the settings of the
 * cluster, or its restart could not be completed. Each obstacle says what to do.
 */
final class UpgradeCheck {
    private static final String OR_DELETE =
            ". Or delete them, and lose their documents: the new version may not restore their snapshots";

    private static final int LISTED = 20;

    private final ElasticClusterSpec spec;
    private final Remedies commands;
    private final ElasticVersion running;
    private final ElasticVersion wanted;
    private final UpgradeFacts facts;
    private final List<String> obstacles = new ArrayList<>();
    private final List<Remedy> remedies = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    private UpgradeCheck(ElasticCluster cluster, ElasticVersion running, ElasticVersion wanted, UpgradeFacts facts) {
        this.spec = cluster.getSpec();
        this.commands = Remedies.of(cluster);
        this.running = running;
        this.wanted = wanted;
        this.facts = facts;
    }

    /**
     * What the check of an upgrade has found.
     *
     * @param obstacles what prevents the upgrade; empty if nothing does
     * @param notes what a user should know, and does not prevent it
     * @param remedies the commands that remove obstacles
     */
    record Findings(List<String> obstacles, List<String> notes, List<Remedy> remedies) {}

    /** Checks the spec and the facts. In the spec, the version may still be the running one. */
    static Findings of(ElasticCluster cluster, ElasticVersion running, ElasticVersion wanted, UpgradeFacts facts) {
        Optional<String> refusal = VersionPath.refusal(running, wanted);
        if (refusal.isPresent()) {
            return new Findings(List.of(refusal.get()), List.of(), List.of());
        }
        UpgradeCheck check = new UpgradeCheck(cluster, running, wanted, facts);
        if (wanted.major() > running.major()) {
            check.indices();
            check.settings();
            check.clusterSettings();
            check.archivedIndexSettings();
            check.deprecations();
        }
        check.builtForRunningVersion();
        check.disks();
        return new Findings(List.copyOf(check.obstacles), List.copyOf(check.notes), List.copyOf(check.remedies));
    }

    private void indices() {
        String version = "Elasticsearch " + wanted.major();
        List<String> features = old(UpgradeFacts.Index::system);
        if (!features.isEmpty()) {
            obstacles.add(
                    version + " does not open these indices of Elasticsearch's own features: " + listed(features));
            remedies.add(commands.plugin(
                    "To migrate the indices of the features", "es", "POST", "/_migration/system_features"));
        }
        List<String> tooOld = old(i -> !i.system() && support(i) == IndexSupport.None);
        if (!tooOld.isEmpty()) {
            obstacles.add(version + " does not open indices that were created before version "
                    + IndexSupport.oldest(wanted.major()) + ": " + listed(tooOld)
                    + ". Reindex them into new indices" + OR_DELETE);
        }
        List<String> bound = old(i -> !i.system() && support(i) == IndexSupport.ReadOnly && !i.mayBeReadOnly());
        if (!bound.isEmpty()) {
            obstacles.add(version + " does not open frozen or following indices that version " + (wanted.major() - 2)
                    + " created: " + listed(bound) + ". Unfreeze them, or stop following, and mark them as read-only"
                    + " (PUT /<index>/_block/write)" + OR_DELETE);
        }
        List<String> writable = old(i -> !i.system() && support(i) == IndexSupport.ReadOnly && i.mayBeReadOnly());
        if (!writable.isEmpty()) {
            boolean streams = writable.stream().anyMatch(name -> name.startsWith(".ds-"));
            obstacles.add(version + " opens indices that version " + (wanted.major() - 2)
                    + " created only if they are marked as read-only: " + listed(writable)
                    + ". Mark each of them with PUT /<index>/_block/write, or reindex those that must stay writable"
                    + writable.stream()
                            .filter(NoUserData::isOfApplications)
                            .findFirst()
                            .map(UpgradeCheck::copyEdit)
                            .orElse("")
                    + (streams ? ". Roll over data streams first (POST /<data stream>/_rollover)" : "")
                    + OR_DELETE);
        }
    }

    /**
     * The advice to copy an index with a ClusterContent. It has no mappings, because the check knows none. Without
     * them, the ClusterContent copies nothing, and prints the whole definition.
     */
    private static String copyEdit(String index) {
        return ". For that, add to spec.indices of a ClusterContent: {" + IndexBodies.nameAfter(index) + ": {copyFrom: "
                + index
                + "}}, complete it with the definition in its status, and afterwards delete the old index or its kept copy (docs/change-a-mapping.md)";
    }

    private List<String> old(Predicate<UpgradeFacts.Index> which) {
        return facts.indices().stream()
                .filter(i -> support(i) == IndexSupport.None || (support(i) == IndexSupport.ReadOnly && !i.readOnly()))
                .filter(which)
                .map(UpgradeFacts.Index::name)
                .sorted()
                .toList();
    }

    private IndexSupport support(UpgradeFacts.Index index) {
        return IndexSupport.by(wanted.major(), index.version());
    }

    private void settings() {
        removed("spec.config", spec.config());
        for (NodePool pool : spec.nodePools()) {
            removed("spec.nodePools[" + pool.name() + "].config", pool.config());
        }
    }

    private void removed(String field, Map<String, Object> config) {
        List<String> gone = YmlSettings.flatten(config).keySet().stream()
                .filter(key -> RemovedSettings.contain(key, running.major(), wanted.major()))
                .toList();
        if (!gone.isEmpty()) {
            obstacles.add(field + ": Elasticsearch " + wanted.major() + " does not start with these settings: "
                    + listed(gone) + ". Remove them");
        }
    }

    /**
     * Reports cluster settings that are archived, or that the new version would archive. While a cluster has an
     * archived setting, it refuses all changes of its settings, which drains need.
     */
    private void clusterSettings() {
        List<String> archived = facts.clusterSettings().stream()
                .filter(UpgradeFacts::isArchived)
                .toList();
        if (!archived.isEmpty()) {
            obstacles.add(
                    "the cluster has archived settings, and refuses every change of its settings: " + listed(archived));
            remedies.add(
                    DynamicSettings.removal("To remove the archived settings", DynamicSettings.ARCHIVED, commands));
        }
        List<String> gone = facts.clusterSettings().stream()
                .filter(key -> RemovedSettings.contain(key, running.major(), wanted.major()))
                .sorted()
                .toList();
        if (!gone.isEmpty()) {
            obstacles.add("Elasticsearch " + wanted.major() + " would archive these settings of the cluster, and then"
                    + " refuse every change of its settings: " + listed(gone));
            remedies.add(DynamicSettings.removal("To remove the settings that would be archived", gone, commands));
        }
    }

    /**
     * Reports indices with archived settings. Those of Elasticsearch's own features are only a note and do not prevent
     * the upgrade, because users cannot change them.
     */
    private void archivedIndexSettings() {
        for (boolean system : List.of(false, true)) {
            List<String> indices = facts.indices().stream()
                    .filter(index ->
                            index.system() == system && !index.archived().isEmpty())
                    .map(index -> index.name() + " (" + listed(index.archived()) + ")")
                    .toList();
            if (indices.isEmpty()) {
                continue;
            }
            String found =
                    "these indices have archived settings, and refuse changes of their settings: " + listed(indices);
            if (system) {
                notes.add(found);
            } else {
                obstacles.add(found + ". Remove them: PUT /<index>/_settings {\"archived.*\": null}");
            }
        }
    }

    /**
     * Reports the critical findings of the deprecation API. Findings about settings of the nodes concern the
     * configuration with which they run now. The new version gets the one in the spec, so only settings that are still
     * there matter.
     */
    private void deprecations() {
        switch (facts.deprecations()) {
            case Deprecations.Unsupported() ->
                notes.add(
                        "this Elasticsearch has no deprecation API (GET /_migration/deprecations), so its own checks are"
                                + " missing");
            case Deprecations.Reported(var critical) -> {
                Map<Boolean, List<Issue>> byEffect = critical.stream()
                        .filter(issue -> !isKnown(issue))
                        .collect(partitioningBy(this::concernsOnlyRunningNodes));
                report("Elasticsearch reports: ", byEffect.get(false), obstacles);
                report("Elasticsearch reports about the settings that nodes run with now: ", byEffect.get(true), notes);
            }
        }
    }

    private boolean concernsOnlyRunningNodes(Issue issue) {
        return issue.section().equals("node_settings")
                && Stream.concat(
                                Stream.of(spec.config()),
                                spec.nodePools().stream().map(NodePool::config))
                        .flatMap(config -> YmlSettings.flatten(config).keySet().stream())
                        .noneMatch((issue.message() + issue.details())::contains);
    }

    private static void report(String introduction, List<Issue> issues, List<String> into) {
        Map<String, List<String>> names = issues.stream()
                .collect(groupingBy(
                        issue -> issue.details().isEmpty() ? issue.message() : issue.message() + ". " + issue.details(),
                        LinkedHashMap::new,
                        flatMapping(issue -> issue.name().stream(), toList())));
        names.forEach(
                (text, where) -> into.add(introduction + text + (where.isEmpty() ? "" : " (" + listed(where) + ")")));
    }

    /** Whether {@link #indices} has checked it: Elasticsearch reports each old index, too. */
    private boolean isKnown(Issue issue) {
        return issue.section().equals("index_settings")
                && issue.message().startsWith("Old index")
                && facts.indices().stream()
                        .anyMatch(i -> issue.name().filter(i.name()::equals).isPresent());
    }

    /**
     * Reports an image and plugins in the spec that are made for the running version. Each works with exactly one
     * version.
     */
    private void builtForRunningVersion() {
        if (running.equals(wanted)) {
            return;
        }
        boolean decided = spec.version().equals(wanted.toString());
        List<String> target = decided ? obstacles : notes;
        String otherwise = decided ? "" : " together with spec.version";
        if (isImageOf(running, spec)) {
            target.add("spec.image is an image of " + running + ". Change it to one of " + wanted + otherwise);
        }
        List<String> plugins = spec.plugins().stream()
                .filter(plugin -> plugin.contains(running.toString()))
                .map(plugin -> plugin.replaceAll("[?#].*", "").replaceAll(".*/", "")) // a URL can contain a password
                .toList();
        if (!plugins.isEmpty()) {
            target.add("spec.plugins: these plugins are made for " + running + ": " + listed(plugins)
                    + ". Change them to those for " + wanted + otherwise);
        }
    }

    static boolean isImageOf(ElasticVersion version, ElasticClusterSpec spec) {
        return spec.image() != null && ImageName.of(spec.image()).version().equals(Optional.of(version));
    }

    /**
     * Reports nodes whose disks are above the low watermark. Elasticsearch does not allocate replicas to such a node,
     * also not those that it held before its restart.
     */
    private void disks() {
        ClusterCapacity capacity = facts.capacity();
        List<String> full = capacity.disks().stream()
                .filter(disk -> disk.available() < capacity.low().free(disk.total()))
                .map(NodeDisk::node)
                .sorted()
                .toList();
        if (!full.isEmpty() && capacity.disks().size() > 1) {
            obstacles.add("the disks of these nodes are fuller than the low disk watermark: " + listed(full)
                    + ". After a restart, Elasticsearch would not give them their replicas back. Increase"
                    + " nodePools[].storage.size, or delete indices that a snapshot has: others are lost"
                    + SizeAdvice.toGrow(spec.nodePools()));
        }
    }

    private static String listed(Collection<String> names) {
        return ShortList.of(new TreeSet<>(names), LISTED);
    }
}
