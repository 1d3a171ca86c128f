package dev.shardwright.migration.documents.worker;

import dev.shardwright.migration.documents.order.CopyOrder;
import dev.shardwright.migration.documents.order.CopyReport;
import dev.shardwright.migration.documents.order.CopyReport.State;
import dev.shardwright.migration.documents.worker.client.DocumentsException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;

/** One pod of the Job. It watches the order, works on it in another thread, and writes its report. */
public final class CopyPod implements Runnable {
    private static final Duration POLL = Duration.ofMillis(200);

    /** After a new order or state, the next one often follows at once. So the next polls have shorter pauses. */
    private static final Duration QUICK_POLL = Duration.ofMillis(40);

    private static final int QUICK_POLLS = 20;

    /** The longest pause while it cannot read its order. A pod starts before the nodes have loaded its login. */
    private static final Duration BLIND_POLL = Duration.ofMillis(500);

    /** A report in which only the counts differ is written at each fifth poll. */
    private static final int POLLS_PER_REPORT = 5;

    private final PatientCluster.Client source;
    private final PatientCluster.Client target;
    private final String controlIndex;
    private final Share share;
    private final ReadRate rate;
    private final Pauses pauses;
    private final Consumer<String> log;

    /**
     * Collects the problems of the polls. What keeps the pod from reading its order cannot be reported, so it goes to
     * the log.
     */
    private final Tally ofPolls = new Tally(CopyReport.first(0));

    private final ControlDocuments control;
    private Thread worker;
    private Tally tally;
    private CopyReport reported;
    private String logged;
    private long quietPolls;

    CopyPod(
            PatientCluster.Client source,
            PatientCluster.Client target,
            String controlIndex,
            Share share,
            ReadRate rate,
            Pauses pauses,
            Consumer<String> log) {
        this.source = source;
        this.target = target;
        this.controlIndex = controlIndex;
        this.share = share;
        this.rate = rate;
        this.pauses = pauses;
        this.log = log;
        Pauses logging = time -> {
            logOnce(ofPolls.report().problem());
            pauses.sleep(Collections.min(List.of(time, BLIND_POLL)));
        };
        this.control = new ControlDocuments(new PatientCluster("target", target, ofPolls, logging), controlIndex);
    }

    public static CopyPod connected(PodSettings settings, Consumer<String> log) {
        ReadRate rate = new ReadRate(System::nanoTime, Pauses.REAL);
        return new CopyPod(
                new LoginRenewal(settings.source(), rate::received),
                new LoginRenewal(settings.target(), bytes -> {}),
                settings.controlIndex(),
                settings.share(),
                rate,
                Pauses.REAL,
                log);
    }

    /** Polls for orders and writes reports, until its thread is interrupted. */
    @Override
    public void run() {
        try {
            for (long polls = 0; ; polls++) {
                try {
                    poll(polls % POLLS_PER_REPORT == 0);
                } catch (CopyProblem e) {
                    logOnce(e.getMessage());
                }
                pauses.pause(quietPolls++ < QUICK_POLLS ? QUICK_POLL : POLL);
            }
        } catch (CancellationException e) {
            Thread.interrupted();
            stopWorker();
        }
    }

    private void poll(boolean withCounts) {
        Optional<CopyOrder> order = control.read(CopyOrder.ID, CopyOrder.class);
        if (order.isEmpty()) {
            return;
        }
        rate.limit(order.get().maxBytesPerSec(), share.pods());
        if (tally == null || order.get().number() > tally.report().order()) {
            begin(order.get());
        }
        CopyReport report = tally.report();
        boolean hasNews = reported == null
                || reported.order() != report.order()
                || reported.state() != report.state()
                || !reported.requests().equals(report.requests());
        if (hasNews) {
            quietPolls = 0;
        }
        if (hasNews || (withCounts && !report.equals(reported))) {
            control.write(CopyReport.id(share.pod()), report);
            reported = report;
            logOnce("Order " + report.order() + ": " + report.state()
                    + (report.problem() == null ? "" : ". " + report.problem()));
        }
    }

    private void begin(CopyOrder order) {
        stopWorker();
        Tally fresh = new Tally(control.read(CopyReport.id(share.pod()), CopyReport.class)
                .filter(report -> report.order() == order.number())
                .orElse(CopyReport.first(order.number())));
        tally = fresh;
        PatientCluster to = new PatientCluster("target", target, fresh, pauses);
        CopyContext context = new CopyContext(
                order.number(),
                new PatientCluster("source", source, fresh, pauses),
                to,
                new ControlDocuments(to, controlIndex),
                share,
                fresh,
                new Workers(),
                rate,
                pauses,
                log);
        worker = Thread.ofPlatform().daemon().name("order").start(() -> work(order, context));
    }

    private void work(CopyOrder order, CopyContext context) {
        try {
            for (int failures = 1; context.tally().report().state() != State.Done; failures++) {
                if (!attempt(order, context)) {
                    pauses.pause(PatientCluster.RETRIES.after(failures));
                }
            }
        } catch (CancellationException e) {
            log.accept("Order " + order.number() + " is left.");
        }
    }

    private static boolean attempt(CopyOrder order, CopyContext context) {
        try {
            new OrderRun(order, context).run();
            context.tally().done();
            return true;
        } catch (CancellationException e) {
            throw e;
        } catch (CopyProblem e) {
            context.tally().failed(e);
        } catch (DocumentsException e) {
            context.tally().failed(new CopyProblem(State.Waiting, e.getMessage()));
        } catch (RuntimeException | StackOverflowError e) {
            context.tally().failed(new CopyProblem(State.Waiting, "The pod has an internal error: " + e));
        }
        return false;
    }

    private void stopWorker() {
        if (worker == null) {
            return;
        }
        worker.interrupt();
        try {
            worker.join();
        } catch (InterruptedException e) {
            throw Pauses.cancelled();
        }
    }

    private void logOnce(String line) {
        if (line != null && !line.equals(logged)) {
            logged = line;
            log.accept(line);
        }
    }
}
