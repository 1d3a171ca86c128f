package dev.shardwright.cli.status;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.cli.kubectl.KubectlCall;
import dev.shardwright.cli.kubectl.OperatorLeases;
import dev.shardwright.cli.kubectl.OwnKind;
import dev.shardwright.cli.kubectl.StoredResource;
import dev.shardwright.cli.kubectl.UserKubectl;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The resources of a namespace or of all, without those that have succeeded, and then those that need attention. */
final class NamespaceOverview {
    /** All kinds, in the order of the screen: clusters come first, and what runs once comes last. */
    private static final List<OwnKind> ORDER = Stream.concat(
                    Stream.of(
                            OwnKind.ElasticCluster,
                            OwnKind.Kibana,
                            OwnKind.SnapshotRepository,
                            OwnKind.SnapshotSchedule,
                            OwnKind.IndexLifecycle,
                            OwnKind.ClusterContent,
                            OwnKind.ElasticUser,
                            OwnKind.Snapshot,
                            OwnKind.Restore),
                    Stream.of(OwnKind.values()))
            .distinct()
            .toList();

    private final UserKubectl kubectl;
    private final boolean everywhere;
    private final List<String> tables = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();

    NamespaceOverview(UserKubectl kubectl, boolean everywhere) {
        this.kubectl = kubectl;
        this.everywhere = everywhere;
    }

    /** Lists each kind, and returns the screen; empty if there is nothing to show. */
    Optional<String> text() {
        // A login that asks for a password must ask only once, so the other requests follow the first.
        add(ORDER.getFirst(), list(ORDER.getFirst(), "json").items());
        OperatorLeases leases = new OperatorLeases(kubectl);
        Map<OwnKind, KubectlCall> others = new LinkedHashMap<>();
        ORDER.stream().skip(1).forEach(kind -> others.put(kind, list(kind, "json")));
        others.forEach((kind, call) -> call.optionalItems()
                .ifPresentOrElse(
                        items -> add(kind, items), () -> problems.add("The kind " + kind + " could not be listed.")));
        Optional<String> downFor = leases.readIfPossible().downFor();
        if (tables.isEmpty() && problems.isEmpty()) {
            return Optional.empty();
        }
        downFor.ifPresent(time -> problems.addFirst("The operator has not run for " + time
                + ", so all of this can be outdated. See: " + kubectl.advised("version")));
        List<String> parts = new ArrayList<>(tables);
        if (!problems.isEmpty()) {
            parts.add("Needs attention:\n  " + String.join("\n  ", problems));
        }
        if (!failures.isEmpty()) {
            parts.add("Ended with a failure:\n  " + String.join("\n  ", failures));
        }
        return Optional.of(String.join("\n\n", parts));
    }

    private KubectlCall list(OwnKind kind, String format) {
        return everywhere
                ? kubectl.start("get", kind.type(), "-A", "-o", format)
                : kubectl.start("get", kind.type(), "-o", format);
    }

    private void add(OwnKind kind, List<JsonNode> items) {
        Set<List<String>> succeeded = new HashSet<>();
        for (JsonNode item : items) {
            StoredResource resource = StoredResource.of(kind, item);
            String name = resource.id().name();
            String who = kind.shortName() + "/" + name + (everywhere ? " -n " + resource.namespace() : "") + ": ";
            if (resource.isTrue("Succeeded")) {
                succeeded.add(everywhere ? List.of(resource.namespace(), name) : List.of(name));
            }
            if (resource.isFalse("Succeeded")) {
                failures.add(who + resource.reason("Succeeded") + ": " + kubectl.message(resource, "Succeeded"));
            } else if (resource.isTrue("Stalled")) {
                problems.add(who + resource.reason("Stalled") + ": " + kubectl.message(resource, "Stalled"));
            }
        }
        if (succeeded.size() < items.size()) {
            // The columns are those of the CRD, so kubectl prints them.
            List<String> rows = list(kind, "wide")
                    .text()
                    .lines()
                    .filter(row -> !succeeded.contains(Stream.of(row.split(" +", 3))
                            .limit(everywhere ? 2 : 1)
                            .toList()))
                    .toList();
            tables.add(kind + "\n" + String.join("\n", rows));
        }
    }
}
