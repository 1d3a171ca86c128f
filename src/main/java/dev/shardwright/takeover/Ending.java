package dev.shardwright.takeover;

/** How the command ends. */
public enum Ending {
    DONE(0),
    /** Nothing was changed. */
    REFUSED(1),
    /** The takeover has begun. The same command continues it. */
    STOPPED(3);

    private final int exitCode;

    Ending(int exitCode) {
        this.exitCode = exitCode;
    }

    public int exitCode() {
        return exitCode;
    }
}
