package dev.shardwright.apiserver.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.Verdict;
import dev.shardwright.api.Verdict.State;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.apiserver.operator.OperatorTest;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The changes of other resources reach the verdict of their cluster. No pod runs here, so the cluster does not form. */
class VerdictApiServerTest extends OperatorTest {
    private static final String SCHEDULE = "{schedule: '%s', template: {spec: {repositoryRef: {name: backups}}}}";

    @Test
    void aScheduleWithATypoNeedsAnActionUntilItIsCorrected() {
        create("es", SMALL);
        create("other", SMALL);
        apply("SnapshotRepository", "backups", "{clusterRef: {name: es}, s3: {bucket: backups}}");
        awaitVerdict("es", State.Working);

        apply("SnapshotSchedule", "nightly", SCHEDULE.formatted("0 2 * *"));

        Verdict verdict = awaitVerdict("es", State.NeedsAction, "essched/nightly");
        assertThat(verdict.command()).isEqualTo("kubectl shardwright why essched/nightly -n " + namespace);
        awaitVerdict("other", State.Working);

        awaitSmallChanges("es", "other");
        stop();
        long mark = server.auditLog().mark();
        startOperator();
        settle();
        assertThat(writes(mark)).as("writes of an operator that starts").isEmpty();

        apply("SnapshotSchedule", "nightly", SCHEDULE.formatted("0 2 29 2 *"));
        awaitVerdict("es", State.Working);
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aDeletedResourceLeavesTheVerdict() {
        create("es", SMALL);
        apply("SnapshotSchedule", "nightly", SCHEDULE.formatted("0 2 * *"));
        settle();
        apply("SnapshotRepository", "backups", "{clusterRef: {name: es}, s3: {bucket: backups}}");
        awaitVerdict("es", State.NeedsAction, "essched/nightly");

        client.resources(SnapshotSchedule.class)
                .inNamespace(namespace)
                .withName("nightly")
                .delete();

        awaitVerdict("es", State.Working);
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aScheduleWithoutItsRepositoryCountsForTheClustersOfItsNamespace() {
        create("es", SMALL);
        create("other", SMALL);
        awaitVerdict("es", State.Working);

        apply("SnapshotSchedule", "nightly", SCHEDULE.formatted("0 2 29 2 *"));
        awaitVerdict("es", State.Degraded, "essched/nightly");
        awaitVerdict("other", State.Degraded, "essched/nightly");

        apply("SnapshotRepository", "backups", "{clusterRef: {name: es}, s3: {bucket: backups}}");
        awaitVerdict("es", State.Working);
        awaitVerdict("other", State.Working);
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aSpecThatCannotBeReadReplacesTheVerdict() {
        create("es", SMALL);
        awaitVerdict("es", State.Working);

        client.resource(live("es")).patch(PatchContext.of(PatchType.JSON), """
                [{"op": "add", "path": "/spec/nodePools/0/podTemplate", "value": {"spec": {"containers": 5}}}]""");

        awaitVerdict("es", State.NeedsAction);
    }

    /**
     * Lets the operator write what it holds back. A small change of a status waits for ten seconds, which is longer than
     * {@link #settle} does, and the next operator would write it at once.
     */
    private void awaitSmallChanges(String... clusters) {
        settle();
        clock.set(clock.instant().plusSeconds(10));
        for (String cluster : clusters) {
            touch(statefulSet(cluster + "-data"), 1);
        }
        settle();
    }

    private Verdict awaitVerdict(String cluster, State state, String... problems) {
        patiently().untilAsserted(() -> {
            assertThat(live(cluster).getStatus())
                    .isNotNull()
                    .extracting(ElasticClusterStatus::verdict)
                    .isNotNull();
            Verdict verdict = live(cluster).getStatus().verdict();
            assertThat(verdict.state()).as(verdict.cause()).isEqualTo(state);
            assertThat(verdict.problems()).extracting(Verdict.Problem::resource).containsExactly(problems);
        });
        return live(cluster).getStatus().verdict();
    }

    private void apply(String kind, String name, String spec) {
        client.resource("apiVersion: shardwright.dev/v1alpha1\nkind: %s\nmetadata: {name: %s}\nspec: %s"
                        .formatted(kind, name, spec))
                .inNamespace(namespace)
                .forceConflicts()
                .serverSideApply();
    }
}
