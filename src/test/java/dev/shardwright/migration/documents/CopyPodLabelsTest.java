package dev.shardwright.migration.documents;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.fakes.FakeWorkflowKubernetes;
import dev.shardwright.fakes.SimulatedOperator;
import dev.shardwright.simulation.VirtualClock;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The pods of a copy have the labels that a policy can require, and none by which they would get requests. */
class CopyPodLabelsTest {
    private final FakeWorkflowKubernetes kubernetes =
            new FakeWorkflowKubernetes(new SimulatedOperator(new VirtualClock(), 1));
    private final Migration migration = new KubernetesSerialization().unmarshal("""
            metadata: {name: move, namespace: ns, uid: u1, labels: {part: shop}}
            spec:
              method: Documents
              source: {clusterRef: {name: old}}
              target: {clusterRef: {name: es}}
              podTemplate: {metadata: {labels: {tier: batch}}}
            """, Migration.class);
    private final CopyWorkers workers = new CopyWorkers(migration, kubernetes, new OperatorPod("ns", "operator"));

    CopyPodLabelsTest() {
        kubernetes.add(new KubernetesSerialization()
                .unmarshal(
                        "metadata: {name: operator, namespace: ns}\nspec: {containers: [{name: operator, image: 'op:1'}]}",
                        Pod.class));
    }

    @Test
    void labelsComeFromTheSpecOfTheTargetAndNotFromTheMigration() {
        addTarget();

        assertThat(startedLabels())
                .containsAllEntriesOf(Map.of("team", "a", "app", "search", "tier", "batch"))
                .containsAllEntriesOf(workers.job().selector())
                .doesNotContainKeys("part", Labels.CLUSTER, Labels.MANAGED_BY);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            v1        | Service             | {app: search}                                     | false
            v1        | Service             | {app: search, tier: batch}                        | false
            policy/v1 | PodDisruptionBudget | {matchExpressions: [{key: app, operator: Exists}]} | false
            v1        | Service             | {app: search, shardwright.dev/cluster: es}        | true
            v1        | Service             | {app: shop}                                       | true
            v1        | Service             | null                                              | true
            policy/v1 | PodDisruptionBudget | null                                              | true
            """)
    void labelIsLeftOutIfItWouldGetThePodsSelected(String version, String kind, String selector, boolean stays) {
        addTarget();
        HasMetadata selecting = new KubernetesSerialization()
                .unmarshal("apiVersion: %s\nkind: %s\nmetadata: {name: own, namespace: ns}\nspec: {selector: %s}"
                        .formatted(version, kind, selector));
        kubernetes.add(selecting);

        Map<String, String> labels = startedLabels();

        assertThat(labels.containsKey("app")).isEqualTo(stays);
        assertThat(labels).containsEntry("team", "a").containsEntry("tier", "batch");
    }

    @Test
    void runningJobStaysWhenTheLabelsChange() {
        Map<String, String> before = startedLabels();
        addTarget();

        assertThat(startedLabels()).isEqualTo(before);
    }

    private void addTarget() {
        ElasticCluster target = Fixtures.clusterWith("metadata: {labels: {team: a, app: search, tier: data}}");
        target.getMetadata().setNamespace("ns");
        kubernetes.add(target);
    }

    private Map<String, String> startedLabels() {
        workers.start();
        return kubernetes
                .live(Job.class, "ns", "move-copy")
                .orElseThrow()
                .getSpec()
                .getTemplate()
                .getMetadata()
                .getLabels();
    }
}
