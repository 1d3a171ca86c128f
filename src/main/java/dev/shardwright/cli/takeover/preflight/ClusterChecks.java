package dev.shardwright.cli.takeover.preflight;

import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.cluster.ClusterHealth;
import dev.shardwright.base.elasticsearch.cluster.ClusterView;
import dev.shardwright.base.elasticsearch.cluster.IndexInfo;
import dev.shardwright.base.elasticsearch.cluster.Shutdowns;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.cli.takeover.client.ClusterFacts;
import dev.shardwright.cli.takeover.client.ClusterInventory;
import dev.shardwright.cli.takeover.plan.Leftovers;
import dev.shardwright.cli.takeover.source.NodeSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Checks what Elasticsearch says about itself. */
final class ClusterChecks {
    private static final Duration RECENT = Duration.ofHours(24);
    private static final int MASTERS_FOR_ROLLING = 3;
    private static final Pattern NAME_FILTER =
            Pattern.compile("(.*[.])?(require|include)[.]_(name|ip|host|host_ip|publish_ip)");

    private ClusterChecks() {}

    static void check(SourceFacts facts, PreflightFindings findings) {
        if (facts.cluster() instanceof Reply.Failure<ClusterFacts> failure) {
            findings.obstacle("Elasticsearch gives no usable answer, so its state is not checked. " + failure.message()
                    + switch (failure.problem()) {
                        case UNAUTHORIZED ->
                            " Put the password of elastic into the key password of a Secret, and name it with --password-secret.";
                        case TLS ->
                            " Name a PEM file with the certificate of the nodes, or of their authority, with --http-ca.";
                        default -> " Repair the cluster first.";
                    });
            return;
        }
        ClusterFacts cluster = facts.cluster().asOptional().orElseThrow();
        members(facts, cluster, findings);
        health(facts, cluster, findings);
        unfinishedChanges(facts, cluster, findings);
        snapshot(facts, findings);
        switch (facts.inventory()) {
            case Reply.Failure<ClusterInventory> failure ->
                findings.obstacle("Versions, plugins and indices cannot be read. " + failure.message());
            case Reply.Answer<ClusterInventory>(var inventory) -> settings(facts, cluster, inventory, findings);
        }
    }

    private static void members(SourceFacts facts, ClusterFacts cluster, PreflightFindings findings) {
        List<String> absent = facts.pods().stream()
                .filter(pod -> cluster.member(pod).isEmpty())
                .toList();
        if (!absent.isEmpty()) {
            findings.obstacle("The cluster has no node with the name of the pods " + ShortList.of(absent)
                    + ". Let them join first.");
        }
        List<String> foreign = cluster.view().nodes().stream()
                .map(ClusterView.Member::name)
                .filter(name -> !facts.pods().contains(name))
                .toList();
        if (!foreign.isEmpty()) {
            findings.obstacle("The nodes " + ShortList.of(foreign)
                    + " are not pods of this source, and cannot move with it. Remove them from the cluster first.");
        }
        for (NodeSet set : facts.source().sets()) {
            StatefulSet object = set.statefulSet();
            Integer updated =
                    object.getStatus() == null ? null : object.getStatus().getUpdatedReplicas();
            Integer first = object.getSpec().getOrdinals() == null
                    ? null
                    : object.getSpec().getOrdinals().getStart();
            if (updated == null || updated < set.replicas() || (first != null && first != 0)) {
                findings.obstacle(
                        set
                                + " has pods that do not match its template, or do not begin at 0. Let the old owner finish its change.");
            }
        }
    }

    private static void health(SourceFacts facts, ClusterFacts cluster, PreflightFindings findings) {
        ClusterHealth.Status worst = facts.isRolling() ? ClusterHealth.Status.GREEN : ClusterHealth.Status.YELLOW;
        if (cluster.health().compareTo(worst) > 0) {
            findings.obstacle("The health is " + cluster.health().name().toLowerCase(Locale.ROOT)
                    + ". GET _cluster/allocation/explain says why. Repair that first.");
        }
        if (!facts.isRolling()) {
            return;
        }
        Set<String> single = facts.pods().stream()
                .flatMap(pod -> cluster.onlyCopiesOn(pod).stream())
                .collect(Collectors.toCollection(TreeSet::new));
        if (!single.isEmpty()) {
            findings.obstacle("The indices " + ShortList.of(single)
                    + " have shards with one copy, which are not available while their node moves."
                    + " Give them a replica, or use --full-stop.");
        }
        if (cluster.view().votingConfigNodeIds().size() < MASTERS_FOR_ROLLING) {
            findings.obstacle(
                    "Fewer than three master nodes vote, so the cluster is not available while one moves. Add master nodes, or use --full-stop.");
        }
        if (cluster.shutdowns() instanceof Shutdowns.Unsupported) {
            findings.obstacle(
                    "This Elasticsearch has no node shutdown API, so it would copy the shards of a moving node. Use --full-stop.");
        }
    }

