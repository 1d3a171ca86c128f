package dev.shardwright.apiserver.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.apiserver.Controllers;
import dev.shardwright.apiserver.operator.OperatorTest;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Commands of kubectl that change a StatefulSet report success, so an event says what came of them. */
@Controllers(ElasticCluster.class)
class WorkloadEditsApiServerTest extends OperatorTest {
    @Test
    void eachEditHasOneEventAndChangesOfTheSpecHaveNone() {
        create("es", SMALL);
        patiently().until(() -> statefulSet("es-data") != null);
        settle();
        int replicas = replicas("es-data");

        change(spec -> spec.setReplicas(0));
        awaitEvents("scaled to 0");
        assertThat(replicas("es-data")).isEqualTo(replicas);

        change(spec -> spec.getTemplate().getSpec().getContainers().getFirst().setImage("other:1"));
        awaitEvents("scaled to 0", "pod template");

        change(spec -> spec.getTemplate().getMetadata().getAnnotations().put(Labels.RESTARTED_AT, "now"));
        update("es", SMALL + "config: {a.b: c}");
        settle();
        change(spec ->
                spec.getTemplate().getSpec().getContainers().getFirst().getEnv().add(new EnvVar("A", "b", null)));
        awaitEvents("scaled to 0", "pod template", "pod template");
        settle();
        assertThat(events()).hasSize(3);
    }

    @Tag(SuiteShare.FULL)
    @Test
    void pausedClusterOfAnEarlierOperatorIgnoresOnlyTheRestartThatWasThere() {
        create("es", SMALL);
        patiently().until(() -> statefulSet("es-data") != null);
        update("es", SMALL + "paused: true");
        settle();
        edit(statefulSet("es-data"), live -> {
            live.getMetadata().getAnnotations().remove(Labels.IGNORED_RESTART);
            live.getSpec().getTemplate().getMetadata().getAnnotations().put(Labels.RESTARTED_AT, "long ago");
            return live;
        });
        patiently().untilAsserted(() -> assertThat(
                        statefulSet("es-data").getMetadata().getAnnotations())
                .containsEntry(Labels.IGNORED_RESTART, "long ago"));
    }

    @Tag(SuiteShare.FULL)
    @Test
    void markOfAStatefulSetOfAnEarlierOperatorLeavesItsSpecAndHasNoEvent() {
        create("es", SMALL);
        patiently().until(() -> statefulSet("es-data") != null);
        settle();
        long generation = statefulSet("es-data").getMetadata().getGeneration();
        edit(statefulSet("es-data"), live -> {
            live.getMetadata().getAnnotations().remove(Labels.IGNORED_RESTART);
            live.getMetadata().getAnnotations().put(Labels.APPLIED_HASH, "earlier");
            return live;
        });
        patiently().until(() -> Labels.annotation(statefulSet("es-data"), Labels.IGNORED_RESTART)
                .isPresent());
        catchUp();
        assertThat(statefulSet("es-data").getMetadata().getGeneration()).isEqualTo(generation);
        assertThat(events()).isEmpty();
    }

    private void change(Consumer<StatefulSetSpec> change) {
        edit(statefulSet("es-data"), live -> {
            change.accept(live.getSpec());
            return live;
        });
    }

    private void awaitEvents(String... texts) {
        patiently().untilAsserted(() -> assertThat(events())
                .hasSize(texts.length)
                .anySatisfy(message -> assertThat(message).contains("StatefulSet es-data", texts[texts.length - 1])));
    }

    private List<String> events() {
        return client.v1().events().inNamespace(namespace).list().getItems().stream()
                .filter(event -> event.getReason().equals("WorkloadEdited"))
                .map(Event::getMessage)
                .toList();
    }
}
