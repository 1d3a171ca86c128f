package dev.shardwright.migration.documents.worker;

import dev.shardwright.base.util.Backoff;
import dev.shardwright.migration.documents.order.CopyReport.State;
import dev.shardwright.migration.documents.worker.client.DocumentWrite;
import dev.shardwright.migration.documents.worker.client.DocumentsApi;
import dev.shardwright.migration.documents.worker.client.DocumentsException;
import dev.shardwright.migration.documents.worker.client.DocumentsException.Cause;
import dev.shardwright.migration.documents.worker.client.WriteResult;
import dev.shardwright.migration.documents.worker.client.WriteResult.Effect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Repeats the requests to one cluster until they succeed, with growing pauses. */
final class PatientCluster {
    static final Backoff RETRIES = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(15));

    /**
     * How many failures of a request are not reported. A single failure is usual while shards move, and is not worth a
     * report.
     */
    private static final int QUIET_FAILURES = 2;

    interface Client {
        DocumentsApi api();

        default void loginRefused() {}
    }

    private final String side;
    private final Client client;
    private final Tally tally;
    private final Pauses pauses;

    /**
     * Creates the client for one of the two clusters.
     *
     * @param side "source" or "target"
     */
    PatientCluster(String side, Client client, Tally tally, Pauses pauses) {
        this.side = side;
        this.client = client;
        this.tally = tally;
        this.pauses = pauses;
    }

    String side() {
        return side;
    }

    <T> T once(Function<DocumentsApi, T> request) {
        if (Thread.currentThread().isInterrupted()) {
            throw Pauses.cancelled();
        }
        try {
            return request.apply(client.api());
        } catch (DocumentsException e) {
            if (e.why() == Cause.LOGIN) {
                client.loginRefused();
            }
            throw e;
        }
    }

    /**
     * Sends a request about an index, and repeats it while its failure can end by itself.
     *
     * @throws DocumentsException only if the request or its answer is too large
     */
    <T> T ask(String index, Function<DocumentsApi, T> request) {
        try {
            for (int failures = 1; ; failures++) {
                try {
                    return once(request);
                } catch (DocumentsException e) {
                    switch (e.why()) {
                        case TOO_LARGE -> throw e;
                        case INDEX_GONE ->
                            throw new CopyProblem(State.Outdated, "Index " + index + " of the " + side + " is gone.");
                        case REFUSED -> throw new CopyProblem(State.Refused, about(index, e.getMessage()));
                        case LOGIN, BUSY, OTHER -> waitAfter(failures, about(index, e.getMessage()));
                    }
                }
            }
        } finally {
            tally.waitsNoLonger();
        }
    }

    String about(String index, String problem) {
        return "Index " + index + " of the " + side + ": " + problem;
    }

    private void waitAfter(int failures, String problem) {
        if (failures > QUIET_FAILURES) {
            tally.waitsFor(problem);
        }
        pauses.pause(RETRIES.after(failures));
    }

    /**
     * Sends the writes that the server has rejected again, without the others. After each rejection a request has half as
     * many, because a node with a small heap never accepts a large one. If {@link RejectionRule} gives one up, all that
     * are left have its result. A request without an answer in time counts as rejected.
     *
     * @param guard runs just before each request, and can throw
     */
    List<WriteResult> write(String index, List<DocumentWrite> writes, Consumer<DocumentsApi> guard) {
        WriteResult[] results = new WriteResult[writes.size()];
        List<Integer> open =
                new ArrayList<>(IntStream.range(0, writes.size()).boxed().toList());
        AtomicInteger portion = new AtomicInteger(writes.size());
        while (!open.isEmpty()) {
            AtomicInteger triesAlone = new AtomicInteger();
            ask(index, api -> {
                guard.accept(api);
                List<Integer> sent = open.subList(0, Math.min(portion.get(), open.size()));
                int tries = sent.size() == 1 ? triesAlone.incrementAndGet() : 0;
                send(api, index, writes, sent, results);
                if (sent.isEmpty()) {
                    return true;
                }
                WriteResult rejection = results[sent.getFirst()];
                if (RejectionRule.givesUp(writes.get(sent.getFirst()), rejection, tries)) {
                    open.forEach(position -> results[position] = rejection);
                    open.clear();
                    return true;
                }
                portion.set(Math.max(1, portion.get() / 2));
                throw new DocumentsException(Cause.BUSY, rejection.error());
            });
            portion.set(Math.min(writes.size(), portion.get() + 1 + portion.get() / 8));
        }
        return List.of(results);
    }

    /** Sends the writes at these positions, stores their results, and removes the positions whose result is final. */
    private static void send(
            DocumentsApi api,
            String index,
            List<DocumentWrite> writes,
            List<Integer> positions,
            WriteResult[] results) {
        List<WriteResult> answers;
        try {
            answers = api.write(index, positions.stream().map(writes::get).toList());
        } catch (DocumentsException e) {
            if (e.why() != Cause.BUSY) {
                throw e;
            }
            answers = Collections.nCopies(positions.size(), new WriteResult(Effect.LATER, e.getMessage()));
        }
        for (int i = 0; i < answers.size(); i++) {
            results[positions.get(i)] = answers.get(i);
        }
        positions.removeIf(
                position -> results[position].effect() != Effect.LATER && results[position].effect() != Effect.FAILED);
    }
}
