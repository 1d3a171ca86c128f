package dev.shardwright.migration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.snapshot.MigrationStatus.Phase;
import dev.shardwright.api.snapshot.NewIndex;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.fakes.SimulatedOperator.RequestOutcome;
import dev.shardwright.migration.documents.order.CopyOrder;
import dev.shardwright.migration.documents.order.CopyOrder.Task;
import dev.shardwright.migration.documents.order.CopyReport;
import dev.shardwright.migration.documents.resources.CopyJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The operator is upgraded during a copy whose pods give each document a new version. */
class CopyDuringUpgradeTest {
    private final DocumentWorld world =
            DocumentWorld.withinOneCluster(1, "goods-1", new NewIndex("shop", "goods-2", "{}"));
    private final List<Task> ofNewPods = new ArrayList<>();
    private Task lastWork;
    private boolean podsRest;
    private int lastEarlierOrder;

    @ParameterizedTest
    @CsvSource({
        "Copying, Compare, false",
        "Copying, Compare, true",
        "DeltaCopying, Finish, false",
        "DeltaCopying, Finish, true",
        "Switching, Finish, true"
    })
    void newPodsDoANewOrderBeforeTheSwitch(Phase phase, Task done, boolean rests) {
        world.add("goods-1").aliases.put("goods", true);
        startShards();
        world.kubernetes.onDelete = world.kubernetes.onDelete.andThen(object -> world.restartPod());
        world.afterOrder = this::note;
        world.operator.outcomes = receiver -> {
            if (lastEarlierOrder == 0
                    && lastWork == done
                    && podsRest == rests
                    && world.status().phase() == phase) {
                leaveStateOfEarlierRelease();
                world.operator.kill();
            }
            return RequestOutcome.Answered;
        };

        assertThat(world.run(300).result()).startsWith("True Switched");

        assertThat(lastEarlierOrder).isPositive();
        assertThat(ofNewPods).contains(done, Task.Finish);
    }

    private void startShards() {
        world.source.copyShards();
        world.clock.after(Duration.ofMillis(500), this::startShards);
    }

    private void note(CopyOrder order) {
        podsRest = order.indices().isEmpty();
        if (podsRest) {
            return;
        }
        lastWork = order.task();
        if (lastEarlierOrder > 0 && order.number() > lastEarlierOrder) {
            assertThat(world.kubernetes.all(Job.class))
                    .allMatch(job -> Labels.annotation(job, Labels.REVISION).isPresent(), "is of this release");
            ofNewPods.add(order.task());
        }
    }

    private void leaveStateOfEarlierRelease() {
        String control = world.target.indices.get(new CopyJob(world.resource).controlIndex()).uuid;
        Map<String, JsonNode> documents = world.targetLayouts.documents;
        ObjectNode order = (ObjectNode) documents.get(control + CopyOrder.ID);
        order.retain("number", "task", "maxBytesPerSec", "indices");
        lastEarlierOrder = order.get("number").asInt();
        documents.put(control + "report-0", documents.remove(control + CopyReport.id(0)));
        world.kubernetes.all(Job.class).forEach(job -> job.getMetadata().setAnnotations(Map.of()));
    }
}
