package dev.shardwright.apiserver.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.apiserver.Controllers;
import dev.shardwright.base.elasticsearch.snapshot.NewRestore;
import dev.shardwright.base.kubernetes.Ownership;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Restores on an external cluster, with a real API server. */
@Controllers({SnapshotRepository.class, Snapshot.class, Restore.class})
class RestoreSafetyApiServerTest extends BackupTest {
    private static final String REFRESH = "index.refresh_interval";

    @BeforeEach
    void repository() {
        repository("backups", "/snap", "");
    }

    @Test
    @DisplayName("a Restore that is deleted in the foreground reverts its settings")
    void foregroundDeletion() {
        startUnfinishedRestore();

        client.resources(Restore.class)
                .inNamespace(namespace)
                .withName("back")
                .withPropagationPolicy(DeletionPropagation.FOREGROUND)
                .delete();
        deleteOwnedConfigMaps();

        patiently().until(() -> search.restored().values().stream().allMatch(Map::isEmpty));
        // Only the finalizer of the garbage collector remains, because no garbage collector runs here.
        patiently()
                .until(
                        () -> get(Restore.class, "back").getMetadata().getFinalizers(),
                        List.of("foregroundDeletion")::equals);
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("a deleted Restore waits for its cluster and reports it, also after a restart; an annotation"
            + " forces the deletion")
    void clusterDoesNotAnswer() {
        startUnfinishedRestore();
        search.locked.set(true);
        client.resource(get(Restore.class, "back")).delete();
        becomes(
                Restore.class,
                "back",
                "Succeeded",
                "False DeletionPending",
                "kubectl annotate restores.shardwright.dev back shardwright.dev/force-delete=true");
        stop();
        startOperator();
        settle();
        assertThat(get(Restore.class, "back")).isNotNull();

        edit(get(Restore.class, "back"), restore -> {
            restore.getMetadata().setAnnotations(Map.of("shardwright.dev/force-delete", "true"));
            return restore;
        });
        patiently().until(() -> get(Restore.class, "back") == null);
        patiently().until(() -> events("back").stream()
                .anyMatch(
                        e -> e.startsWith("LeftBehind: these changes were not set back: index copy-logs should have")));
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("a namespace that is deleted with the Secret of its cluster does not hang")
    void namespaceWithoutSecret() {
        useRepositoryWithCredentials();
        startUnfinishedRestore();
        stop();
        client.namespaces().withName(namespace).delete();
        client.secrets().inNamespace(namespace).withName("user").delete();
        client.resource(get(Restore.class, "back")).delete();
        startOperator();

        patiently().until(() -> get(Restore.class, "back") == null);
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("the settings are reverted even if the Secret is deleted before the Restore")
    void secretIsDeletedFirst() {
        useRepositoryWithCredentials();
        startUnfinishedRestore();
        client.secrets().inNamespace(namespace).withName("user").delete();
        client.resource(get(Restore.class, "back")).delete();

        patiently().until(() -> get(Restore.class, "back") == null);
        assertThat(search.restored().values()).isNotEmpty().allMatch(Map::isEmpty);
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("a deleted Restore does not send a password to an address that the Secret no longer lists")
    void addressIsRemovedFromTheSecret() {
        useRepositoryWithCredentials();
        startUnfinishedRestore();
        edit(secret("user"), secret -> {
            secret.setStringData(Map.of("url", "https://other.example.org"));
            return secret;
        });
        becomes(Restore.class, "back", "Succeeded", "Unknown CredentialsRefused");
        client.resource(get(Restore.class, "back")).delete();

        becomes(Restore.class, "back", "Succeeded", "False DeletionPending", "Secret user is for other addresses");
        assertThat(search.restored().values()).isNotEmpty().noneMatch(Map::isEmpty);
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName(
            "a Restore whose record an earlier release has put into a ConfigMap keeps its indices, and says what to do")
    void startedByAnEarlierVersion() {
        startUnfinishedRestore();
        stop();
        Restore restore = get(Restore.class, "back");
        String record = restore.getStatus().record().replace("\"missing\":{},", "");
        client.resource(new ConfigMapBuilder()
                        .withMetadata(
                                Ownership.metadata(restore, "back-restore").build())
                        .withData(Map.of("restore.json", record))
                        .build())
                .create();
        editStatus(restore, r -> {
            r.setStatus(r.getStatus().toBuilder().record(null).build());
            return r;
        });
        search.restoresFinish.set(true);
        startOperator();

        becomes(Restore.class, "back", "Succeeded", "Unknown RecordMissing", "Then delete this Restore");
        assertThat(search.restored()).isNotEmpty();
    }

    @Test
    @DisplayName("ConfigMaps of others with our names are not changed, read or deleted")
    void configMapsOfOthers() {
        ConfigMap counts = foreign("first-counts", "counts.json");
        ConfigMap record = foreign("back-restore", "restore.json");
        ConfigMap mismatches = foreign("back-mismatches", "mismatches.json");
        make("Snapshot", "first", "repositoryRef: {name: backups}");
        becomes(
                Snapshot.class,
                "first",
                "Succeeded",
                "Unknown NameTaken",
                "ConfigMap first-counts already exists and does not belong to this Snapshot",
                "Delete it");
        assertThat(search.snapshots()).isEmpty();
        assertThat(client.resource(counts).get()).isEqualTo(counts);

        client.resource(counts).delete();
        becomes(Snapshot.class, "first", "Succeeded", "True Completed");
        restore("");
        becomes(Restore.class, "back", "Succeeded", "True Verified");
        client.resource(get(Restore.class, "back")).delete();
        patiently().until(() -> get(Restore.class, "back") == null);
        assertThat(client.resource(record).get()).isEqualTo(record);
        assertThat(client.resource(mismatches).get()).isEqualTo(mismatches);
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("restored indices have no lifecycle policy, unless the spec keeps it")
    void lifecyclePolicies() {
        make("Snapshot", "first", "repositoryRef: {name: backups}");
        restore("");
        becomes(Restore.class, "back", "Succeeded", "True Verified");
        assertThat(search.lastRestore.get())
                .contains(
                        "\"ignore_index_settings\":[\"index.lifecycle.name\",\"" + NewRestore.COPY_OF + "\"]",
                        "\"partial\":false");
        make("Restore", "kept", """
                snapshotRef: {name: first}
                rename: {pattern: (.+), replacement: kept-$1}
                lifecyclePolicies: Keep
                partial: true
                """);
        becomes(Restore.class, "kept", "Succeeded", "True Verified");
        assertThat(search.lastRestore.get()).doesNotContain("lifecycle").contains("\"partial\":true");
    }

    /** Starts a Restore and waits until it has changed the index settings. The shards stay in recovery. */
    private void startUnfinishedRestore() {
        make("Snapshot", "first", "repositoryRef: {name: backups}");
        search.restoresFinish.set(false);
        restore("");
        patiently()
                .until(() -> search.restored().size() == 2
                        && search.restored().values().stream().allMatch(s -> s.containsKey(REFRESH)));
    }

    private void restore(String more) {
        make("Restore", "back", "snapshotRef: {name: first}\nrename: {pattern: (.+), replacement: copy-$1}\n" + more);
    }

    /** Recreates the repository with a Secret that has the credentials for the cluster. */
    private void useRepositoryWithCredentials() {
        delete(SnapshotRepository.class, "backups");
        client.resource(new SecretBuilder()
                        .withNewMetadata()
                        .withNamespace(namespace)
                        .withName("user")
                        .endMetadata()
                        .withStringData(Map.of("username", "u", "password", "p", "url", search.url()))
                        .build())
                .create();
        make(
                "SnapshotRepository",
                "backups",
                "external: {url: \"%s\", credentialsSecretName: user}\nfs: {location: /snap}".formatted(search.url()));
    }

    /** Deletes the ConfigMaps that the Restore owns, as the garbage collector does in a foreground deletion. */
    private void deleteOwnedConfigMaps() {
        client.configMaps().inNamespace(namespace).list().getItems().stream()
                .filter(map -> map.getMetadata().getOwnerReferences().stream()
                        .anyMatch(owner -> owner.getName().equals("back")))
                .forEach(map -> client.resource(map).delete());
    }

    private ConfigMap foreign(String name, String key) {
        return client.resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withNamespace(namespace)
                        .withName(name)
                        .endMetadata()
                        .withData(Map.of(key, "{}", "mine", "yes"))
                        .build())
                .create();
    }

    private List<String> events(String name) {
        return client.v1().events().inNamespace(namespace).list().getItems().stream()
                .filter(e -> e.getInvolvedObject().getName().equals(name))
                .map((Event e) -> e.getReason() + ": " + e.getMessage())
                .toList();
    }
}
