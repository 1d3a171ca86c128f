package dev.shardwright.snapshot.restore.plan.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.RestoreSpec.LifecyclePolicies;
import dev.shardwright.api.snapshot.RestoreSpecBuilder;
import dev.shardwright.base.elasticsearch.index.PolicyState;
import dev.shardwright.snapshot.restore.plan.preflight.Obstacle;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each refusal of kept policies names a way out that is not refused. */
class KeptPolicyRuleTest {
    private static Optional<Obstacle> obstacle(LifecyclePolicies policies, String... ignored) {
        return KeptPolicyRule.obstacle(
                RestoreSpecBuilder.builder()
                        .lifecyclePolicies(policies)
                        .ignoreIndexSettings(List.of(ignored))
                        .build(),
                Set.of("day", "downsample-1h-day"),
                Stream.empty());
    }

    @Test
    void aRestoreCanRemoveThePolicies() {
        assertThat(obstacle(LifecyclePolicies.Keep).orElseThrow().message())
                .contains("downsample-1h-day", "spec.lifecyclePolicies to Remove")
                .doesNotContain("Migration");
        assertThat(obstacle(LifecyclePolicies.Remove)).isEmpty();
    }

    @Test
    void aMigrationCanLeaveThePoliciesOut() {
        assertThat(obstacle(LifecyclePolicies.Keep)
                        .orElseThrow()
                        .withoutSpecAdvice()
                        .message())
                .contains("Create a new Migration", "spec.ignoreIndexSettings: [" + PolicyState.POLICY + "]")
                .doesNotContain("lifecyclePolicies");
        assertThat(obstacle(LifecyclePolicies.Keep, PolicyState.POLICY)).isEmpty();
    }
}
