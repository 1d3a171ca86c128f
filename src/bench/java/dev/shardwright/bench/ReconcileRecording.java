package dev.shardwright.bench;

import dev.shardwright.e2e.harness.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import jdk.jfr.consumer.EventStream;
import jdk.jfr.consumer.RecordedEvent;

/** The time and duration of each reconcile, from the flight recorder of the operator. */
final class ReconcileRecording implements AutoCloseable {
    private static final String EVENT = "dev.shardwright.Reconcile";
    private static final String VARIABLE = "JAVA_TOOL_OPTIONS";
    private static final String REPOSITORY = "/tmp/reconciles";

    /** The flight recorder flushes its events once per second. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Queue<Reconcile> reconciles = new ConcurrentLinkedQueue<>();
    private final EventStream stream;
    private final Runnable afterwards;

    private ReconcileRecording(Path repository, Runnable afterwards) {
        this.afterwards = afterwards;
        try {
            stream = EventStream.openRepository(folder(repository));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        stream.setReuse(false);
        stream.onEvent(EVENT, event -> reconciles.add(reconcile(event)));
        stream.startAsync();
    }

    private record Reconcile(String cluster, Instant ended, double milliseconds, long thread) {}

    /** Restarts the operator with a recording of its reconciles, and streams that recording. */
    static ReconcileRecording of(Installation installation) {
        installation.operator().with(VARIABLE, String.join(" ", options(Path.of(REPOSITORY))));
        return new ReconcileRecording(
                installation.process().file(REPOSITORY),
                () -> installation.operator().with(VARIABLE, null));
    }

    /** Streams the recording of a process that was started with {@link #options}. */
    static ReconcileRecording in(Path repository) {
        return new ReconcileRecording(repository, () -> {});
    }

    /** The options with which Java records only reconciles. */
    static String[] options(Path repository) {
        return new String[] {
            "-XX:FlightRecorderOptions:repository=" + repository,
            "-XX:StartFlightRecording:settings=none,+" + EVENT + "#enabled=true"
        };
    }

    /** Each process has its own folder in the repository. */
    private static Path folder(Path repository) throws IOException {
        try (Stream<Path> folders = Files.list(repository)) {
            return folders.filter(Files::isDirectory).findFirst().orElseThrow();
        }
    }

    private static Reconcile reconcile(RecordedEvent event) {
        return new Reconcile(
                event.getString("name"),
                event.getEndTime(),
                event.getDuration().toNanos() / 1e6,
                event.getThread().getOSThreadId());
    }

    /** The Linux ids of the threads that have run a reconcile. */
    Set<Long> threads() {
        return reconciles.stream().map(Reconcile::thread).collect(Collectors.toSet());
    }

    /** The durations in milliseconds of the reconciles of the wanted clusters that ended in this period. */
    List<Double> between(Instant from, Instant to, Predicate<String> wanted) {
        Waiting.until("a recorded reconcile after the end of the period", TIMEOUT, () -> "", () -> reconciles.stream()
                .anyMatch(reconcile -> reconcile.ended().isAfter(to)));
        return reconciles.stream()
                .filter(reconcile -> wanted.test(reconcile.cluster()))
                .filter(reconcile ->
                        !reconcile.ended().isBefore(from) && !reconcile.ended().isAfter(to))
                .map(Reconcile::milliseconds)
                .toList();
    }

    @Override
    public void close() {
        stream.close();
        afterwards.run();
    }
}
