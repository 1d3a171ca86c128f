package dev.shardwright.cli.terminal;

/** An action that runs if the process ends before it is closed, for example by Ctrl-C. */
public final class AtExit implements AutoCloseable {
    private final Thread hook;

    public AtExit(Runnable action) {
        hook = new Thread(action);
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** Runs the work, and the action only if the process ends meanwhile. */
    public static void during(Runnable work, Runnable action) {
        AtExit exit = new AtExit(action);
        try {
            work.run();
        } finally {
            exit.close();
        }
    }

    /** Whether the process is ending. Ctrl-C also ends kubectl, and that error is not worth a message. */
    public static boolean hasBegun() {
        try {
            Runtime.getRuntime().removeShutdownHook(new Thread(() -> {}));
            return false;
        } catch (IllegalStateException e) {
            return true;
        }
    }

    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The process is ending, and the action runs.
        }
    }
}
