package dev.shardwright.cli.status;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.HandoverStatus;
import dev.shardwright.api.KeptCopy;
import dev.shardwright.api.NodePlanStatus;
import dev.shardwright.api.RecoveryPoint;
import dev.shardwright.api.StandbyStatus;
import dev.shardwright.api.Verdict;
import dev.shardwright.api.WorkStatus;
import dev.shardwright.api.snapshot.ScheduledRun;
import dev.shardwright.api.snapshot.SnapshotScheduleStatus;
import dev.shardwright.cli.kubectl.OwnKind;
import dev.shardwright.cli.kubectl.StoredResource;
import dev.shardwright.cli.kubectl.UserKubectl;
import dev.shardwright.cli.terminal.Age;
import dev.shardwright.cli.terminal.Printable;
import dev.shardwright.cli.terminal.TextTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The screen of one cluster: its verdict, what a loss would cost, its running work, and its nodes. */
final class FirstScreen {
    private static final int LABEL_WIDTH = 16;
    private static final int BAR_WIDTH = 10;

    private final StoredResource cluster;
    private final ElasticClusterStatus status;
    private final ShownVerdict verdict;
    private final UserKubectl kubectl;
    private final List<String> lines = new ArrayList<>();

    FirstScreen(StoredResource cluster, ShownVerdict verdict, UserKubectl kubectl) {
        this.cluster = cluster;
        this.status = cluster.clusterStatus();
        this.verdict = verdict;
        this.kubectl = kubectl;
    }

    /**
     * Returns the whole screen.
     *
     * @param backups the repositories and schedules of the namespace, if the user may list them
     */
    String text(Optional<List<JsonNode>> backups, boolean isOperatorHidden) {
        add(cluster.id() + ": " + verdict.state() + after(": ", Printable.message(verdict.cause())));
        if (!verdict.command().isEmpty()) {
            lines.add("Next: " + Printable.message(verdict.command()));
        }
        lines.add("");
        String deleted = cluster.text("/metadata/deletionTimestamp");
        fact("Deleted", deleted.isEmpty() ? "" : Age.of(deleted) + " ago");
        fact("Last state", Printable.message(verdict.last()));
        fact("Elasticsearch", elasticsearch());
        addBackup(backups.orElse(List.of()));
        if (backups.isPresent() && cluster.hasStatus()) {
            fact("Last drill", lastDrill(backups.get()));
        }
        if (isOperatorHidden) {
            fact(
                    "Operator",
                    "not checked, because you may not read its Lease. If it has stopped, all of this is outdated");
        }
        section(
                "Problems of its other resources",
                status.verdict() == null
                        ? List.of()
                        : status.verdict().problems().stream()
                                .map(this::problem)
                                .toList());
        section(
                "Running",
                status.work().stream()
                        .map(FirstScreen::work)
                        .map(work -> kubectl.inContext(cluster, work))
                        .toList());
        section(
                "Kept copies of replaced indices",
                status.keptCopies().stream().map(this::keptCopy).toList());
        if (!status.plan().isEmpty()) {
            add("\n" + nodes());
        }
        return String.join("\n", lines);
    }

