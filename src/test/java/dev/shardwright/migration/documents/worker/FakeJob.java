package dev.shardwright.migration.documents.worker;

import static dev.shardwright.migration.documents.worker.FakeDocuments.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.shardwright.base.util.Json;
import dev.shardwright.migration.documents.order.CopyOrder;
import dev.shardwright.migration.documents.order.CopyOrder.IndexCopy;
import dev.shardwright.migration.documents.order.CopyOrder.Task;
import dev.shardwright.migration.documents.order.CopyReport;
import dev.shardwright.migration.documents.order.CopyReport.State;
import dev.shardwright.migration.documents.order.Histories;
import dev.shardwright.migration.documents.order.LayoutRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/** Real pods as threads, between two clusters in memory. Their pauses are a hundred times shorter. */
final class FakeJob implements AutoCloseable {
    static final String FROM = "orders";
    static final String TO = "copy";
    static final String CONTROL = "control";

    final FakeDocuments source = new FakeDocuments();
    final FakeDocuments target = new FakeDocuments();
    final List<String> log = new CopyOnWriteArrayList<>();
    boolean tracksChanges = true;

    /** The clock of each thread of a pod. Only a test moves it, so the speed of the machine changes nothing. */
    private final ThreadLocal<Duration> clock = ThreadLocal.withInitial(() -> Duration.ZERO);

    private final Pauses pauses = new Pauses() {
        @Override
        public void sleep(Duration time) throws InterruptedException {
            Thread.sleep(time.dividedBy(100));
            if (holdsPolls && Arrays.asList(pods).contains(Thread.currentThread())) {
                pollsAreHeld.countDown();
                new CountDownLatch(1).await();
            }
        }

        @Override
        public long nanoTime() {
            return clock.get().toNanos();
        }
    };

    private final Thread[] pods;
    private final Map<String, Histories> histories = new HashMap<>();
    private final CountDownLatch pollsAreHeld = new CountDownLatch(1);
    private volatile boolean holdsPolls;
    private int order;

    FakeJob(int pods, int sourceShards, int targetShards) {
        this.pods = new Thread[pods];
        source.create(FROM, sourceShards);
        target.create(TO, targetShards);
        target.create(CONTROL, 1);
        IntStream.range(0, pods).forEach(this::start);
    }

    private void start(int pod) {
        ReadRate rate = new ReadRate(System::nanoTime, pauses);
        Share share = new Share(pod, pods.length);
        pods[pod] = Thread.ofPlatform()
                .start(new CopyPod(() -> source, () -> target, CONTROL, share, rate, pauses, log::add));
    }

    /** The pod makes no further request, and its successor knows only the control index. */
    void kill(int pod) {
        stop(pod);
        start(pod);
    }

    private void stop(int pod) {
        pods[pod].interrupt();
        await().dontCatchUncaughtExceptions()
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(1))
                .until(() -> !pods[pod].isAlive());
    }

    /** From now on, the only pod does not look for a new order. */
    void holdPolls() {
        holdsPolls = true;
        await().dontCatchUncaughtExceptions().until(() -> pollsAreHeld.getCount() == 0);
    }

    /** Lets the request of the calling thread take this long. */
    void takes(Duration time) {
        clock.set(clock.get().plus(time));
    }

    void fill(int documents) {
        IntStream.range(0, documents).forEach(i -> source.put(FROM, key("d" + i), "{\"n\":" + i + "}"));
    }

    FakeJob order(Task task) {
        Histories now = new Histories(tracksChanges ? source.historyOf(FROM) : null, target.historyOf(TO));
        return order(
                task,
                List.of(new IndexCopy(
                        FROM,
                        source.uuidOf(FROM),
                        source.shardsOf(FROM),
                        tracksChanges,
                        TO,
                        target.uuidOf(TO),
                        false,
                        takeMappings(),
                        histories.computeIfAbsent(target.uuidOf(TO), first -> now))));
    }

    FakeJob order(Task task, List<IndexCopy> indices) {
        target.put(CONTROL, key(CopyOrder.ID), Json.text(new CopyOrder(++order, task, null, indices)));
        return this;
    }

    private String takeMappings() {
        target.mappings.set(source.mappings.get());
        return target.mappings.toString();
    }

    /** Does what the operator does for the requests of the pods. */
    private List<CopyReport> answered(List<CopyReport> reports) {
        for (CopyReport report : reports) {
            for (LayoutRequest request : report.requests()) {
                takeMappings();
                target.put(CONTROL, key(request.id()), Json.text(request));
            }
        }
        return reports;
    }

    List<CopyReport> reports() {
        List<CopyReport> reports = new ArrayList<>();
        Map<?, String> control = target.content(CONTROL);
        for (int pod = 0; pod < pods.length; pod++) {
            Json.read(control.getOrDefault(key(CopyReport.id(pod)), "null"), CopyReport.class)
                    .filter(report -> report.order() == order)
                    .ifPresent(reports::add);
        }
        return reports;
    }

    private List<CopyReport> awaitReports(Predicate<List<CopyReport>> wanted) {
        return await().dontCatchUncaughtExceptions()
                .atMost(Duration.ofSeconds(30))
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(2))
                .until(() -> answered(reports()), wanted);
    }

    FakeJob done() {
        awaitReports(this::areDone);
        return this;
    }

    /** Waits until a long order is done. Only each of its rounds has a deadline, so a slow machine changes nothing. */
    void doneWithin(int mostRounds, IntSupplier rounds) {
        List<CopyReport> reports = List.of();
        while (!areDone(reports)) {
            int before = rounds.getAsInt();
            assertThat(before).as("rounds").isLessThanOrEqualTo(mostRounds);
            reports = awaitReports(all -> areDone(all) || rounds.getAsInt() > before);
        }
    }

    private boolean areDone(List<CopyReport> reports) {
        return reports.size() == pods.length && reports.stream().allMatch(one -> one.state() == State.Done);
    }

    /** Waits until the pods have sent so many more requests to the target. */
    void awaitRequests(int more) {
        long wanted = target.requests.get() + more;
        for (long sent = wanted - more; sent < wanted; sent = target.requests.get()) {
            long before = sent;
            await().dontCatchUncaughtExceptions()
                    .pollInSameThread()
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> target.requests.get() > before);
        }
    }

    /** Waits until a pod reports this state, and returns its problem. */
    String problem(State state) {
        Predicate<CopyReport> has = report -> report.state() == state;
        return awaitReports(all -> all.stream().anyMatch(has)).stream()
                .filter(has)
                .findFirst()
                .orElseThrow()
                .problem();
    }

    long sum(ToLongFunction<CopyReport> count) {
        return reports().stream().mapToLong(count).sum();
    }

    void assertEqual() {
        assertThat(target.content(TO)).isEqualTo(source.content(FROM));
        assertThat(target.versions(TO)).isEqualTo(source.versions(FROM));
    }

    @Override
    public void close() {
        IntStream.range(0, pods.length).forEach(this::stop);
    }
}
