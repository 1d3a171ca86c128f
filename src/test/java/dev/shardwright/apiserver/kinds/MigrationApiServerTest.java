package dev.shardwright.apiserver.kinds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.MigrationStatus.Phase;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.apiserver.Controllers;
import dev.shardwright.apiserver.FakeSearch;
import dev.shardwright.apiserver.operator.OperatorTest;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Migrations between two external clusters, with a real API server and operator restarts. Restores do not run: the
 * target rejects all requests after the repository is registered there, and the test writes the status of each Restore.
 */
@Controllers({SnapshotRepository.class, Snapshot.class, Restore.class, Migration.class})
class MigrationApiServerTest extends OperatorTest {
    private FakeSearch source;
    private FakeSearch target;
    private String targetHost;

    @BeforeEach
    void clusters() throws Exception {
        source = new FakeSearch();
        target = new FakeSearch();
        target.change(cluster -> cluster.indices.clear());
        targetHost = InetAddress.getLocalHost().getHostName();
        if (!targetHost.equals("localhost")) {
            source.share(targetHost, target);
        }
    }

    @AfterEach
    void closeClusters() {
        stop();
        source.close();
        target.close();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void withoutACutoverItEndsWithTheFirstCopy() {
        migrate("");
        firstCopy();
        becomes("True", "Verified");
        assertThat(live().getStatus().phase()).isEqualTo(Phase.Ended);
        assertThat(live().getStatus().documents()).isEqualTo(42);
        assertThat(source.repositories().get("move").settings()).doesNotContainKey("readonly");
        assertThat(target.repositories().get("move").settings()).containsEntry("readonly", "true");
        for (HasMetadata part : List.of(
                get(SnapshotRepository.class, "move-source"),
                get(SnapshotRepository.class, "move-target"),
                get(Snapshot.class, "move-copy"),
                get(Restore.class, "move-copy"))) {
            assertThat(part.getMetadata().getOwnerReferences()).singleElement().satisfies(o -> assertThat(o.getUid())
                    .isEqualTo(live().getMetadata().getUid()));
        }
        assertThat(source.blocked()).isEmpty();
        assertNothingChanges();
    }

    @Test
    void cutoverSwitchesTheServiceAndRollbackRevertsIt() {
        assumeFalse(targetHost.equals("localhost"), "this host has no name other than localhost");
        migrate("cutover: {move: Wait, service: {name: search}}");
        firstCopy();
        becomes("Unknown", "Waiting");
        assertThat(serviceExternalName()).isEqualTo("localhost");
        assertThat(source.blocked()).isEmpty();

        block();
        assertThat(source.blocked()).containsExactlyInAnyOrder("logs", "orders");
        stop();
        startOperator();
        source.finishes(true);
        restored("move-delta-2");
        becomes("True", "Switched");
        assertThat(serviceExternalName()).isEqualTo(targetHost);
        assertThat(live().getStatus().blockedIndices()).containsExactly("logs", "orders");
        assertThat(source.snapshots()).hasSize(3);
        assertNothingChanges();

        move("RollBack");
        becomes("False", "RolledBack");
        patiently().until(() -> live().getStatus().phase() == Phase.Ended);
        assertThat(serviceExternalName()).isEqualTo("localhost");
        assertThat(source.blocked()).isEmpty();
        assertThat(live().getStatus().switchedAt()).isNull();
        assertNothingChanges();
    }

    @Test
    void aFailedCopyUnblocksTheSource() {
        migrate("cutover: {move: Wait}");
        firstCopy();
        becomes("Unknown", "Waiting");
        block();
        source.fail();
        source.finishes(true);
        patiently()
                .until(() -> live().getStatus().phase() == Phase.Ended
                        && live().getStatus().blockedIndices().isEmpty());
        assertThat(Conditions.find(live().getStatus().conditions(), "Succeeded")
                        .orElseThrow()
                        .getStatus())
                .isEqualTo("False");
        assertThat(source.blocked()).isEmpty();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void deletionWhileBlockedUnblocksTheSource() {
        migrate("cutover: {move: Wait}");
        firstCopy();
        becomes("Unknown", "Waiting");
        block();
        client.resource(live()).delete();
        patiently().until(() -> live() == null);
        assertThat(source.blocked()).isEmpty();
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("a Migration whose Secret is deleted first, by foreground deletion, while the source does not answer,"
            + " is kept until a later operator has unblocked the source")
    void theSourceIsUnblockedWhateverIsDeletedFirst() {
        load("apiVersion: v1\nkind: Secret\nmetadata: {name: login, namespace: " + namespace
                + "}\nstringData: {username: u, password: p, url: '" + source.url() + "'}");
        migrate("cutover: {move: Wait}", ", credentialsSecretName: login");
        firstCopy();
        becomes("Unknown", "Waiting");
        block();
        source.locked.set(true);

        client.secrets().inNamespace(namespace).withName("login").delete();
        client.resource(live())
                .withPropagationPolicy(DeletionPropagation.FOREGROUND)
                .delete();
        awaitCondition("SourceWritable", "False Unauthorized", "logs, orders", "shardwright.dev/force-delete");
        stop();
        startOperator();
        assertThat(source.blocked()).isNotEmpty();
        assertThat(secret("login")).as("kept as long as it is needed").isNotNull();

        source.locked.set(false);
        // Only the finalizer of the garbage collector remains, because no garbage collector runs here.
        patiently().until(() -> live().getFinalizers().equals(List.of("foregroundDeletion")));
        assertThat(source.blocked()).isEmpty();
        assertThat(secret("login")).isNull();
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("force-delete while the source does not answer: an event names the blocked indices and the request"
            + " that unblocks them")
    void forceDeleteReportsTheBlockedIndices() {
        migrate("cutover: {move: Wait}");
        firstCopy();
        becomes("Unknown", "Waiting");
        block();
        source.locked.set(true);
        client.resource(live()).delete();
        awaitCondition("SourceWritable", "False Unauthorized", "shardwright.dev/force-delete");
        client.resource(live())
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"metadata\":{\"annotations\":{\"shardwright.dev/force-delete\":\"true\"}}}");
        patiently().until(() -> live() == null);
        assertThat(client.v1().events().inNamespace(namespace).list().getItems())
                .filteredOn(e -> e.getReason().equals("SourceStaysBlocked"))
                .singleElement()
                .satisfies(e -> assertThat(e.getMessage())
                        .contains("PUT /logs,orders/_settings {\"index.blocks.write\":null}"));
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("the Service, not the phase, decides whether the source of a deleted Migration is unblocked")
    void theServiceDecidesWhetherTheSourceIsUnblocked() {
        assumeFalse(targetHost.equals("localhost"), "this host has no name other than localhost");
        migrate("cutover: {move: Wait, service: {name: search}}");
        firstCopy();
        becomes("Unknown", "Waiting");
        block();
        source.finishes(true);
        restored("move-delta-2");
        becomes("True", "Switched");
        assertThat(source.blocked()).isNotEmpty();
        edit(get(Service.class, "search"), s -> {
            s.getSpec().setExternalName("localhost");
            return s;
        });
        client.resource(live()).delete();
        patiently().until(() -> live() == null);
        assertThat(source.blocked())
                .as("the Service points to the source again")
                .isEmpty();
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("a Migration whose source is a deleted ElasticCluster is deleted after the volumes are deleted")
    void aSourceThatIsGoneWithItsVolumesIsNotWaitedFor() {
        load("""
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: data-old-0, namespace: %s, labels: {shardwright.dev/cluster: old}}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                """.formatted(namespace));
        load("""
                apiVersion: shardwright.dev/v1alpha1
                kind: Migration
                metadata: {name: move, namespace: %s}
                spec:
                  source: {clusterRef: {name: old}}
                  target: {external: {url: "%s"}}
                  repository: {fs: {location: /snap}}
                  cutover: {move: Proceed}
                """.formatted(namespace, target.url()));
        patiently().until(() -> {
            client.resource(live()).editStatus(m -> {
                m.setStatus(m.getStatus().toBuilder()
                        .waitingFor(null)
                        .phase(Phase.DeltaRestoring)
                        .blockedAt(clock.instant().toString())
                        .blockedIndices(List.of("logs"))
                        .build());
                return m;
            });
            // Without a finalizer of the operator, it would be gone at once.
            return live().getStatus().phase() == Phase.DeltaRestoring
                    && !live().getFinalizers().isEmpty();
        });
        client.resource(live()).delete();
        awaitCondition("SourceWritable", "False ClusterMissing", "logs", "shardwright.dev/force-delete");
        client.persistentVolumeClaims()
                .inNamespace(namespace)
                .withName("data-old-0")
                .edit(c -> {
                    c.getMetadata().setFinalizers(List.of());
                    return c;
                });
        client.persistentVolumeClaims()
                .inNamespace(namespace)
                .withName("data-old-0")
                .delete();
        patiently().until(() -> live() == null);
    }

    /** If another Service has the name, the Migration waits and does not change that Service. */
    @Tag(SuiteShare.FULL)
    @Test
    void waitsWhileAForeignServiceHasTheName() {
        assumeFalse(targetHost.equals("localhost"), "this host has no name other than localhost");
        load("apiVersion: v1\nkind: Service\nmetadata: {name: search, namespace: " + namespace
                + "}\nspec: {type: ExternalName, externalName: theirs.example.org}");
        migrate("cutover: {move: Wait, service: {name: search}}");
        becomes("Unknown", "ServiceTaken");
        assertThat(serviceExternalName()).isEqualTo("theirs.example.org");
        assertThat(source.changes()).isEmpty();
        client.services().inNamespace(namespace).withName("search").delete();
        move("Proceed"); // A change of the spec repeats the checks at once.
        patiently().until(() -> source.snapshots().size() == 1);
        target.holdsRestores.set(true); // The Restore would end at once: the target does not have the snapshot.
        source.finishes(true);
        becomes("Unknown", "RestoreRuns");
        assertThat(serviceExternalName()).isEqualTo("localhost");
    }

    // ---- actions of users and Restores

    private void migrate(String cutover) {
        migrate(cutover, "");
    }

    private void migrate(String cutover, String external) {
        source.finishes(false); // The test locks the target before the first snapshot ends.
        load("""
                apiVersion: shardwright.dev/v1alpha1
                kind: Migration
                metadata: {name: move, namespace: %s}
                spec:
                  source: {external: {url: "%s"%s}}
                  target: {external: {url: "%s"}}
                  repository: {fs: {location: /snap}}
                  %s
                """.formatted(
                        namespace,
                        source.url(),
                        external,
                        (cutover.contains("service") ? source : target).url(targetHost),
                        cutover));
    }

    private void load(String yaml) {
        client.resource(yaml).create();
    }

    private void firstCopy() {
        patiently().until(() -> source.snapshots().size() == 1);
        target.holdsRestores.set(true);
        source.finishes(true);
        restored("move-copy");
    }

    /** Starts the cutover. New data is copied once before writes are blocked. The next snapshot stays in progress. */
    private void block() {
        move("Proceed");
        patiently().until(() -> get(Restore.class, "move-delta-1") != null);
        assertThat(source.blocked()).as("while new data is copied").isEmpty();
        source.finishes(false);
        restored("move-delta-1");
        patiently().until(() -> source.snapshots().size() == 3);
        assertThat(source.blocked()).isNotEmpty();
        assertThat(live().getStatus().catchUp().expectedBlockSeconds()).isNotNull();
        awaitCondition("SourceWritable", "False Blocked", "logs, orders");
    }

    /**
     * Marks the Restore as verified. Retries, because the operator also writes the status until the Restore has ended.
     */
    private void restored(String name) {
        RestoreStatus verified = Serialization.unmarshal("""
                finishedAt: "%s"
                verification: {indices: 2, documents: 42, differing: 0}
                conditions:
                - {type: Succeeded, status: "True", reason: Verified, message: they agree,
                  lastTransitionTime: "2026-05-01T12:00:00Z"}
                """.formatted(clock.instant()), RestoreStatus.class);
        patiently().until(() -> {
            client.resources(Restore.class)
                    .inNamespace(namespace)
                    .withName(name)
                    .editStatus(r -> {
                        r.setStatus(verified);
                        return r;
                    });
            return get(Restore.class, name).getStatus().finishedAt() != null;
        });
    }

    private void move(String move) {
        client.resources(Migration.class)
                .inNamespace(namespace)
                .withName("move")
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"cutover\":{\"move\":\"" + move + "\"}}}");
    }

    // ---- reads and assertions

    private Migration live() {
        return get(Migration.class, "move");
    }

    private <R extends HasMetadata> R get(Class<R> kind, String name) {
        return client.resources(kind).inNamespace(namespace).withName(name).get();
    }

    private String serviceExternalName() {
        Service service =
                client.services().inNamespace(namespace).withName("search").get();
        return service.getSpec().getExternalName();
    }

    private void becomes(String status, String reason) {
        patiently().untilAsserted(() -> assertThat(
                        Conditions.find(live().getStatus().conditions(), "Succeeded"))
                .get()
                .extracting(c -> c.getStatus() + " " + c.getReason())
                .isEqualTo(status + " " + reason));
    }

    private void awaitCondition(String type, String statusAndReason, String... words) {
        patiently().untilAsserted(() -> assertThat(
                        Conditions.find(live().getStatus().conditions(), type))
                .get()
                .satisfies(c -> assertThat(c.getStatus() + " " + c.getReason()).isEqualTo(statusAndReason))
                .satisfies(c -> assertThat(c.getMessage()).contains(words)));
    }

    /** Asserts that a restart of the operator and a reconcile change nothing. */
    private void assertNothingChanges() {
        settle();
        int changes = source.changes().size();
        stop();
        long mark = server.auditLog().mark();
        startOperator();
        touch(live(), 1);
        settle();
        assertThat(operator.finishedReconciles("Migration")).isPositive();
        assertThat(writes(mark))
                .filteredOn(c -> c.resource().equals("migrations")
                        || c.resource().equals("services")
                        || c.resource().equals("snapshots"))
                .isEmpty();
        assertThat(source.changes()).hasSize(changes);
    }
}
