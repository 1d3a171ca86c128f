package dev.shardwright.cluster.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.shardwright.api.NodePlanStatus.Intent;
import dev.shardwright.base.elasticsearch.cluster.ElasticsearchStep;
import dev.shardwright.base.elasticsearch.cluster.ShardCopy;
import dev.shardwright.base.elasticsearch.cluster.Shutdowns.Entry;
import dev.shardwright.cluster.Answer;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.Pods;
import dev.shardwright.cluster.Scene;
import dev.shardwright.cluster.Shards;
import dev.shardwright.cluster.observation.NodeCondition;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import dev.shardwright.cluster.plan.objects.KubernetesAction;
import dev.shardwright.cluster.plan.problems.StuckPods;
import dev.shardwright.cluster.plan.rules.NodeRule;
import dev.shardwright.times.SuiteShare;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** No plan for a random cluster violates a guarantee. The seed is fixed, and a failure names its round. */
@Tag("simulation")
class PlannerInvariantsTest {
    private static final int ROUNDS = SuiteShare.ALL ? 3000 : 600;

    private static final class RandomCluster {
        final int masters;
        final int wantedMasters;
        final int data;
        final int wantedData;
        final int budget;
        final String[] shards;
        final Set<String> draining = new HashSet<>();
        final Set<String> voters = new HashSet<>();
        final Scene scene;

        RandomCluster(Random random) {
            masters = 1 + random.nextInt(5);
            wantedMasters = 1 + random.nextInt(4);
            data = 1 + random.nextInt(4);
            wantedData = 1 + random.nextInt(4);
            budget = 1 + random.nextInt(3);
            shards = new String[random.nextInt(5)];
            for (int i = 0; i < shards.length; i++) {
                shards[i] = "i" + i + "/0:" + copies(random);
            }
            scene = Scene.running("master " + masters + " master", "data " + data + " data")
                    .wants("master " + wantedMasters + " master", "data " + wantedData + " data")
                    .wantsWith("update: {maxUnavailable: " + budget + ", maxSurge: " + random.nextInt(3) + "}");
            if (random.nextBoolean()) {
                scene.changed();
            }
            for (int i = 0; i < masters; i++) {
                vary(random, "es-master-" + i);
            }
            for (int i = 0; i < data; i++) {
                vary(random, "es-data-" + i);
            }
            scene.answers(a ->
                    a.shards(shards).draining(draining.toArray(String[]::new)).voters(voters.toArray(String[]::new)));
            if (random.nextBoolean()) {
                scene.answers(a -> a.shutdowns(new Entry(
                        Answer.id("es-data-" + random.nextInt(data)), "restart", "shardwright: rolling restart")));
            }
        }

        private String copies(Random random) {
            StringBuilder copies = new StringBuilder();
            int from = random.nextInt(data);
            for (int i = 0; i < 1 + random.nextInt(data); i++) {
                String node = "es-data-" + (from + i) % data;
                String other = "es-data-" + (from + i + 1) % data;
                copies.append(' ')
                        .append(
                                switch (random.nextInt(12)) {
                                    case 0 -> "-";
                                    case 1 -> "~" + node;
                                    case 2 -> node + ">" + other;
                                    default -> node;
                                });
            }
            return copies.toString();
        }

        private void vary(Random random, String node) {
            if (node.contains("master") && random.nextInt(4) > 0) {
                voters.add(node);
            } else if (random.nextBoolean()) {
                draining.add(node);
            }
            switch (random.nextInt(12)) {
                case 0 -> scene.pod(node, Pods::running);
                case 1 -> scene.pod(node, p -> p.ready().leaving());
                case 2 -> scene.pod(node, p -> p.waiting("CrashLoopBackOff", "x", 4, "y"));
                case 3 -> scene.podless(node);
                case 4 -> scene.away(node);
                case 5 -> scene.current(node);
                case 6 -> scene.marked(node, "").answers(a -> a.excluded(node));
                default -> {}
            }
        }

        List<ShardCopy> copies() {
            return Shards.of(shards);
        }
    }

    @Test
    void noPlanViolatesAGuarantee() {
        runRounds();
    }

    /** Shows that the test can fail. */
    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @EnumSource(
            value = NodeRule.class,
            names = {
                "DrainInProgress",
                "StillInVotingConfiguration",
                "MaxUnavailableReached",
                "OnlyCopyOfShard",
                "SharesShardWithDownNode"
            })
    void withoutARuleTheRoundsFindAViolation(NodeRule rule) {
        assertThatThrownBy(() -> runRounds(rule))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("round");
    }