    private static void unfinishedChanges(SourceFacts facts, ClusterFacts cluster, PreflightFindings findings) {
        String advice = ". Let the old owner finish its change, or remove that with ";
        for (ClusterView.Member member : cluster.view().nodes()) {
            if (cluster.registrations().stream()
                    .anyMatch(entry -> entry.nodeId().equals(member.id()) && !Leftovers.isRemovable(entry))) {
                findings.obstacle(member.name() + " is registered to shut down" + advice + "DELETE _nodes/"
                        + member.id() + "/shutdown.");
            }
            if (cluster.view().votingExclusions().stream()
                    .anyMatch(excluded -> excluded.nodeId().equals(member.id()))) {
                findings.obstacle(member.name() + " is excluded from voting" + advice
                        + "DELETE _cluster/voting_config_exclusions?wait_for_removal=false.");
            }
        }
        if (Leftovers.hasArchivedSettings(cluster)) {
            findings.obstacle("The cluster has archived settings, so it refuses the settings of the takeover. They have"
                    + " no effect. Remove them: PUT _cluster/settings {\"persistent\":{\"archived.*\":null},"
                    + "\"transient\":{\"archived.*\":null}}");
        }
        if (!cluster.settings().getOrDefault(Leftovers.ALLOCATION, "all").equals("all")) {
            findings.obstacle(Leftovers.ALLOCATION + " is not all" + advice + "PUT _cluster/settings.");
        }
        if (Leftovers.namesAny(cluster.settings().getOrDefault(Leftovers.EXCLUDED_NAMES, ""), facts.pods())) {
            findings.obstacle(
                    Leftovers.EXCLUDED_NAMES + " moves shards away from a node" + advice + "PUT _cluster/settings.");
        }
    }

    private static void snapshot(SourceFacts facts, PreflightFindings findings) {
        Optional<Instant> newest = facts.newestSnapshot().asOptional().flatMap(time -> time);
        if (!facts.choices().withoutSnapshot()
                && newest.filter(time -> time.plus(RECENT).isAfter(facts.now())).isEmpty()) {
            findings.obstacle("No successful snapshot of the last 24 hours is known"
                    + (facts.newestSnapshot() instanceof Reply.Failure<?> failure ? ": " + failure.message() : ".")
                    + " Take one, or add --without-snapshot.");
        }
    }

    private static void settings(
            SourceFacts facts, ClusterFacts cluster, ClusterInventory inventory, PreflightFindings findings) {
        List<String> pinned = new ArrayList<>();
        if (pins(cluster.settings())) {
            pinned.add("the cluster settings");
        }
        for (IndexInfo index : inventory.indices()) {
            if (pins(index.allocation())) {
                pinned.add(index.name());
            }
        }
        if (!pinned.isEmpty()) {
            findings.obstacle("Allocation filters in " + ShortList.of(pinned)
                    + " need the names or addresses of nodes, and both change."
                    + " Use node attributes, or remove the filters.");
        }
        List<String> lost = inventory.transientSettings().stream()
                .filter(key -> !facts.isRolling()
                        && !Set.of(Leftovers.ALLOCATION, Leftovers.EXCLUDED_NAMES)
                                .contains(key))
                .toList();
        if (!lost.isEmpty()) {
            findings.change("A full stop removes the transient settings " + ShortList.of(lost)
                    + ". Make them persistent to keep them.");
        }
    }

    private static boolean pins(Map<String, String> settings) {
        return settings.entrySet().stream()
                .anyMatch(setting -> !setting.getValue().isBlank()
                        && NAME_FILTER.matcher(setting.getKey()).matches());
    }
}
