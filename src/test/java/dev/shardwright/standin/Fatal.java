package dev.shardwright.standin;

import java.io.Serial;

/** Kibana exits with this message and this exit code. */
final class Fatal extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    private static final int UNKNOWN_KEYS = 64;
    private static final int INVALID = 78;

    private final int exitCode;

    Fatal(int exitCode, String message) {
        super(message);
        this.exitCode = exitCode;
    }

    /** A setting has a wrong value, or does not exist although its plugin does. */
    static Fatal invalid(String plugin, String setting, String reason) {
        return new Fatal(INVALID, "[config validation of [" + plugin + "]." + setting + "]: " + reason);
    }

    /** No plugin knows these settings. */
    static Fatal unknown(Iterable<String> keys) {
        return new Fatal(
                UNKNOWN_KEYS,
                "Unknown configuration key(s): \"" + String.join("\", \"", keys)
                        + "\". Check for spelling errors and ensure that expected plugins are installed.");
    }

    int exitCode() {
        return exitCode;
    }
}
