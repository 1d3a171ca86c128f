package dev.shardwright.cli.takeover.preflight;

import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.NodePool;
import dev.shardwright.api.NodeRole;
import dev.shardwright.base.elasticsearch.cluster.Awareness;
import dev.shardwright.base.elasticsearch.cluster.ClusterView;
import dev.shardwright.base.elasticsearch.cluster.Roles;
import dev.shardwright.base.kubernetes.Quantities;
import dev.shardwright.base.util.Json;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.cli.takeover.client.ClusterInventory;
import dev.shardwright.cli.takeover.objects.Metadata;
import dev.shardwright.cli.takeover.objects.Volumes;
import dev.shardwright.cli.takeover.source.NodeSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Checks that the ElasticCluster describes the nodes as they are. Other changes come after the takeover. */
final class ResourceChecks {
    private static final List<String> PLACING_ROLES =
            List.of("master", "voting_only", "data_content", "data_hot", "data_warm", "data_cold", "data_frozen");

    private static final String LATER = " Use the same in the resource, and change it after the takeover.";

    private ResourceChecks() {}

    static void check(SourceFacts facts, Draft draft, PreflightFindings findings) {
        Optional<ElasticClusterSpec> read = Json.read(
                        draft.resource().path("spec").toString(), ElasticClusterSpec.class)
                .filter(spec -> spec.version() != null && spec.nodePools() != null);
        if (read.isEmpty()) {
            findings.obstacle(
                    "The spec of the ElasticCluster cannot be read. Check it with kubectl apply --dry-run=server.");
            return;
        }
        ElasticClusterSpec spec = read.get();
        if (spec.paused() || spec.hibernate()) {
            findings.obstacle("spec.paused or spec.hibernate is set, so the operator would start no node. Remove it.");
        }
        facts.cluster()
                .asOptional()
                .map(cluster -> cluster.view().clusterName())
                .filter(name -> !name.equals(Objects.requireNonNullElse(spec.clusterName(), draft.name())))
                .ifPresent(name -> findings.obstacle("spec.clusterName must be " + name + "."));
        facts.inventory().asOptional().ifPresent(inventory -> software(facts, spec, inventory, findings));
        zones(facts, spec, findings);
        TlsPolicyChecks.check(facts, spec, findings);
        for (NodePool pool : spec.nodePools()) {
            Optional<NodeSet> set = Optional.ofNullable(draft.pools().get(pool.name()));
            int replicas = set.map(NodeSet::replicas).orElse(0);
            if (!Objects.equals(pool.replicas(), replicas)) {
                findings.obstacle(
                        "spec.nodePools[" + pool.name() + "].replicas: " + replicas + " nodes run now." + LATER);
            }
            set.ifPresent(nodes -> pool(facts, pool, nodes, findings));
        }
    }

    private static void software(
            SourceFacts facts, ElasticClusterSpec spec, ClusterInventory inventory, PreflightFindings findings) {
        Set<String> versions = new TreeSet<>(inventory.versions().values());
        if (!versions.stream().allMatch(version -> version.matches(ElasticClusterSpec.SUPPORTED_VERSIONS))) {
            findings.obstacle("The operator does not support version " + String.join(", ", versions)
                    + ". Upgrade to 7.17 or later with the old owner.");
        } else if (!versions.equals(Set.of(spec.version()))
                || !inventory.versions().keySet().containsAll(facts.pods())) {
            findings.obstacle("spec.version is " + spec.version() + ", but not all nodes report it: they have "
                    + String.join(", ", versions) + ". After another version there is no way back." + LATER);
        }
        if (spec.image() != null && spec.image().contains("bitnami")) {
            findings.obstacle("spec.image: Bitnami's image has other folders than the official one. Remove the field.");
        }
        boolean sameImage = facts.source().sets().stream()
                .allMatch(set -> spec.isImage(set.container().getImage())
                        && !Json.tree(set.podSpec())
                                .toString()
                                .matches("(?s).*(elasticsearch-plugin install|ELASTICSEARCH_PLUGINS).*"));
        String installed = spec.plugins() + " " + spec.podTemplate()
                + spec.nodePools().stream().map(NodePool::podTemplate).toList();
        List<String> missing = inventory.plugins().stream()
                .filter(plugin -> !installed.contains(plugin))
                .toList();
        if (!sameImage && !missing.isEmpty()) {
            findings.change("The new nodes may lack the plugins " + ShortList.of(missing)
                    + ", and indices that need them would not open."
                    + " Add them to spec.plugins, unless the image has them.");
        }
    }

    /** As soon as a new node is the master, it would move all shards off the nodes without a zone. */
    private static void zones(SourceFacts facts, ElasticClusterSpec spec, PreflightFindings findings) {
        List<String> without = facts.pods().stream()
                .flatMap(pod -> facts.member(pod).stream())
                .filter(member ->
                        Roles.holdShards(member.roles()) && !member.attributes().containsKey(Awareness.ZONE))
                .map(ClusterView.Member::name)
                .toList();
        if (facts.isRolling() && spec.placement().zoneKey() != null && !without.isEmpty()) {
            findings.obstacle(
                    "spec.placement.zoneKey: the nodes " + ShortList.of(without)
                            + " have no attribute zone, so they could keep no shard. Set the field after the takeover, or use --full-stop.");
        }
    }

    private static void pool(SourceFacts facts, NodePool pool, NodeSet set, PreflightFindings findings) {
        String field = "spec.nodePools[" + pool.name() + "].";
        List<String> wanted =
                pool.roles().stream().map(NodeRole::elasticsearchName).toList();
        set.podNames().stream()
                .flatMap(pod -> facts.member(pod).stream())
                .filter(member ->
                        PLACING_ROLES.stream().anyMatch(role -> has(member.roles(), role) != has(wanted, role)))
                .findFirst()
                .ifPresent(member ->
                        findings.obstacle(field + "roles: " + member.name() + " has " + member.roles() + "." + LATER));
        String size = pool.storage() == null ? null : pool.storage().size();
        facts.claims(set).stream()
                .filter(claim ->
                        size != null && Quantities.isMore(Volumes.size(claim).toString(), size))
                .findFirst()
                .ifPresent(claim -> findings.obstacle(field + "storage.size: " + Metadata.title(claim) + " has "
                        + Volumes.size(claim).toString()
                        + ". Use at least the size of the largest claim, and change it after the takeover."));
        String storageClass = pool.storage() == null ? null : pool.storage().storageClassName();
        facts.claims(set).stream()
                .filter(claim -> storageClass != null && !storageClass.equals(Volumes.storageClass(claim)))
                .findFirst()
                .ifPresent(claim -> findings.obstacle(field + "storage.storageClassName: " + Metadata.title(claim)
                        + " has \"" + Volumes.storageClass(claim) + "\"." + LATER));
    }

    private static boolean has(List<String> roles, String role) {
        return roles.contains(role) || (role.startsWith("data_") && roles.contains("data"));
    }
}
