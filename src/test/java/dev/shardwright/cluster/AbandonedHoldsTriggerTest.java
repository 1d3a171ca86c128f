package dev.shardwright.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreStatusBuilder;
import dev.shardwright.base.connection.SettingsHolds;
import dev.shardwright.base.connection.TargetClusters;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.cluster.RecoveryRate;
import dev.shardwright.base.elasticsearch.content.StoredSettings;
import dev.shardwright.base.elasticsearch.settings.HeldSettings;
import dev.shardwright.base.elasticsearch.settings.HeldSettings.Scope;
import dev.shardwright.base.elasticsearch.settings.Holder;
import dev.shardwright.base.elasticsearch.settings.PartialResults;
import dev.shardwright.base.elasticsearch.settings.SettingsUpdate;
import dev.shardwright.base.kubernetes.cache.BackgroundReads;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.status.Reports;
import dev.shardwright.fakes.FakeElasticsearch;
import dev.shardwright.snapshot.FakeMarks;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a reconcile looks for abandoned holds. */
class AbandonedHoldsTriggerTest {
    private static final String POOL = "main 3 master,data";

    private boolean timesOut;
    private final FakeElasticsearch server = new FakeElasticsearch() {
        @Override
        public Reply<Outcome<Done>> updateSettings(SettingsUpdate update) {
            return timesOut ? Reply.failure(FailureKind.TIMED_OUT, "no answer") : super.updateSettings(update);
        }
    };
    private Scene scene = Scene.running(POOL);
    private Instant now = Instant.EPOCH;
    private Set<String> running = Set.of();
    private List<HasMetadata> resources = List.of();
    private Executor workers = Runnable::run;
    private int requests;

    private final AbandonedHolds holds = new AbandonedHolds(
            cluster -> List.of(running),
            cluster -> resources,
            new TargetClusters(endpoint -> {
                requests++;
                return server;
            }),
            new BackgroundReads<>(() -> now, task -> workers.execute(task), ended -> ended, id -> {}));

    private Optional<Duration> reconcile() {
        return holds.follow(Reports.of(scene));
    }

    private static Restore orders() {
        Restore restore = new Restore();
        restore.setMetadata(new ObjectMetaBuilder().withName("orders").build());
        return restore;
    }

    private void holdRate() {
        new SettingsHolds(FakeMarks.in(server))
                .require(settings ->
                        settings.add(Holder.ofRate(orders()), Scope.TRANSIENT, Map.of(RecoveryRate.SETTING, "9mb")));
    }

    private void startRestore() {
        Restore restore = orders();
        restore.setStatus(
                RestoreStatusBuilder.builder().startedAt(now.toString()).build());
        resources = List.of(restore);
        running = Set.of("orders");
        holdRate();
        reconcile();
        assertThat(server.transientSettings).containsKey(RecoveryRate.SETTING);
    }

    private void deleteRestore() {
        resources = List.of();
        running = Set.of();
    }

    @Test
    void aClusterWithoutWorkGetsNoRequest() {
        assertThat(reconcile()).isEmpty();
        assertThat(requests).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theDeletionOfARestoreReleasesItsHold(boolean isPaused) {
        startRestore();
        scene = scene.wantsWith("paused: " + isPaused);
        deleteRestore();

        reconcile();

        assertThat(server.transientSettings).isEmpty();
    }

    @Test
    void aDeletionDuringALookIsFollowedByAnother() {
        workers = slow -> {};
        startRestore();
        deleteRestore();
        workers = Runnable::run;

        reconcile();

        assertThat(server.transientSettings).isEmpty();
    }

    @Test
    void aHoldThatAPollShowsIsReleasedWithoutAnyWork() {
        holdRate();
        HeldSettings polled = new StoredSettings(server.persistentSettings, server.transientSettings).held();
        scene = scene.answers(answer -> answer.partialResults(new PartialResults(polled, Set.of())));

        reconcile();

        assertThat(server.transientSettings).isEmpty();
    }

    @Test
    void aNewRestoreOfTheSameNameDoesNotKeepTheHold() {
        startRestore();
        deleteRestore();
        resources = List.of(orders());

        reconcile();

        assertThat(server.transientSettings).isEmpty();
    }

    @Test
    void aUserMayRemoveTheRateFirstAsTheEventAdvises() {
        startRestore();
        deleteRestore();
        server.transientSettings.remove(RecoveryRate.SETTING);

        reconcile();

        assertThat(server.transientSettings).isEmpty();
    }

    @Test
    void aFailedReleaseRequestsTheReconcileThatRepeatsIt() {
        startRestore();
        deleteRestore();
        timesOut = true;
        Duration pause = reconcile().orElseThrow();
        timesOut = false;

        now = now.plus(pause);
        reconcile();

        assertThat(pause).isLessThanOrEqualTo(Duration.ofMinutes(1));
        assertThat(server.transientSettings).isEmpty();
        assertThat(reconcile()).isEmpty();
    }

    @Test
    void aClusterThatDoesNotAnswerIsAskedWhenItDoes() {
        startRestore();
        deleteRestore();
        scene = Scene.running(POOL).facts(ElasticsearchFacts.NONE);
        requests = 0;
        reconcile();
        assertThat(requests).isZero();

        scene = Scene.running(POOL);
        reconcile();
        assertThat(server.transientSettings).isEmpty();
    }

    @Test
    void aHolderThatNoReconcileHasSeenIsFoundAfterAnHour() {
        startRestore();
        deleteRestore();
        reconcile();
        holdRate();
        requests = 0;

        now = now.plus(Duration.ofMinutes(59));
        reconcile();
        assertThat(requests).isZero();

        now = now.plus(Duration.ofMinutes(1));
        reconcile();
        assertThat(server.transientSettings).isEmpty();
    }
}
