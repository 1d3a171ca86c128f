package dev.shardwright.e2e.kibana;

import static dev.shardwright.e2e.harness.Changes.EVERY_NODE;
import static dev.shardwright.e2e.harness.versions.ElasticsearchVersions.AVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.KibanaResource;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.external.SharedFolder;
import dev.shardwright.e2e.harness.versions.NeedsModules;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Upgrades a cluster to a new major version. Kibana is upgraded afterwards. */
@EndToEnd
@DisplayName("Upgrade of a cluster with Kibana")
@Tag("full")
class KibanaUpgradeTest {
    @Test
    @DisplayName("a major upgrade by one edit of the cluster: Elasticsearch first, and saved objects are readable")
    void followsCluster(TestNamespaces namespaces, Operator operator) {
        String previous = AVAILABLE.previousMajor();
        String newest = AVAILABLE.newest();
        operator.awaitReady();
        KibanaResource.provideImages(previous, newest);
        ClusterManifest manifest = ClusterManifest.load("single").withoutTrial().withVersion(previous);
        Cluster cluster = namespaces.open("major").apply(manifest).awaitGreen();
        KibanaResource kibana =
                new KibanaResource(cluster, "logs").apply("replicas: 2").awaitReady();
        assertThat(kibana.version()).contains(previous);
        String connector = kibana.createConnector();

        cluster.namespace().apply(manifest.withVersion(newest));
        cluster.awaitSettled(EVERY_NODE);
        Waiting.until("Kibana " + newest, KibanaResource.START, kibana::state, () -> kibana.version()
                .filter(newest::equals)
                .isPresent());
        kibana.awaitReady();

        assertThat(kibana.runsConnector(connector)).isTrue();
        String elasticsearch = created(cluster.pods()).getLast();
        assertThat(created(kibana.pods())).hasSize(2).allMatch(pod -> pod.compareTo(elasticsearch) > 0);
        // A Kibana that is too new for Elasticsearch, or too old for the saved objects, exits or never becomes ready.
        assertThat(kibana.incarnations().values()).containsOnly(0);
    }

    @Test
    @DisplayName("a version whose pods never ran is taken back")
    void takesBack(TestNamespaces namespaces, Operator operator) {
        String newest = AVAILABLE.newest();
        String earlier = newest.replaceFirst("[0-9]+$", "0");
        assertThat(earlier).isNotEqualTo(newest);
        operator.awaitReady();
        KibanaResource.provideImages(earlier, newest);
        Cluster cluster = namespaces
                .open("major-back")
                .apply(ClusterManifest.load("single"))
                .awaitGreen();
        KibanaResource kibana =
                new KibanaResource(cluster, "logs").apply("version: " + earlier).awaitReady();
        String connector = kibana.createConnector();

        kibana.apply("version: " + newest, "config: {server.nme: typo}");
        kibana.await("Stalled", "True", "ConfigRefused");
        kibana.apply("version: " + earlier).awaitReady();
        assertThat(kibana.version()).contains(earlier);
        assertThat(kibana.runsConnector(connector)).isTrue();

        kibana.apply("version: " + newest).awaitReady();
        kibana.apply("version: " + earlier, "replicas: 0");
        Waiting.until("no pods", KibanaResource.START, kibana::state, () -> kibana.pods()
                .isEmpty());
        assertThat(kibana.await("Stalled", "True", "IncompatibleVersion").getMessage())
                .contains("Kibana " + newest + " has migrated");
    }

    @Test
    @DisplayName("an upgrade that has migrated the saved objects is undone with its Snapshot, as the manual says")
    @NeedsModules("kibana")
    void goesBack(TestNamespaces namespaces, Operator operator) {
        String newest = AVAILABLE.newest();
        String earlier = newest.replaceFirst("[0-9]+$", "0");
        operator.awaitReady();
        KibanaResource.provideImages(earlier, newest);
        TestNamespace namespace = namespaces.open("major-undo");
        Resources resources = new Resources(namespace);
        resources.apply(
                "SnapshotRepository",
                "backups",
                "clusterRef: {name: single}\nfs: {location: " + SharedFolder.PATH + "}");
        Cluster cluster = namespace
                .apply(SharedFolder.in(namespace).mountedBy(ClusterManifest.load("single")))
                .awaitGreen();
        resources.apply(
                "SnapshotSchedule",
                "yearly",
                "{schedule: '@yearly', template: {spec: {repositoryRef: {name: backups}}}}");
        KibanaResource kibana =
                new KibanaResource(cluster, "logs").apply("version: " + earlier).awaitReady();
        String connector = kibana.createConnector();
        assertThat(kibana.apply("version: " + newest).awaitReady().version()).contains(newest);

        kibana.apply("version: " + newest, "replicas: 0");
        Waiting.until("no pods", KibanaResource.START, kibana::state, () -> kibana.pods()
                .isEmpty());
        String snapshot = resources.all(Snapshot.class).getFirst().getMetadata().getName();
        resources.apply(
                "Restore",
                "kibana-back",
                "snapshotRef: {name: " + snapshot + "}\nindices: ['-*']\nfeatureStates: [kibana]");
        resources.await(Restore.class, "kibana-back", "Succeeded", "True", "StateRestored", KibanaResource.START);
        kibana.apply("version: " + earlier).awaitReady();

        assertThat(kibana.version()).contains(earlier);
        assertThat(kibana.runsConnector(connector)).isTrue();
    }

    private static List<String> created(List<Pod> pods) {
        return pods.stream()
                .map(pod -> pod.getMetadata().getCreationTimestamp())
                .sorted()
                .toList();
    }
}
