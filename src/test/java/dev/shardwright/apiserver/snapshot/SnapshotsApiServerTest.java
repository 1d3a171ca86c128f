package dev.shardwright.apiserver.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.apiserver.Controllers;
import dev.shardwright.apiserver.FakeSearch;
import dev.shardwright.apiserver.operator.OperatorTest;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Repositories and snapshots of an external cluster, with a real API server and operator restarts. */
@Controllers({SnapshotRepository.class, Snapshot.class})
class SnapshotsApiServerTest extends OperatorTest {
    private FakeSearch search;

    @BeforeEach
    void search() throws Exception {
        search = new FakeSearch();
    }

    @AfterEach
    void closeSearch() {
        stop();
        search.close();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void repositoryIsRegisteredAndVerified() {
        repository("backups", "");

        becomes(SnapshotRepository.class, "backups", "Ready", "True", "Verified");
        assertThat(search.repositories().get("backups").settings()).containsEntry("location", "/snap");
        SnapshotRepository live = get(SnapshotRepository.class, "backups");
        assertThat(live.getStatus().verifiedNodes()).isEqualTo(2);
        assertThat(live.getStatus().type()).isEqualTo("fs");
        settle();
        assertThat(events("backups")).contains("Verified");
        long mark = server.auditLog().mark();
        int changes = search.changes().size();
        settle();
        assertThat(writes(mark)).isEmpty();
        assertThat(search.changes()).hasSize(changes);
    }

    @Test
    void snapshotIsTakenOnceAndCounted() {
        search.finishes(false);
        repository("backups", "");
        snapshot("first", "");
        patiently().until(() -> search.snapshots().size() == 1);
        becomes(Snapshot.class, "first", "Succeeded", "Unknown", "Running");
        stop();
        startOperator();
        search.finishes(true);

        becomes(Snapshot.class, "first", "Succeeded", "True", "Completed");
        Snapshot live = get(Snapshot.class, "first");
        assertThat(live.getStatus().documents()).isEqualTo(42);
        assertThat(live.getStatus().percent()).isEqualTo(100);
        assertThat(search.changes())
                .filteredOn(c -> c.startsWith("PUT /_snapshot/backups/"))
                .hasSize(1);
        ConfigMap counts = client.configMaps()
                .inNamespace(namespace)
                .withName(live.getStatus().countsConfigMap())
                .get();
        assertThat(counts.getData().get("counts.json"))
                .contains("\"logs\":{\"uuid\":\"u-logs\",\"shards\":1,\"before\":7", "\"lowest\":35,\"highest\":35");
        assertThat(counts.getMetadata().getOwnerReferences()).singleElement().satisfies(o -> assertThat(o.getKind())
                .isEqualTo("Snapshot"));
        patiently().untilAsserted(() -> assertThat(events("first")).contains("Running", "Completed"));
    }

    @Test
    void finishedSnapshotIsNeverTakenAgain() {
        repository("backups", "");
        snapshot("first", "");
        becomes(Snapshot.class, "first", "Succeeded", "True", "Completed");
        settle();
        int changes = search.changes().size();
        long mark = server.auditLog().mark();
        stop();
        startOperator();
        touch(get(Snapshot.class, "first"), 1);

        settle();
        assertThat(operator.finishedReconciles()).isPositive();
        assertThat(search.changes()).hasSize(changes);
        assertThat(writes(mark)).isEmpty();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void runningSnapshotIsCancelledByItsDeletion() {
        search.finishes(false);
        repository("backups", "");
        snapshot("first", "");
        patiently().until(() -> search.snapshots().size() == 1);
        delete(get(Snapshot.class, "first"));

        patiently().until(() -> get(Snapshot.class, "first") == null);
        assertThat(search.snapshots()).isEmpty();
    }

    @Test
    void deletionFollowsTheDeletionPolicy() {
        repository("backups", "");
        snapshot("kept", "");
        snapshot("dropped", "deletionPolicy: Delete");
        becomes(Snapshot.class, "kept", "Succeeded", "True", "Completed");
        becomes(Snapshot.class, "dropped", "Succeeded", "True", "Completed");
        delete(get(Snapshot.class, "kept"));
        delete(get(Snapshot.class, "dropped"));
        patiently().until(() -> get(Snapshot.class, "kept") == null);
        patiently().until(() -> get(Snapshot.class, "dropped") == null);
        assertThat(search.snapshots()).singleElement().asString().startsWith("kept-");
        delete(get(SnapshotRepository.class, "backups"));
        patiently().until(() -> get(SnapshotRepository.class, "backups") == null);
        assertThat(search.repositories()).containsKey("backups");
    }

    /** A finalizer does not wait forever for an unreachable cluster. */
    @Tag(SuiteShare.FULL)
    @Test
    void deletionEndsWhenTheClusterIsGone() {
        search.finishes(false);
        repository("backups", "deletionPolicy: Deregister");
        snapshot("first", "");
        patiently().until(() -> search.snapshots().size() == 1);
        search.unreachable.set(true);
        delete(get(SnapshotRepository.class, "backups"));
        delete(get(Snapshot.class, "first"));
        Instant limit = clock.instant().plusSeconds(90);
        patiently().pollInterval(Duration.ofSeconds(1)).until(() -> {
            // A cleanup waits for its cluster for 20 seconds.
            if (clock.instant().isBefore(limit)) {
                clock.set(clock.instant().plusSeconds(20));
            }
            return get(SnapshotRepository.class, "backups") == null && get(Snapshot.class, "first") == null;
        });
        assertThat(events("backups")).contains("LeftBehind");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void unauthorizedRequestsAreReported() {
        search.locked.set(true);
        repository("backups", "");
        becomes(SnapshotRepository.class, "backups", "Ready", "Unknown", "Unauthorized");
        snapshot("first", "");
        becomes(Snapshot.class, "first", "Succeeded", "Unknown", "RepositoryNotReady");
        assertThat(get(Snapshot.class, "first").getStatus().waitingFor())
                .contains("SnapshotRepository backups is not ready: Unauthorized");
        assertThat(search.changes()).isEmpty();
        search.locked.set(false);
        becomes(Snapshot.class, "first", "Succeeded", "True", "Completed");
    }

    private void repository(String name, String fields) {
        apply("SnapshotRepository", name, """
                external: {url: "%s"}
                fs: {location: /snap}
                %s""".formatted(search.url(), fields));
    }

    private void snapshot(String name, String fields) {
        apply("Snapshot", name, """
                repositoryRef: {name: backups}
                %s""".formatted(fields));
    }

    private void apply(String kind, String name, String spec) {
        client.load(new java.io.ByteArrayInputStream(
                        ("apiVersion: shardwright.dev/v1alpha1\nkind: " + kind + "\nmetadata: {name: " + name
                                        + ", namespace: " + namespace + "}\nspec:\n" + spec.indent(2))
                                .getBytes(java.nio.charset.StandardCharsets.UTF_8)))
                .create();
    }

    private <R extends HasMetadata> R get(Class<R> kind, String name) {
        return client.resources(kind).inNamespace(namespace).withName(name).get();
    }

    private void delete(HasMetadata resource) {
        client.resource(resource).delete();
    }

    private void becomes(Class<? extends HasMetadata> kind, String name, String type, String status, String reason) {
        patiently().untilAsserted(() -> assertThat(Conditions.find(conditions(get(kind, name)), type))
                .hasValueSatisfying(c -> assertThat(c.getStatus() + " " + c.getReason() + ": " + c.getMessage())
                        .startsWith(status + " " + reason + ":")));
    }

    private static List<Condition> conditions(HasMetadata resource) {
        return switch (resource) {
            case Snapshot s when s.getStatus() != null -> s.getStatus().conditions();
            case SnapshotRepository r
            when r.getStatus() != null -> r.getStatus().conditions();
            default -> List.of();
        };
    }

    private List<String> events(String name) {
        return client.v1().events().inNamespace(namespace).list().getItems().stream()
                .filter(e -> e.getInvolvedObject().getName().equals(name))
                .map(Event::getReason)
                .toList();
    }
}