    private static void runRounds(NodeRule... off) {
        Random random = new Random(20260501);
        int restarts = 0;
        int removals = 0;
        for (int round = 0; round < ROUNDS; round++) {
            RandomCluster cluster = new RandomCluster(random);
            Plan plan = cluster.scene.planWithout(off);
            List<NodePlan> restarted = unblocked(plan, Intent.Restart);
            List<NodePlan> removed = unblocked(plan, Intent.Remove);
            restarts += restarted.size();
            removals += removed.size();
            int number = round;
            Supplier<String> where =
                    () -> "round " + number + ": " + Arrays.toString(cluster.shards) + " " + plan.nodes();
            assertOneIntent(plan, where);
            assertRestartsAreSafe(cluster, restarted, where);
            assertOneRestartPerShard(cluster, restarted, where);
            assertRemovalsAreSafe(cluster, removed, where);
            assertVotesAreSafe(plan, where);
        }
        assertThat(restarts).as("the rounds contain enough changes").isGreaterThan(ROUNDS / 30);
        assertThat(removals).as("the rounds contain enough changes").isGreaterThan(ROUNDS / 30);
    }

    private static List<NodePlan> unblocked(Plan plan, Intent intent) {
        return plan.nodes().stream()
                .filter(n -> n.intent() == intent && n.blockedBy().isEmpty())
                .filter(n -> !n.view().idle() && n.state() != NodeCondition.State.Leaving)
                .toList();
    }

    private static void assertOneIntent(Plan plan, Supplier<String> where) {
        assertThat(plan.nodes()).as(where).extracting(NodePlan::node).doesNotHaveDuplicates();
        Set<String> restart = names(
                plan.nodes().stream().filter(n -> n.intent() == Intent.Restart).toList());
        plan.actions().stream()
                .filter(KubernetesAction.ReplacePod.class::isInstance)
                .map(e -> ((KubernetesAction.ReplacePod) e).pod())
                .filter(pod -> !StuckPods.runsNothing(pod, Fixtures.NOW))
                .map(pod -> pod.getMetadata().getName())
                .forEach(name -> assertThat(restart).as(where).contains(name));
    }

    private static void assertRestartsAreSafe(RandomCluster cluster, List<NodePlan> restarted, Supplier<String> where) {
        assertThat(restarted).as(where).hasSizeLessThanOrEqualTo(cluster.budget);
        Set<String> down = names(restarted);
        boolean single = cluster.data == 1 && cluster.wantedData == 1;
        List<ShardCopy> copies = cluster.copies();
        for (ShardCopy copy : copies) {
            boolean touched = down.stream().anyMatch(copy::isOn);
            if (touched && !single) {
                assertThat(copies)
                        .as(where)
                        .anyMatch(c -> Answer.isSameShard(c, copy)
                                && c.state() == ShardCopy.State.STARTED
                                && !down.contains(c.node().orElse("")));
            }
        }
    }

    private static void assertOneRestartPerShard(
            RandomCluster cluster, List<NodePlan> restarted, Supplier<String> where) {
        for (ShardCopy copy : cluster.copies()) {
            Set<String> holders = cluster.copies().stream()
                    .filter(other -> Answer.isSameShard(copy, other))
                    .flatMap(c -> names(restarted).stream().filter(c::isOn))
                    .collect(Collectors.toSet());
            assertThat(holders).as(where).hasSizeLessThanOrEqualTo(1);
        }
    }

    private static void assertRemovalsAreSafe(RandomCluster cluster, List<NodePlan> removed, Supplier<String> where) {
        for (NodePlan node : removed) {
            assertThat(cluster.copies()).as(where).noneMatch(c -> c.isOn(node.node()));
            if (node.view().holdsShards() && node.view().member().isPresent()) {
                assertThat(cluster.draining).as(where).contains(node.node());
            }
            if (node.view().member().isPresent()) {
                assertThat(cluster.voters).as(where).doesNotContain(node.node());
            }
        }
        assertThat(removed.stream().filter(n -> n.view().isMasterEligible()).toList())
                .as(where)
                .hasSizeLessThanOrEqualTo(1);
    }

    private static void assertVotesAreSafe(Plan plan, Supplier<String> where) {
        Set<String> leaving = names(
                plan.nodes().stream().filter(n -> n.intent() == Intent.Remove).toList());
        List<String> excluded = new ArrayList<>();
        List<String> drained = new ArrayList<>();
        for (ElasticsearchStep step : plan.elasticsearchSteps()) {
            if (step instanceof ElasticsearchStep.ExcludeFromVoting(String node)) {
                excluded.add(node);
            }
            if (step instanceof ElasticsearchStep.Drain(Set<String> nodes)) {
                drained.addAll(nodes);
            }
        }
        assertThat(excluded).as(where).hasSizeLessThanOrEqualTo(1);
        assertThat(leaving).as(where).containsAll(excluded).containsAll(drained);
    }

    private static Set<String> names(List<NodePlan> nodes) {
        return nodes.stream().map(NodePlan::node).collect(Collectors.toSet());
    }
}
