package dev.shardwright.bench.documents;

import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.MigrationStatus;
import dev.shardwright.api.snapshot.MigrationStatus.Phase;
import dev.shardwright.api.user.ElasticUser;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.bench.FastWaiting;
import dev.shardwright.bench.Figure;
import dev.shardwright.bench.Watches;
import dev.shardwright.e2e.harness.TestNamespace;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Records when each step of a changed mapping is first seen. It uses only what earlier releases show too. */
final class ChangeSteps implements AutoCloseable {
    private final Watches watches;
    private final Map<String, Instant> seen = new ConcurrentHashMap<>();

    ChangeSteps(TestNamespace namespace) {
        watches = new Watches(namespace);
        watches.add(Migration.class, this::ofMigration);
        watches.add(ElasticUser.class, user -> {
            note("logins declared", true);
            note(
                    "first Secret of a login",
                    user.getStatus() != null && user.getStatus().secretName() != null);
            note("first login ready", Conditions.isTrue(user, "Ready"));
        });
        watches.add(Job.class, job -> note("Job created", true));
        watches.add(
                Pod.class,
                pod -> note(
                        "pod runs",
                        pod.getMetadata().getLabels().containsKey(Labels.MIGRATION) && Readiness.isPodReady(pod)));
    }

    private void ofMigration(Migration migration) {
        note("Migration created", true);
        MigrationStatus status = Objects.requireNonNullElseGet(migration.getStatus(), MigrationStatus::none);
        note("checks passed", status.startedAt() != null);
        note("first copy compared", Conditions.isTrue(migration, "Copied"));
        note("writes blocked", status.blockedAt() != null);
        note("last changes compared", status.phase() == Phase.Switching);
        note("switched", status.phase() == Phase.Switched);
        note("cleaned up", status.phase() == Phase.Switched && status.controlIndex() == null);
    }

    private void note(String step, boolean isReached) {
        if (isReached) {
            seen.putIfAbsent(step, Instant.now());
        }
    }

    /** The steps in their order, each with its seconds after this time. */
    String since(Instant start) {
        return seen.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .map(step -> step.getKey() + " " + Figure.text(FastWaiting.seconds(start, step.getValue())))
                .collect(Collectors.joining(", "));
    }

    @Override
    public void close() {
        watches.close();
    }
}
