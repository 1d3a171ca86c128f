package dev.shardwright.e2e.endurance;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.checker.MasterView;
import dev.shardwright.e2e.harness.Api;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What differs from an installation that has reached its spec and has left nothing behind. */
record Goal(Installation shop) {

    static final List<String> KINDS = List.of(
            "elasticclusters",
            "snapshotrepositories",
            "snapshotschedules",
            "clustercontents",
            "indexlifecycles",
            "elasticusers");

    List<String> inKubernetes() {
        List<String> open = new ArrayList<>();
        for (String plural : KINDS) {
            for (JsonNode object : shop.api().list(plural)) {
                if (Api.condition(object, "Ready").startsWith("False DeletionBlocked")) {
                    continue; // Each new index waits for its snapshot. Backups checks that it does not wait for ever.
                }
                if (!Api.is(object, "Ready")) {
                    open.add(plural + "/" + Api.name(object) + " has Ready " + Api.condition(object, "Ready"));
                } else if (Api.is(object, "Stalled")) {
                    open.add(plural + "/" + Api.name(object) + " has Stalled " + Api.condition(object, "Stalled"));
                }
            }
        }
        String reconciling = Api.condition(shop.api().cluster(), "Reconciling");
        if (!reconciling.startsWith("False Done")) {
            open.add("the cluster has Reconciling " + reconciling);
        }
        List<String> sets = new ArrayList<>();
        List<String> pods = new ArrayList<>();
        for (JsonNode pool : shop.git().cluster().pools()) {
            String set = "shop-" + pool.path("name").asText();
            sets.add(set);
            IntStream.range(0, pool.path("replicas").asInt()).forEach(i -> pods.add(set + "-" + i));
        }
        open.addAll(unless("statefulsets", sets));
        open.addAll(unless("pods", pods));
        Stream.of("persistentvolumeclaims", "snapshots", "restores")
                .flatMap(plural -> shop.api().list(plural).stream())
                .filter(object -> object.path("metadata").has("deletionTimestamp"))
                .forEach(object -> open.add(Api.name(object) + " is still being deleted"));
        if (shop.operator().pods().stream().filter(Readiness::isPodReady).count() < 2) {
            open.add("a replica of the operator is not ready");
        }
        return open;
    }

    List<String> inElasticsearch() {
        MasterView view = shop.observer().view().orElse(null);
        if (view == null) {
            return List.of("no master answers");
        }
        List<String> open = new ArrayList<>();
        if (!view.health().equals("green")) {
            open.add("the health is " + view.health());
        }
        view.indices().stream().filter(Backups::isCopy).forEach(index -> open.add("the index " + index + " is left"));
        view.excludedFromVoting().forEach(node -> open.add(node + " is excluded from voting"));
        shop.observer()
                .ask("GET /_nodes/shutdown")
                .findValuesAsText("node_id")
                .forEach(node -> open.add("a shutdown of " + node + " is registered"));
        shop.observer()
                .ask("GET /_cluster/settings?flat_settings=true")
                .valueStream()
                .flatMap(JsonNode::propertyStream)
                .filter(setting -> !setting.getKey().endsWith("awareness.attributes"))
                .forEach(setting -> open.add("the setting " + setting + " is left"));
        return open;
    }

    private List<String> unless(String plural, List<String> wanted) {
        List<String> found = shop.api().list(plural).stream().map(Api::name).toList();
        return Set.copyOf(found).equals(Set.copyOf(wanted)) ? List.of() : List.of("the " + plural + " are " + found);
    }
}
