package dev.shardwright.base.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.HandoverStatus;
import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.base.workflow.NotKnownYetException;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The states of a cluster that the operator has not reconciled. ClusterStatesApiServerTest has the others. */
class LinkRuleTest {
    private static final ResourceID ID = new ResourceID("es", "ns");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {spec: {}, status: {clusterUUID: u}}                | true  | NotSeenYet
            {spec: {hibernate: true}, status: {clusterUUID: u}} | true  | NotSeenYet
            {spec: {}, status: {clusterUUID: u}}                | false | Unreachable
            {spec: {hibernate: true}, status: {clusterUUID: u}} | false | ClusterHibernated
            {spec: {}}                                          | true  | ClusterNotFormed
            {spec: {hibernate: true}}                           | true  | ClusterHibernated
            """)
    void clusterThatExistsIsNeverMissing(String yaml, boolean isStarting, String expected) {
        ElasticCluster cluster = Serialization.unmarshal("---\n" + yaml, ElasticCluster.class);

        LinkState state = LinkRule.of(ID, Optional.of(cluster), Optional.empty(), isStarting);

        assertThat(
                        state instanceof LinkState.Unusable unusable
                                ? unusable.reason().name()
                                : state.getClass().getSimpleName())
                .isEqualTo(expected);
    }

    @Test
    void missingClusterIsReportedAtOnceAlsoAfterAStart() {
        assertThat(LinkRule.of(ID, Optional.empty(), Optional.empty(), true).is(ConnectionReason.ClusterMissing))
                .isTrue();
    }

    @Test
    void workflowWaitsWithoutAStatusForAClusterThatWasNotSeenYet() {
        assertThatThrownBy(new LinkState.NotSeenYet()::require).isInstanceOf(NotKnownYetException.class);
    }

    @ParameterizedTest
    @EnumSource(names = {"Saving", "Done", "GivingUp"})
    void onlyTheLastBackupWritesToARepositoryDuringAHandover(HandoverStatus.Stage stage) {
        Snapshot last = new Snapshot();
        last.getMetadata().setLabels(Map.of(HandoverStatus.LAST_BACKUP_OF, "es"));
        Predicate<HasMetadata> waits = resource ->
                LinkRule.handedOver(new ResourceID("es", "ns"), stage, resource).isPresent();

        assertThat(List.<HasMetadata>of(new Snapshot(), new SnapshotSchedule(), new Restore(), new IndexLifecycle()))
                .allMatch(waits);
        assertThat(List.<HasMetadata>of(last, new SnapshotRepository()))
                .allMatch(resource -> waits.test(resource) == (stage != HandoverStatus.Stage.Saving));
        assertThat(waits).rejects(new Kibana());
    }
}
