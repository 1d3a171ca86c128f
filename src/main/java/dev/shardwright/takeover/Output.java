package dev.shardwright.takeover;

import dev.shardwright.takeover.access.Time;
import dev.shardwright.takeover.objects.Json;
import dev.shardwright.takeover.plan.TakeoverRecord;
import java.io.PrintStream;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** What the command prints. Failures go to the second stream. */
record Output(PrintStream out, PrintStream err, Time time) {
    void line(String text) {
        out.println(text);
    }

    void progress(String text) {
        out.println(time.now().truncatedTo(ChronoUnit.SECONDS) + " " + text);
    }

    void list(String title, List<String> items) {
        list(out, title, items);
    }

    void resource(TakeoverRecord record) {
        out.print(Json.yaml(record.resource()));
    }

    ExitCode refuse(List<String> obstacles) {
        list(err, "Obstacles", obstacles);
        err.println("Nothing was changed.");
        return ExitCode.REFUSED;
    }

    ExitCode stop(String cause) {
        err.println("Stopped: " + cause);
        err.println("Run takeover again to move the nodes to the operator, or with --rollback to move them back.");
        return ExitCode.STOPPED;
    }

    private static void list(PrintStream stream, String title, List<String> items) {
        if (!items.isEmpty()) {
            stream.println(title + ":");
            items.forEach(item -> stream.println("- " + item));
        }
    }
}
