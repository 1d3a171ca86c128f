package dev.shardwright.bench.documents;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.MigrationStatus;
import dev.shardwright.api.snapshot.MigrationStatus.Phase;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.bench.FastWaiting;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.Resources;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * A Migration as a user writes it, without a limit on its rate. Its times come from a watch, because the status has only
 * whole seconds.
 *
 * @param indices a name or a pattern
 */
record TimedMigration(String name, String indices, String sourceUrl, Cluster target) {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** Starts a copy without a cutover, and returns when it has created its Job. */
    Instant startJob() {
        apply("");
        try {
            target.namespace()
                    .client()
                    .batch()
                    .v1()
                    .jobs()
                    .inNamespace(target.namespace().name())
                    .withName(name + "-copy")
                    .waitUntilCondition(Objects::nonNull, TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (KubernetesClientTimeoutException e) {
            throw new AssertionError("no Job: " + state(), e);
        }
        return Instant.now();
    }

    /** Starts the first copy of a Migration that then waits for {@link #cutOver}. */
    TimedMigration prepareCutover() {
        apply("cutover: {move: Wait}");
        return this;
    }

    void awaitCopy() {
        await(status -> Conditions.find(status.conditions(), "Copied")
                .filter(copied -> copied.getStatus().equals("True"))
                .isPresent());
    }

    /** Returns when the Job has been removed, so that the first round has to start a pod, as after a real wait. */
    void awaitWaiting() {
        await(status -> Conditions.find(status.conditions(), "Succeeded")
                .filter(succeeded -> succeeded.getReason().equals("Waiting"))
                .isPresent());
    }

    DocumentFigures.Block cutOver() {
        awaitWaiting();
        apply("cutover: {move: Proceed}");
        MigrationStatus blocking = await(status -> status.blockedAt() != null);
        Instant blocked = Instant.now();
        assertThat(blocking.phase()).as("the phase in which the block was seen").isNotEqualTo(Phase.Switched);
        await(status -> status.phase() == Phase.Switched);
        return new DocumentFigures.Block(
                FastWaiting.seconds(blocked, Instant.now()), blocking.catchUp().expectedBlockSeconds());
    }

    private void apply(String cutover) {
        resources().apply("Migration", name, """
                method: Documents
                source: {external: {url: "%s", flavor: OpenSearch}}
                target: {clusterRef: {name: %s}}
                indices: ["%s"]
                maxBytesPerSec: unlimited
                %s
                """.formatted(sourceUrl, target.name(), indices, cutover));
    }

    private MigrationStatus await(Predicate<MigrationStatus> reached) {
        try {
            MigrationStatus status = resources()
                    .awaitByWatch(
                            Migration.class,
                            name,
                            seen -> seen.getStatus() != null
                                    && (seen.getStatus().phase() == Phase.Ended || reached.test(seen.getStatus())),
                            TIMEOUT)
                    .getStatus();
            assertThat(reached.test(status)).as(this::state).isTrue();
            return status;
        } catch (KubernetesClientTimeoutException e) {
            throw new AssertionError("timed out: " + state(), e);
        }
    }

    private String state() {
        return "Migration " + name + " " + resources().state(Migration.class, name, "Succeeded");
    }

    private Resources resources() {
        return new Resources(target.namespace());
    }
}
