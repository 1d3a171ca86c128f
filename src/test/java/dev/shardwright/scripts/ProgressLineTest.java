package dev.shardwright.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.scripts.ScriptRunner.Result;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In a terminal, a step shows its latest output. That never decides whether the step succeeds. */
class ProgressLineTest {
    private static final String IN_TERMINAL =
            "import os, pty, sys; sys.exit(os.waitstatus_to_exitcode(pty.spawn(sys.argv[1:])))";

    @TempDir
    private Path work;

    private ScriptRunner scripts;

    @BeforeEach
    void create() throws Exception {
        // The tr of macOS fails on a part of a character, except in the locale C.
        scripts = new ScriptRunner(work)
                .set("LC_ALL", "")
                .set("SIGNAL", work.resolve("signal").toString())
                .program("tr", """
                        [ "$LC_ALL" = C ] || { echo 'tr: Illegal byte sequence' >&2; exit 1; }
                        exec /usr/bin/tr "$@"
                        """);
    }

    @Test
    void aStepSucceedsAfterItsProgressLineHasEnded() throws Exception {
        Result result = inTerminal("""
                show_progress() { sh -c 'echo $PPID' >"$SIGNAL"; }
                outlive() { until [ -s "$SIGNAL" ] && ! kill -0 "$(cat "$SIGNAL")"; do sleep 0.05; done; }
                details pulling outlive""");

        assertThat(result.code()).isZero();
        assertThat(result.output()).doesNotContain("No such process");
    }

    @Test
    void aBrokenCharacterIsLeftOut() throws Exception {
        Result result = inTerminal("""
                printf '\\223 Preparing nodes\\n' >"$SHARDWRIGHT_LOG"
                sleep() { exit; }
                show_progress""");

        assertThat(result.output()).contains("s:  Preparing nodes").doesNotContain("Illegal");
    }

    @Test
    void aFailedStepShowsItsOutput() throws Exception {
        Result result = inTerminal("details pulling sh -c 'printf \"\\223 disk full\"; exit 1'");

        assertThat(result.code()).isNotZero();
        assertThat(result.output()).contains("disk full", "failed: pulling");
    }

    private Result inTerminal(String commands) throws Exception {
        return scripts.run(
                "python3", "-c", IN_TERMINAL, "/bin/bash", "-c", "set -euo pipefail; . dev/lib/output.sh\n" + commands);
    }
}