    private String elasticsearch() {
        String nodes = Printable.message(status.nodes());
        return Stream.of(
                        Printable.message(status.version()),
                        nodes.startsWith("0/") ? "" : after("health ", Printable.message(status.health())),
                        nodes.isEmpty() ? "" : nodes + " nodes")
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(", "));
    }

    private void addBackup(List<JsonNode> backups) {
        RecoveryPoint point = status.recoveryPoint();
        if (status.recovery() != null && status.recovery().isIn(StandbyStatus.Stage.Following)) {
            fact("Its data", StandbyData.text(status.recovery().standby()));
            return;
        }
        HandoverStatus handover = status.handover();
        if (handover != null && handover.stage() == HandoverStatus.Stage.Done && handover.snapshot() != null) {
            fact(
                    "A loss now",
                    "costs no confirmed write: the cluster has handed over with snapshot "
                            + Printable.message(handover.snapshot()));
            return;
        }
        if (point == null) {
            fact(
                    "A loss now",
                    cluster.recovers() || !cluster.hasStatus()
                            ? ""
                            : "can cost all data: the operator knows no backup of this cluster");
            return;
        }
        boolean isReadOnly = ofKind(backups, OwnKind.SnapshotRepository)
                .anyMatch(repository ->
                        repository.id().name().equals(point.repository()) && repository.isReadOnlyRepository());
        if (isReadOnly && status.recovery() != null) {
            fact("Its data", Printable.message(status.recovery().message()));
        }
        fact("A loss now", loss(point, isReadOnly));
        if (point.fuller() != null) {
            fact(
                    "Data shrank",
                    "the earlier snapshot " + Printable.message(point.fuller())
                            + " has many more documents. If that is a mistake, the command why shows how to restore them");
        }
        fact("Not in backup", point.missing() == null ? "" : RecoveryParts.text(point.missing()));
        if (Age.since(point.overdueAt()).filter(Duration::isPositive).isPresent()) {
            fact("Backup overdue", "for " + Age.of(point.overdueAt()));
        }
        factUnlessSaid("Before a loss", Printable.message(point.action()));
    }

    private static String loss(RecoveryPoint point, boolean isReadOnly) {
        String snapshot = "snapshot " + Printable.message(point.snapshot());
        String message = Printable.message(point.message());
        String age = point.startedAt() == null ? "" : " (" + snapshot + " is " + Age.of(point.startedAt()) + " old)";
        if (point.outcome() == RecoveryPoint.Outcome.Restores && point.startedAt() != null) {
            return isReadOnly
                    ? "costs all writes that no snapshot has, because esrepo/" + point.repository() + " is read-only"
                            + age
                    : "costs the writes of the last " + Age.of(point.startedAt()) + " (" + snapshot + " in esrepo/"
                            + point.repository() + ")";
        }
        if (point.outcome() == RecoveryPoint.Outcome.StartsEmpty) {
            return "is not recovered by itself" + age + after(": ", message);
        }
        if (point.outcome() == RecoveryPoint.Outcome.Stops) {
            return "needs your choice" + age + after(": ", message);
        }
        return message.isEmpty() ? "has an unknown cost" : message;
    }

    private String lastDrill(List<JsonNode> backups) {
        List<String> repositories = ofKind(backups, OwnKind.SnapshotRepository)
                .filter(repository ->
                        repository.clusterName().equals(cluster.id().name()))
                .map(repository -> repository.id().name())
                .toList();
        String passed = "";
        String failed = "";
        String failedIn = "";
        for (StoredResource schedule : ofKind(backups, OwnKind.SnapshotSchedule).toList()) {
            if (repositories.contains(schedule.repositoryName())) {
                SnapshotScheduleStatus drills = schedule.status(SnapshotScheduleStatus.class);
                String proof = time(drills.lastProof());
                String failure = time(drills.lastFailedDrill());
                passed = proof.compareTo(passed) > 0 ? proof : passed;
                if (failure.compareTo(failed) > 0) {
                    failed = failure;
                    failedIn = schedule.id().name();
                }
            }
        }
        String lastPass = passed.isEmpty() ? "" : "passed " + Age.of(passed) + " ago";
        if (failed.compareTo(passed) > 0) {
            return "failed or was skipped " + Age.of(failed) + " ago (essched/" + failedIn + ")"
                    + after("; one ", lastPass);
        }
        return passed.isEmpty() ? "never" : lastPass;
    }

    private static String time(ScheduledRun run) {
        return run == null ? "" : Objects.toString(run.at(), "");
    }

    private static Stream<StoredResource> ofKind(List<JsonNode> resources, OwnKind kind) {
        return resources.stream()
                .filter(resource -> resource.path("kind").asText().equals(kind.name()))
                .map(resource -> StoredResource.of(kind, resource));
    }

    private String problem(Verdict.Problem problem) {
        String message = Printable.message(problem.message());
        return problem.resource()
                + after(" -n ", Printable.message(problem.namespace()))
                + after(": ", Printable.message(problem.reason()))
                + (isSaid(message) ? "" : kubectl.inContext(cluster, ": " + message));
    }

    private String keptCopy(KeptCopy copy) {
        return Printable.message(copy.name()) + ", " + copy.size() + "\n    To delete it: "
                + kubectl.inContext(cluster, Printable.message(copy.deleteCommand()));
    }

    private static String work(WorkStatus work) {
        int done = work.percent() == null ? 0 : Math.clamp(work.percent() / BAR_WIDTH, 0, BAR_WIDTH);
        return (work.percent() == null ? "" : "[" + "#".repeat(done) + "-".repeat(BAR_WIDTH - done) + "] ")
                + (work.resource() == null ? "" : work.resource() + ": ")
                + Printable.message(work.message());
    }

    private String nodes() {
        boolean hasNotes = status.plan().stream().anyMatch(node -> !note(node).isEmpty());
        TextTable table = new TextTable("NODE", "STATE", "ROLES", "MASTER", "RESTARTS", "DISK", hasNotes ? "NOTE" : "");
        for (NodePlanStatus node : status.plan()) {
            String watermark = node.diskWatermark() == null ? "" : ", at " + node.diskWatermark() + " watermark";
            table.add(
                    node.node(),
                    Objects.toString(node.state(), "-"),
                    node.roles().isEmpty() ? "-" : String.join(",", node.roles()),
                    Boolean.TRUE.equals(node.master()) ? "elected" : "-",
                    Objects.toString(node.restarts(), "-"),
                    node.diskPercent() == null ? "-" : node.diskPercent() + " %" + watermark,
                    note(node));
        }
        return table.text();
    }

    private static String note(NodePlanStatus node) {
        String change = Boolean.TRUE.equals(node.changed()) ? "has the change" : "";
        if (node.intent() != null && node.intent() != NodePlanStatus.Intent.Keep) {
            change = node.intent() + after(", blocked by ", Printable.message(node.blockedBy()));
        }
        String message = Printable.message(node.message());
        return change.isEmpty() ? message : change + after(": ", message);
    }

    /** Whether the verdict is about this message. The command why shows it with its remedies. */
    private boolean isSaid(String text) {
        Verdict stored = status.verdict();
        return text.isEmpty()
                || (stored != null
                        && text.equals(
                                Printable.message(stored.message() == null ? stored.cause() : stored.message())));
    }

    private void factUnlessSaid(String label, String value) {
        fact(label, isSaid(value) ? "" : value);
    }

    private void fact(String label, String value) {
        if (!value.isEmpty()) {
            add(TextTable.padded(label, LABEL_WIDTH) + value);
        }
    }

    private void section(String title, List<String> items) {
        if (!items.isEmpty()) {
            lines.add("\n" + title + ":\n  " + String.join("\n  ", items));
        }
    }

    private void add(String line) {
        lines.add(kubectl.inContext(cluster, line));
    }

    /** The text after its prefix; nothing if it is empty. */
    private static String after(String prefix, String text) {
        return text.isEmpty() ? "" : prefix + text;
    }
}
