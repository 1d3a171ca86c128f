package dev.shardwright.bench;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.snapshot.RecoveryChoice;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.TestNamespace;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Watches the only recovery of a namespace, and prints each step with its time. Create it right before the apply. */
public final class RecoveryTimeline implements AutoCloseable {
    private enum Phase {
        FORMING("until the status has the UUID of the cluster"),
        CHOOSING("until the Restore exists"),
        RESTORING("until it has succeeded"),
        OPENING("until the first answer");

        private final String end;

        Phase(String end) {
            this.end = end;
        }
    }

    private final Map<Phase, Instant> ends = new ConcurrentHashMap<>();
    private final Map<String, String> printed = new ConcurrentHashMap<>();
    private final Watches watches;
    private final CompletableFuture<Instant> chosen = new CompletableFuture<>();
    private final Instant began;

    public RecoveryTimeline(TestNamespace namespace) {
        watches = new Watches(namespace);
        watches.add(ElasticCluster.class, this::seeCluster);
        watches.add(SnapshotRepository.class, this::seeRepository);
        watches.add(Restore.class, this::seeRestore);
        began = Instant.now();
    }

    public double secondsUntil(Instant time) {
        return FastWaiting.seconds(began, time);
    }

    /** From the formation of the cluster until its repository has chosen. The Restore also waits for all pods. */
    public double secondsOfChoice() {
        return FastWaiting.seconds(ends.get(Phase.FORMING), chosen.resultNow());
    }

    public List<Line> phases(Instant answered) {
        List<Line> lines = new ArrayList<>();
        Instant from = began;
        for (Phase phase : Phase.values()) {
            String name = phase.name().toLowerCase(Locale.ROOT);
            Instant to = ends.getOrDefault(phase, answered);
            lines.add(Line.of(name, "of that, " + name + ": " + phase.end, FastWaiting.seconds(from, to), "s"));
            from = to;
        }
        return lines;
    }

    private void seeCluster(ElasticCluster cluster) {
        if (cluster.getStatus() != null && cluster.getStatus().clusterUUID() != null) {
            ends.putIfAbsent(Phase.FORMING, Instant.now());
        }
        print(cluster, Conditions.find(cluster, "Ready"));
    }

    private void seeRepository(SnapshotRepository repository) {
        if (RecoveryChoice.in(repository).isPresent()) {
            chosen.complete(Instant.now());
        }
        print(repository, Conditions.find(repository, "Ready"));
    }

    private void seeRestore(Restore restore) {
        ends.putIfAbsent(Phase.FORMING, Instant.now());
        ends.putIfAbsent(Phase.CHOOSING, Instant.now());
        if (Conditions.isTrue(restore, "Succeeded")) {
            ends.putIfAbsent(Phase.RESTORING, Instant.now());
        }
        print(restore, Conditions.find(restore, "Succeeded"));
    }

    private void print(HasMetadata resource, Optional<Condition> condition) {
        String step = condition.map(c -> c.getReason() + ": " + c.getMessage()).orElse("created");
        if (!step.equals(printed.put(resource.getKind(), step))) {
            Console.print("  %5.1f s  %s %s".formatted(secondsUntil(Instant.now()), resource.getKind(), step));
        }
    }

    @Override
    public void close() {
        watches.close();
    }
}
