package dev.shardwright.apiserver.install;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.apiserver.RawResources;
import dev.shardwright.apiserver.operator.OperatorTest;
import dev.shardwright.argocd.Kstatus;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.Pluralize;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How Flux and Helm judge the statuses that the API server really has. */
class DeploymentHealthApiServerTest extends OperatorTest {
    @Test
    void aNewResourceIsInProgressUntilTheOperatorHasReadIt() throws IOException {
        stop();
        create("es", SMALL);
        HasMetadata restore = create("Restore", "r", "{snapshotRef: {name: absent}}");
        for (HasMetadata resource : new HasMetadata[] {live("es"), restore}) {
            assertThat(stored(resource).get("status")).hasToString("{\"observedGeneration\":-1}");
            assertThat(Kstatus.of(stored(resource))).isEqualTo(Kstatus.InProgress);
        }

        startOperator();
        for (HasMetadata resource : new HasMetadata[] {live("es"), restore}) {
            awaitStatus(resource, Kstatus.InProgress);
        }
    }

    /** A change is pending too, and the list had Reconciling before Stalled when it was first written. */
    @Test
    void aClusterThatBecomesStalledHasFailed() {
        create("es", SMALL);
        awaitStatus(live("es"), Kstatus.InProgress);
        update("es", SMALL + "config: {node.roles: master}\n");
        awaitStatus(live("es"), Kstatus.Failed);
        settle();
    }

    /** No reconciler writes a status for it. */
    @Test
    void aNewResourceThatCannotBeReadHasFailed() {
        ObjectNode deep = (ObjectNode) RawResources.yaml(SMALL);
        deep.set("config", RawResources.nested(200));
        assertThat(new RawResources(client, namespace)
                        .create("ElasticCluster", "deep", deep)
                        .join())
                .matches(RawResources.Answer::isAccepted);
        awaitStatus(live("deep"), Kstatus.Failed);
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SnapshotRepository | InProgress | {clusterRef: {name: absent}, s3: {bucket: backups}}
            SnapshotRepository | Failed     | {external: {url: "https://es.invalid", credentialsSecretName: absent}, s3: {bucket: backups}}
            SnapshotSchedule   | InProgress | {schedule: "0 2 * * *", template: {spec: {repositoryRef: {name: absent}}}}
            SnapshotSchedule   | Failed     | {schedule: "0 77 * * *", template: {spec: {repositoryRef: {name: absent}}}}
            Snapshot           | InProgress | {repositoryRef: {name: absent}}
            Kibana             | InProgress | {clusterRef: {name: absent}}
            ClusterContent     | InProgress | {clusterRef: {name: absent}, roles: {reader: {}}}
            ElasticUser        | InProgress | {clusterRef: {name: absent}, roles: [viewer]}
            ElasticUser        | Failed     | {clusterRef: {name: absent, namespace: other}, roles: [viewer]}
            """)
    void waitingIsInProgressAndAMistakeIsAFailure(String kind, Kstatus expected, String spec) {
        awaitStatus(create(kind, "one", spec), expected);
    }

    private HasMetadata create(String kind, String name, String spec) {
        return client.resource("apiVersion: shardwright.dev/v1alpha1\nkind: %s\nmetadata: {name: %s}\nspec: %s"
                        .formatted(kind, name, spec))
                .inNamespace(namespace)
                .create();
    }

    private void awaitStatus(HasMetadata resource, Kstatus expected) {
        patiently().untilAsserted(() -> {
            JsonNode stored = stored(resource);
            assertThat(stored.at("/status/observedGeneration")).isEqualTo(stored.at("/metadata/generation"));
            assertThat(Kstatus.of(stored)).as("%s", stored.get("status")).isEqualTo(expected);
        });
    }

    private JsonNode stored(HasMetadata resource) throws IOException {
        return new ObjectMapper()
                .readTree(client.raw("/apis/shardwright.dev/v1alpha1/namespaces/%s/%s/%s"
                        .formatted(
                                namespace,
                                Pluralize.toPlural(resource.getKind().toLowerCase(Locale.ROOT)),
                                resource.getMetadata().getName())));
    }
}
