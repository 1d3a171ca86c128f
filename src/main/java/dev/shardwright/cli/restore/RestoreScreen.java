package dev.shardwright.cli.restore;

import dev.shardwright.api.Remedy;
import dev.shardwright.api.snapshot.RestoreRefusal;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.cli.kubectl.StoredResource;
import dev.shardwright.cli.kubectl.UserKubectl;
import dev.shardwright.cli.terminal.Printable;
import dev.shardwright.cli.terminal.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shows what the status of a Restore says. */
record RestoreScreen(UserKubectl kubectl, StoredResource restore) {
    private static final int DOCUMENTS_WIDTH = 9;

    private RestoreStatus status() {
        return restore.status(RestoreStatus.class);
    }

    /** The snapshots from which the operator has chosen, and its remark. Each part ends with an empty line. */
    String candidates() {
        RestoreStatus status = status();
        TextTable table = new TextTable("SNAPSHOT", "RESOURCE", "STARTED (UTC)", "DOCUMENTS", "");
        for (RestoreStatus.Candidate candidate : status.candidates()) {
            String documents = Objects.toString(candidate.documents(), "-");
            boolean isFuller = status.fuller() != null
                    && candidate.snapshot().equals(status.fuller().snapshot());
            table.add(
                    Printable.message(candidate.snapshot()),
                    Objects.toString(candidate.resource(), "-"),
                    Objects.toString(candidate.startedAt(), "-"),
                    " ".repeat(Math.max(0, DOCUMENTS_WIDTH - documents.length())) + documents,
                    Stream.of(
                                    isFuller ? "<- much more data" : "",
                                    Boolean.TRUE.equals(candidate.chosen()) ? "<- chosen" : "",
                                    Printable.message(candidate.problem()))
                            .filter(note -> !note.isEmpty())
                            .collect(Collectors.joining(", ")));
        }
        String remark = Printable.message(
                status.fuller() == null ? status.choice() : status.fuller().message());
        return (status.candidates().isEmpty() ? "" : table.text() + "\n\n")
                + (remark.isEmpty() ? "" : remark + ".\n\n");
    }

    /**
     * Why the Restore has not started, and the remedies of the operator.
     *
     * @param isDryRun whether the user has only asked. The commands that restore then only ask too
     */
    String refusal(boolean isDryRun) {
        RestoreRefusal refusal = status().refusal();
        if (refusal == null) {
            return result();
        }
        StringBuilder text = new StringBuilder(withCommandLines(Printable.message(refusal.cause())));
        for (Remedy remedy : refusal.remedies()) {
            List<String> command = new ArrayList<>(remedy.command());
            if (isDryRun && command.indexOf("restore") == 2) {
                command.add(4, "--dry-run");
            }
            text.append('\n')
                    .append(Printable.message(remedy.description()))
                    .append(":\n  ")
                    .append(kubectl.quoted(command));
        }
        return text.toString();
    }

    String result() {
        return withCommandLines(restore.message("Succeeded"));
    }

    /** Gives each command a line without the punctuation around it, so that it can be pasted. Commands joined by && share one. */
    private String withCommandLines(String message) {
        return kubectl.withRemedies(restore, message, command -> "\n  " + command + "\n")
                .replace("\n && \n  ", " && ")
                .replaceAll(" \n|\n[.;] ?|\n (?! )", "\n")
                .stripTrailing();
    }
}
