package dev.shardwright.server.backup;

import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.server.UserResources;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;

/** Adds runs to a schedule, so that a test decides when they happen, and waits for no full minute. */
public record RequestedRuns(UserResources resources, String schedule) {
    /** The times of such a schedule. With frequent ones it would run, or if suspended, soon report missed runs. */
    public static final String LEAP_DAY = "0 3 29 2 *";

    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** Takes a snapshot of the whole cluster. Returns the name of its Snapshot when the schedule reports the success. */
    public String run(String repository) {
        return run(repository, List.of());
    }

    /** @param indices the patterns in the template of the schedule. None stands for the whole cluster */
    public String run(String repository, List<String> indices) {
        Instant due = resources.now().truncatedTo(ChronoUnit.SECONDS);
        while (resources.find(Snapshot.class, name(due)).isPresent()) {
            due = due.plusSeconds(1);
        }
        String name = name(due);
        resources.apply("""
                apiVersion: shardwright.dev/v1alpha1
                kind: Snapshot
                metadata:
                  name: %s
                  labels: {shardwright.dev/schedule: %s}
                  annotations: {shardwright.dev/scheduled-at: "%s", shardwright.dev/default-deletion-policy: Retain}
                spec: %s
                """.formatted(name, schedule, due, spec(repository, indices)));
        resources.until("the run " + name, () -> resources
                .get(SnapshotSchedule.class, schedule)
                .getStatus()
                .lastSuccess()
                .name()
                .equals(name));
        return name;
    }

    /** The spec of a Snapshot, as one line of YAML. */
    public static String spec(String repository, List<String> indices) {
        return "{repositoryRef: {name: %s}%s}"
                .formatted(repository, indices.isEmpty() ? "" : ", indices: ['" + String.join("', '", indices) + "']");
    }

    private String name(Instant due) {
        return schedule + "-" + STAMP.format(due);
    }
}
