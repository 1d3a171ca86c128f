package dev.shardwright.cluster.plan;

import static dev.shardwright.cluster.Fixtures.NOW;
import static dev.shardwright.cluster.Fixtures.UUID;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.Pods;
import dev.shardwright.cluster.World;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.ElasticsearchFacts.PollFailure;
import dev.shardwright.elasticsearch.FailureKind;
import java.time.Duration;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** When it is certain that the masters cannot elect one of them, when it is not known yet, and when there is no doubt. */
class MasterMajorityTest {
    private static final Duration LONG = MasterMajority.GRACE_PERIOD.plusSeconds(1);

    private final ElasticCluster cluster = Fixtures.formed(Fixtures.cluster());
    private final World world = new World(cluster).statefulSets();
    private ElasticsearchFacts facts = trouble(FailureKind.NO_MASTER, LONG);

    @Test
    void twoOfThreeVolumesLost() {
        master(0, true, p -> p.reports("present", "none").running());
        master(1, false, p -> p.reports("empty", "none").running());
        master(2, false, p -> p.reports("empty", "none").running());
        assertThat(doubt()).hasValueSatisfying(d -> {
            assertThat(d.certain()).isTrue();
            assertThat(d.message())
                    .contains("In use: data-es-master-0.", "state: data-es-master-1, data-es-master-2.", "snapshot");
        });
    }

    @Test
    void allVolumesLost() {
        for (int i = 0; i < 3; i++) {
            master(i, false, p -> p.reports("empty", "none").running());
        }
        assertThat(doubt()).hasValueSatisfying(d -> assertThat(d.message()).contains("In use: none."));
    }

    @Test
    void oneOfThreeVolumesLost() {
        master(0, true, p -> p.reports("present", "none").running());
        master(1, true, p -> p.reports("present", "none").running());
        master(2, false, p -> p.reports("empty", "none").running());
        assertThat(doubt()).as("something else prevents the election").isEmpty();
    }

    @Test
    void firstMastersWhoseClaimsAreNotLabelledYet() {
        for (int i = 0; i < 3; i++) {
            master(i, false, p -> p.reports("empty", "taken").running());
        }
        assertThat(doubt()).isEmpty();
    }

    @Test
    void masterThatStartsSlowly() {
        lostBut(p -> p.reports("present", "none")
                .runningSince(
                        NOW.minus(MasterMajority.GRACE_PERIOD).plusSeconds(1).toString()));
    }

    @Test
    void masterWithoutAPlace() {
        lostBut(p -> p.unschedulable("no place"));
    }

    @Test
    void masterThatCrashes() {
        lostBut(p -> p.reports("present", "none").waiting("CrashLoopBackOff", "back-off", 5, "out of memory"));
    }

    /** The kubelet is gone, and its last word is that all containers are ready. */
    @Test
    void masterOnALostKubernetesNode() {
        lostBut(p -> p.reports("present", "none").running().condition("ContainersReady", "True"));
    }

    @Test
    void masterWithoutAPod() {
        world.claim("master", 0, Optional.of(UUID));
        notYetKnown("es-master-0");
    }

    @Test
    void electionThatIsNotDueYet() {
        facts = trouble(FailureKind.NO_MASTER, MasterMajority.GRACE_PERIOD.minusSeconds(1));
        master(0, true, p -> p.reports("present", "none").running());
        notYetKnown("the election");
    }

    @ParameterizedTest
    @EnumSource(value = FailureKind.class, names = "NO_MASTER", mode = EnumSource.Mode.EXCLUDE)
    void silenceSaysNothing(FailureKind problem) {
        facts = trouble(problem, LONG);
        master(0, true, p -> p.reports("present", "none").running());
        others();
        assertThat(doubt()).isEmpty();
    }

    @Test
    void electedMasterLeavesNoDoubt() {
        facts = Fixtures.green(Fixtures.NODES);
        master(0, true, p -> p.reports("present", "none").ready());
        others();
        assertThat(doubt()).isEmpty();
    }

    /** Two of three volumes are lost, and the third master is in this state. */
    private void lostBut(UnaryOperator<Pods> state) {
        master(0, true, state);
        notYetKnown("es-master-0");
    }

    private void notYetKnown(String waitsFor) {
        others();
        assertThat(doubt()).hasValueSatisfying(d -> {
            assertThat(d.certain()).isFalse();
            assertThat(d.message()).contains("not known yet", "waiting for " + waitsFor);
        });
    }

    private void others() {
        master(1, false, p -> p.reports("empty", "none").running());
        master(2, false, p -> p.reports("empty", "none").running());
    }

    private void master(int ordinal, boolean labelled, UnaryOperator<Pods> state) {
        world.claim("master", ordinal, labelled ? Optional.of(UUID) : Optional.empty());
        world.pod(state.apply(Pods.of(cluster, "master", ordinal)).build());
    }

    private Optional<MasterMajority> doubt() {
        var seen = world.facts(facts).see();
        return MasterMajority.doubt(cluster, seen, BootstrapRule.decide(BootstrapView.of(cluster, seen, NOW)), NOW);
    }

    private static ElasticsearchFacts trouble(FailureKind problem, Duration since) {
        return new ElasticsearchFacts(
                Optional.empty(), Optional.of(new PollFailure(problem, "it is so", NOW.minus(since), NOW)));
    }
}
