package dev.shardwright.apiserver.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.apiserver.Controllers;
import dev.shardwright.apiserver.cli.ClusterPreviews;
import dev.shardwright.apiserver.operator.OperatorTest;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.cli.preview.ResourceReport;
import dev.shardwright.kibana.resources.RenderedKibana;
import dev.shardwright.migration.documents.resources.CopyJob;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The API server enforces the Pod Security level of the namespace, also in a dry run. */
@Controllers(ElasticCluster.class)
class PodSecurityTest extends OperatorTest {
    private static final String SHORTEST = """
            version: 9.5.3
            nodePools: [{name: all, replicas: 1, roles: [master, data], storage: {size: 1Gi}}]
            """;
    private static final String PRIVILEGED = "kernel: {maxMapCount: {mode: InitContainer}}\n";

    @Test
    void shortestManifestStartsAndOnlyAnEditBringsTheInitContainer() {
        enforce("restricted");
        create("es", SHORTEST);
        PodTemplateSpec first = templateOtherThan(null);
        assertThat(podOf(statefulSet("es-all")).getSpec().getInitContainers())
                .extracting(Container::getName)
                .containsExactly(Names.PREPARE_CONTAINER);

        enforce("privileged");
        restartOperatorWithoutStatus();
        assertThat(template()).isEqualTo(first);

        update("es", SHORTEST + PRIVILEGED + "update: {trial: Never}");
        PodTemplateSpec asked = templateOtherThan(first);
        assertThat(raised(asked)).singleElement().asString().contains("1048576");
    }

    @Test
    void stricterLevelChangesOnlyTheNextRevision() {
        create("es", SHORTEST);
        PodTemplateSpec first = templateOtherThan(null);
        assertThat(raised(first)).singleElement().asString().contains("1048576");

        enforce("baseline");
        restartOperatorWithoutStatus();
        assertThat(template()).isEqualTo(first);

        update("es", SHORTEST + "update: {restartTrigger: now}");
        assertThat(raised(templateOtherThan(first))).isEmpty();
        assertThat(podOf(statefulSet("es-all"))).isNotNull();
    }

    @Test
    void priorityClassThatComesLaterDoesNotCostTheInitContainer() {
        create("es", SHORTEST + "podTemplate: {spec: {priorityClassName: " + namespace + "}}");
        patiently().until(() -> condition("es", "Stalled").getMessage().contains("no PriorityClass"));
        assertThat(condition("es", "Stalled").getMessage()).startsWith("es-all-0: ");

        server.kubectl("create", "priorityclass", namespace);
        touch(live("es"), 1);

        assertThat(raised(templateOtherThan(null))).hasSize(1);
    }

    @Test
    void previewAcceptsTheShortestManifestAndPutsTheRemedyFirstForAPrivilegedMode() {
        enforce("restricted");

        ResourceReport shortest = preview(SHORTEST);
        assertThat(shortest.problems()).isEmpty();
        assertThat(shortest.unchecked()).isEmpty();
        assertThat(shortest.notes()).anyMatch(note -> note.contains("without privilege"));
        assertThat(preview(SHORTEST + PRIVILEGED).problems()).singleElement().satisfies(problem -> assertThat(
                        problem.message())
                .containsSubsequence("spec.kernel.maxMapCount.mode", "violates"));
    }

    @Test
    void podsOfACopyAndOfKibanaAreRestricted() {
        enforce("restricted");
        Migration migration = Serialization.unmarshal("""
                metadata: {name: move, uid: u1}
                spec: {method: Documents, source: {clusterRef: {name: old}}, target: {clusterRef: {name: new}}}
                """, Migration.class);

        assertThat(refusal(new CopyJob(migration)
                        .of("op:1", Map.of())
                        .getSpec()
                        .getTemplate()
                        .getSpec()))
                .isEmpty();
        assertThat(refusal(RenderedKibana.template().getSpec())).isEmpty();
    }

    /** The API server reads the label from its own cache. */
    private void enforce(String level) {
        server.kubectl("label", "--overwrite", "namespace", namespace, "pod-security.kubernetes.io/enforce=" + level);
        PodSpec privileged = new PodSpecBuilder()
                .addNewContainer()
                .withName("a")
                .withImage("a")
                .withNewSecurityContext()
                .withPrivileged(true)
                .endSecurityContext()
                .endContainer()
                .build();
        patiently()
                .until(() -> level.equals("privileged")
                        ? refusal(privileged).isEmpty()
                        : refusal(privileged).contains(level));
    }

    private String refusal(PodSpec spec) {
        try {
            client.resource(new PodBuilder()
                            .withNewMetadata()
                            .withNamespace(namespace)
                            .withName("probe")
                            .endMetadata()
                            .withSpec(spec)
                            .build())
                    .dryRun()
                    .create();
            return "";
        } catch (KubernetesClientException e) {
            return e.getMessage();
        }
    }

    private void restartOperatorWithoutStatus() {
        stop();
        editStatus(live("es"), cluster -> {
            cluster.setStatus(null);
            return cluster;
        });
        startOperator();
        catchUp();
    }

    private PodTemplateSpec template() {
        return statefulSet("es-all").getSpec().getTemplate();
    }

    private PodTemplateSpec templateOtherThan(PodTemplateSpec before) {
        return patiently()
                .until(
                        this::template,
                        now -> before == null || !revision(before).equals(revision(now)));
    }

    private static String revision(PodTemplateSpec template) {
        return template.getMetadata().getAnnotations().get(Labels.REVISION);
    }

    private static List<String> raised(PodTemplateSpec template) {
        return template.getSpec().getInitContainers().stream()
                .filter(container -> container.getName().equals(Names.MAX_MAP_COUNT_CONTAINER))
                .map(container -> container.getCommand().getLast())
                .toList();
    }

    private ResourceReport preview(String spec) {
        return ClusterPreviews.of(server, namespace, spec);
    }
}
