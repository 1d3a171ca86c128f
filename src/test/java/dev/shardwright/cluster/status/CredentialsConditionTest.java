package dev.shardwright.cluster.status;

import static dev.shardwright.cluster.Fixtures.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.World;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.observation.polls.ElasticsearchMonitor.PollMode;
import dev.shardwright.cluster.plan.Plan;
import dev.shardwright.cluster.plan.Planner;
import dev.shardwright.cluster.plan.problems.Problem;
import dev.shardwright.cluster.security.Credentials;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class CredentialsConditionTest {
    @Test
    void warningHasOneConditionAndOneEvent() {
        ElasticCluster cluster = Fixtures.formed(Fixtures.cluster());
        Observation seen = World.settled(cluster).observe();
        Plan plan = Planner.plan(cluster, seen, NOW);
        Credentials credentials = new Credentials(
                List.of(),
                name -> Optional.empty(),
                "",
                List.of(),
                Optional.empty(),
                OptionalInt.empty(),
                Optional.empty(),
                List.of(),
                false,
                List.of(),
                List.of(new Problem(ConditionReason.AuthorityLost, "the Secret is missing")));
        ReconcileResult result = new ReconcileResult(
                cluster,
                seen,
                plan,
                List.of(),
                credentials,
                List.of(),
                PollMode.STEADY,
                Optional.empty(),
                Map.of(),
                NOW);

        List<Condition> lost = ClusterStatusFactory.of(result).conditions().stream()
                .filter(ConditionReason.AuthorityLost::isOf)
                .toList();

        assertThat(lost)
                .map(condition -> condition.getType() + "=" + condition.getStatus())
                .containsExactly("CredentialsValid=False");
        assertThat(Reports.events(List.of(), lost)).map(Condition::getType).containsExactly("CredentialsValid");
    }
}
