package dev.shardwright.witness;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The checks of the {@link Witness} that need no pod, for resources that are not in Kubernetes. No workflow runs during
 * a check, so a claim must be true at once.
 *
 * @param objects all objects of the namespace
 * @param clusters the server of the ElasticCluster with a name
 */
public record ServerWitness(Supplier<List<JsonNode>> objects, Function<String, Requests> clusters) {
    public interface Requests {
        /** Returns the status and the body. A body of null stands for none. */
        Map.Entry<Integer, String> send(String method, String path, String body);
    }

    /** Throws an AssertionError if the resource makes a claim that is not true. */
    public void check(JsonNode json) {
        PlainObject resource = new PlainObject(json);
        for (Claim claim : Claim.ALL) {
            try {
                if (claim.isMadeBy(resource)) {
                    check(claim.kind(), resource);
                }
            } catch (OutOfReach e) {
                System.out.println("witness: " + resource.name() + " is not checked: " + e.getMessage());
            } catch (Objection e) {
                throw new AssertionError(
                        "%s %s says %s, but %s"
                                .formatted(claim.kind(), resource.name(), claim.inWords(), e.getMessage()),
                        e);
            }
        }
    }

    private void check(String kind, PlainObject resource) {
        switch (kind) {
            case "ClusterContent" -> IndexChecks.useDeclared(clusterOf(resource), resource);
            case "IndexLifecycle" -> IndexChecks.searchManaged(clusterOf(resource), resource);
            case "SnapshotRepository" -> snapshotsIn(resource);
            case "SnapshotSchedule" -> countedSnapshotsExist(resource);
            case "Restore" -> documentsAreBack(resource);
            default -> throw new OutOfReach("it needs pods");
        }
    }

    private void countedSnapshotsExist(PlainObject schedule) {
        List<String> stored = all("Snapshot")
                .filter(snapshot -> snapshot.says("Succeeded", "True")
                        && snapshot.text("/metadata/labels/shardwright.dev~1schedule")
                                .equals(schedule.name()))
                .flatMap(snapshot ->
                        BackupChecks.stored(List.of(snapshot), snapshotsIn(repositoryOf(snapshot))).stream())
                .toList();
        BackupChecks.assertCounted(schedule, stored);
    }

    private void documentsAreBack(PlainObject restore) {
        PlainObject repository = repositoryOf(
                restore.at("/spec").has("repositoryRef")
                        ? restore
                        : get("Snapshot", restore.text("/spec/snapshotRef/name")));
        RestoreCheck.search(clusterOf(restore.at("/spec").has("clusterRef") ? restore : repository), restore);
    }

    private JsonNode snapshotsIn(PlainObject repository) {
        return BackupChecks.snapshotsIn(clusterOf(repository), repository);
    }

    private PlainObject repositoryOf(PlainObject resource) {
        return get("SnapshotRepository", resource.text("/spec/repositoryRef/name"));
    }

    private PlainObject get(String kind, String name) {
        return all(kind)
                .filter(object -> object.name().equals(name))
                .findFirst()
                .orElseThrow(() -> Objection.lasting("there is no " + kind + " " + name));
    }

    private Stream<PlainObject> all(String kind) {
        return objects.get().stream().map(PlainObject::new).filter(object -> object.text("/kind")
                .equals(kind));
    }

    private Http clusterOf(PlainObject resource) {
        if (resource.at("/spec").has("external")) {
            throw new OutOfReach("the cluster is external");
        }
        Requests server = clusters.apply(resource.text("/spec/clusterRef/name"));
        return (method, path, body) -> {
            Map.Entry<Integer, String> answer = server.send(method, path, body.isEmpty() ? null : body);
            return new Http.Answer(answer.getKey(), answer.getValue());
        };
    }
}
