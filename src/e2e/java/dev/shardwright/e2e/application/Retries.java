package dev.shardwright.e2e.application;

import dev.shardwright.e2e.application.Server.StatusException;
import dev.shardwright.e2e.application.Tally.Count;
import java.io.IOException;

/** Repeats a request after a temporary error, if the application follows the advice. */
final class Retries {
    private static final int MOST = 8;
    private static final long FIRST_PAUSE_MILLIS = 100;

    private Retries() {}

    interface Attempt<T> {
        T run() throws IOException;
    }

    static <T> T of(Tally tally, Attempt<T> attempt) throws IOException, InterruptedException {
        int allowed = tally.style() == Style.Advised ? MOST : 0;
        for (int retries = 0; retries < allowed; retries++) {
            try {
                return attempt.run();
            } catch (IOException e) {
                if (e instanceof StatusException refusal && !refusal.isTemporary()) {
                    throw e;
                }
                tally.fault(Count.Retries, e.toString());
                Thread.sleep(FIRST_PAUSE_MILLIS << retries);
            }
        }
        return attempt.run();
    }
}
