package dev.shardwright.server.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.api.snapshot.SnapshotScheduleStatus;
import dev.shardwright.server.ElasticRequests;
import dev.shardwright.server.UserResources;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.List;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** One node with a repository, and an old index with 100 documents. The repository is a folder, or a bucket on pods. */
public interface Backups {
    String OLD = "app-2024.01.01";

    UserResources resources();

    ElasticRequests elastic();

    String clusterName();

    /** The name of the SnapshotRepository. */
    String repository();

    /** The files whose paths in the repository match this regular expression. */
    List<String> files(String pattern);

    /** Deletes these files, of which there must be some. */
    void lose(List<String> files);

    default void loseDataFiles() {
        lose(files("indices/.*/__.*"));
    }

    default void deleteAll(Class<? extends CustomResource<?, ?>> kind) {
        for (CustomResource<?, ?> resource : resources().all(kind)) {
            resources().delete(kind, resource.getMetadata().getName());
        }
    }

    default void index(String name, int documents) {
        elastic().send("PUT", "/" + name, "{\"settings\": {\"number_of_replicas\": 0}}");
        elastic().index(name, documents);
    }

    /** An index of about 250 kB. */
    default void slowIndex(String name) {
        elastic().send("PUT", "/" + name, "{\"settings\": {\"number_of_replicas\": 0}}");
        elastic().index(name, 1_500, number -> "{\"id\": \"" + UUID.randomUUID() + "\"}");
    }

    /** The indices of users, and the hidden copies that the operator makes of them. */
    default List<String> indices() {
        return Stream.of("*,-.*?format=json", ".shardwright.*?expand_wildcards=all&format=json")
                .flatMap(query -> elastic().get("/_cat/indices/" + query).findValuesAsText("index").stream())
                .toList();
    }

    default void awaitVerified() {
        resources().await(SnapshotRepository.class, repository(), "Ready", "True", "Verified");
    }

    /** Its drills and its retention work by themselves, but each run needs {@link #run}. */
    default void schedule(String more) {
        resources()
                .apply(
                        "SnapshotSchedule",
                        "often",
                        "{schedule: '%s', suspend: true, template: {spec: {repositoryRef: {name: %s}}}, %s}"
                                .formatted(RequestedRuns.LEAP_DAY, repository(), more));
    }

    default SnapshotScheduleStatus schedule() {
        return resources().get(SnapshotSchedule.class, "often").getStatus();
    }

    /** Returns the name of the Snapshot. */
    default String run() {
        return new RequestedRuns(resources(), "often").run(repository());
    }

    default String awaitProtected(String status, String reason) {
        return resources()
                .await(SnapshotSchedule.class, "often", "Protected", status, reason)
                .getMessage();
    }

    default void deleteOldIndices(String more) {
        resources()
                .apply(
                        "IndexLifecycle",
                        "old",
                        "{clusterRef: {name: %s}, indices: ['app-*'], rules: {deleteAfter: 30d}, requireSnapshot: {scheduleName: often, %s}}"
                                .formatted(clusterName(), more));
    }

    /** Waits until the IndexLifecycle refuses the deletion, or has made it. */
    default void assertKeptBecause(String text) {
        await(
                "the decision about " + OLD,
                () -> !indices().contains(OLD)
                        || resources()
                                .state(IndexLifecycle.class, "old", "Stalled")
                                .contains(text));
        assertThat(indices()).contains(OLD);
    }

    /** Returns the name in the repository. */
    default String snapshot(String name, String more) {
        resources().apply("Snapshot", name, "{repositoryRef: {name: %s}, %s}".formatted(repository(), more));
        resources().await(Snapshot.class, name, "Succeeded", "True", "Completed");
        return resources().get(Snapshot.class, name).getStatus().snapshot();
    }

    /** Returns the reason and the message of the result. */
    default String restore(String name, String spec) {
        resources().apply("Restore", name, "{" + spec + "}");
        await(
                "the end of the Restore " + name,
                () -> resources().get(Restore.class, name).hasFinished());
        return resources().state(Restore.class, name, "Succeeded");
    }

    default void await(String what, BooleanSupplier done) {
        resources().until(what, done);
    }
}
