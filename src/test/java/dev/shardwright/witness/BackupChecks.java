package dev.shardwright.witness;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The claims of a SnapshotRepository and a SnapshotSchedule. */
final class BackupChecks {
    private static final String DATA_NODES =
            "/_nodes/data:true/settings?filter_path=nodes.*.name,nodes.*.settings.path.repo";

    /** Snapshots outlive their cluster. */
    private static final List<String> NO_NODES = List.of("ClusterMissing", "ClusterHibernated");

    private BackupChecks() {}

    /** It can be read, and a folder outlives the pods. A write would disturb tests that count or break requests. */
    static void repositoryKeepsSnapshots(Kubernetes kubernetes, PlainObject repository) {
        PlainObject cluster = kubernetes.clusterOf(repository);
        snapshotsIn(kubernetes, repository);
        String location = repository.text("/spec/fs/location");
        if (location.isEmpty()) {
            return;
        }
        JsonNode nodes = Service.of(kubernetes, cluster).ask(elastic -> elastic.get(DATA_NODES));
        for (JsonNode node : nodes.required("nodes")) {
            Path first = Path.of(Json.texts(node.at("/settings/path/repo")).getFirst());
            assertLasts(
                    first.resolve(location),
                    kubernetes.get("Pod", cluster.namespace(), node.path("name").asText()));
        }
    }

    static void assertLasts(Path folder, PlainObject pod) {
        String name = pod.at("/spec/containers")
                .valueStream()
                .filter(container -> container.path("name").asText().equals("elasticsearch"))
                .flatMap(container -> container.path("volumeMounts").valueStream())
                .filter(mount -> folder.startsWith(mount.path("mountPath").asText()))
                .max(Comparator.comparingInt(
                        mount -> mount.path("mountPath").asText().length()))
                .map(mount -> mount.path("name").asText())
                .orElse("");
        boolean lasts = pod.at("/spec/volumes")
                .valueStream()
                .anyMatch(volume -> volume.path("name").asText().equals(name)
                        && !volume.has("emptyDir")
                        && !volume.has("ephemeral"));
        if (!lasts) {
            throw Objection.lasting(folder + " is lost with the pod " + pod.name());
        }
    }

    static void countedSnapshotsExist(Kubernetes kubernetes, PlainObject schedule) {
        Map<String, List<PlainObject>> byRepository =
                kubernetes.list("Snapshot", schedule.namespace(), "shardwright.dev/schedule", schedule.name()).stream()
                        .filter(snapshot -> snapshot.says("Succeeded", "True"))
                        .collect(Collectors.groupingBy(snapshot -> snapshot.text("/spec/repositoryRef/name")));
        List<String> stored = new ArrayList<>();
        byRepository.forEach((name, snapshots) -> {
            PlainObject repository = kubernetes.get("SnapshotRepository", schedule.namespace(), name);
            if (NO_NODES.stream().anyMatch(repository.at("/status/conditions").findValuesAsText("reason")::contains)) {
                throw new OutOfReach("no node runs that could read the repository " + name);
            }
            stored.addAll(stored(snapshots, snapshotsIn(kubernetes, repository)));
        });
        assertCounted(schedule, stored);
    }

    /** The names of those Snapshots whose snapshot is complete in the repository. */
    static List<String> stored(List<PlainObject> snapshots, JsonNode inRepository) {
        return snapshots.stream()
                .filter(snapshot -> inRepository
                        .valueStream()
                        .anyMatch(found -> found.path("uuid").asText().equals(snapshot.text("/status/uuid"))
                                && found.path("state").asText().equals("SUCCESS")))
                .map(PlainObject::name)
                .toList();
    }

    static void assertCounted(PlainObject schedule, List<String> stored) {
        String last = schedule.text("/status/lastSuccess/name");
        int kept = schedule.at("/status/kept").asInt();
        if (!stored.contains(last) || stored.size() < kept) {
            throw Objection.forNow(
                    "it counts %d snapshots up to %s, and the repository has %s".formatted(kept, last, stored));
        }
    }

    /** The snapshots in a repository, each with its name, UUID, state and indices. */
    static JsonNode snapshotsIn(Kubernetes kubernetes, PlainObject repository) {
        return Service.of(kubernetes, kubernetes.clusterOf(repository))
                .ask(elastic -> snapshotsIn(elastic, repository));
    }

    static JsonNode snapshotsIn(Http elastic, PlainObject repository) {
        return elastic.get("/_snapshot/" + repository.text("/status/repository") + "/_all?verbose=false")
                .path("snapshots");
    }
}
