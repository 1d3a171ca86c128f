package dev.shardwright.cli.backup;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.RestoreFrom;
import dev.shardwright.api.snapshot.SnapshotStatus;
import dev.shardwright.cli.change.DryRunValue;
import dev.shardwright.cli.change.ResultWait;
import dev.shardwright.cli.kubectl.KubectlCommand;
import dev.shardwright.cli.kubectl.OwnKind;
import dev.shardwright.cli.kubectl.ResourceName;
import dev.shardwright.cli.kubectl.StoredResource;
import dev.shardwright.cli.terminal.Age;
import dev.shardwright.cli.terminal.CommandFailure;
import dev.shardwright.cli.terminal.Computer;
import dev.shardwright.cli.terminal.Printable;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code backup}. */
@Command(
        customSynopsis = "kubectl shardwright backup NAME",
        description = {
            "It waits until the snapshot is complete. Without a schedule, the snapshot has the whole cluster.",
            "The retention of the schedule does not delete this snapshot, and deletes no other one because of it."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  kubectl shardwright backup search", "  kubectl shardwright backup search --schedule nightly"})
public final class BackupCommand extends KubectlCommand {
    @Option(
            names = "--schedule",
            paramLabel = "SCHEDULE",
            description = "the SnapshotSchedule, if the cluster has several. By default the one in spec.restoreFrom")
    String wantedSchedule;

    @Option(
            names = "--repository",
            paramLabel = "REPOSITORY",
            description = "the SnapshotRepository, if the cluster has several")
    String wantedRepository;

    @Option(names = "--dry-run", converter = DryRunValue.class, description = "only print the Snapshot")
    boolean isDryRun;

    public BackupCommand(Computer computer) {
        super(computer, OwnKind.ElasticCluster);
    }

    @Override
    protected int run(List<String> operands) {
        StoredResource cluster = kubectl.read(target());
        String name = cluster.id().name();
        if (!isDryRun) {
            NewResource.requireRunning(kubectl, cluster, "backup");
        }
        List<String> writable = ClusterRepositories.of(name, kubectl.get(OwnKind.SnapshotRepository.type()))
                .only(wantedRepository)
                .writable();
        if (writable.isEmpty()) {
            throw new CommandFailure(Objects.requireNonNullElse(wantedRepository, "each SnapshotRepository of " + name)
                    + " is read-only, because another cluster may write to it. Create a SnapshotRepository with a place of its own:"
                    + " docs/backups.md#set-up-a-nightly-backup");
        }
        Optional<StoredResource> schedule = schedule(cluster, writable);
        if (schedule.isEmpty() && writable.size() > 1) {
            throw new CommandFailure(name + " has no SnapshotSchedule, and several SnapshotRepositories."
                    + choice(name, "--repository", writable));
        }
        String repository = schedule.map(StoredResource::repositoryName).orElse(writable.getFirst());
        NewResource snapshot = schedule.map(this::asARun).orElseGet(() -> ofWholeCluster(name, repository));
        if (isDryRun) {
            snapshot.validate();
            snapshot.print();
        } else {
            take(
                    snapshot,
                    cluster,
                    repository,
                    schedule.map(found -> found.id().name()).orElse(""));
        }
        return 0;
    }

    private void take(NewResource snapshot, StoredResource cluster, String repository, String schedule) {
        ResourceName id = workOn(snapshot.create());
        computer.print(
                schedule.isEmpty()
                        ? "No SnapshotSchedule writes to SnapshotRepository " + repository + ". Snapshot " + id.name()
                                + " saves the whole cluster there."
                        : "Snapshot " + id.name() + " saves what SnapshotSchedule " + schedule
                                + " saves, in SnapshotRepository " + repository + ".");
        String remains = "The backup is not complete. Snapshot " + id.name()
                + " stays, and the operator continues it when the cause is corrected. To delete it: "
                + kubectl.plainAdvised("delete", "essnap", id.name());
        new ResultWait(kubectl, id, remains).until(this::isComplete, BackupCommand::progress, Optional.empty());
        if (!List.of("", repository).contains(cluster.repositoryName())
                || !List.of("", schedule).contains(scheduleOfRecovery(cluster))) {
            computer.print("A recovery does not take this snapshot, because spec.restoreFrom of " + cluster.id()
                    + " names another repository or schedule.");
        }
        computer.print("It stays until you delete it. To delete it from the repository:\n  "
                + kubectl.plainAdvised(
                        "patch",
                        "essnap",
                        id.name(),
                        "--type",
                        "merge",
                        "-p",
                        "{\"spec\": {\"deletionPolicy\": \"Delete\"}}")
                + "\n  " + kubectl.plainAdvised("delete", "essnap", id.name()));
    }

    /**
     * Chooses the schedule that the backup follows: the one in --schedule or in spec.restoreFrom, or else the only one.
     * Empty if none writes to these repositories. Fails if the user must choose.
     */
    private Optional<StoredResource> schedule(StoredResource cluster, List<String> writable) {
        String name = cluster.id().name();
        List<StoredResource> schedules =
                kubectl.get(OwnKind.SnapshotSchedule.type()).resources(OwnKind.SnapshotSchedule).stream()
                        .filter(schedule -> writable.contains(schedule.repositoryName()))
                        .toList();
        List<String> names =
                schedules.stream().map(schedule -> schedule.id().name()).toList();
        int wanted = names.indexOf(Objects.requireNonNullElse(wantedSchedule, scheduleOfRecovery(cluster)));
        if (wanted >= 0) {
            return Optional.of(schedules.get(wanted));
        }
        if (wantedSchedule != null) {
            throw new CommandFailure("no SnapshotSchedule " + wantedSchedule + " writes to "
                    + Objects.requireNonNullElse(wantedRepository, "a repository of " + name) + "."
                    + (names.isEmpty() ? "" : choice(name, "--schedule", names)));
        }
        if (names.size() > 1) {
            throw new CommandFailure(name + " has several SnapshotSchedules." + choice(name, "--schedule", names));
        }
        return schedules.stream().findFirst();
    }

    private static String scheduleOfRecovery(StoredResource cluster) {
        return cluster.restoreFrom().map(RestoreFrom::schedule).orElse("");
    }

    private String choice(String cluster, String option, List<String> values) {
        return " Choose one:"
                + values.stream()
                        .map(value -> "\n  " + kubectl.advised("backup", cluster, option, value)
                                + (isDryRun ? " --dry-run" : ""))
                        .collect(Collectors.joining());
    }

    private NewResource ofWholeCluster(String cluster, String repository) {
        ObjectNode spec = JsonNodeFactory.instance.objectNode();
        spec.putObject("repositoryRef").put("name", repository);
        return new NewResource(
                kubectl, OwnKind.Snapshot, spec.objectNode().put("generateName", cluster + "-backup-"), spec);
    }

    /**
     * Builds a Snapshot from the template of a schedule, and names it like a run. With such a name, the snapshot counts
     * where a recovery or a Restore asks for that schedule. It lacks the label of a run, so retention leaves it alone,
     * and some backups in a row do not push the older ones out.
     */
    private NewResource asARun(StoredResource schedule) {
        // It is copied as JSON, to keep the fields that only a newer operator knows.
        ObjectNode template = schedule.json().at("/spec/template").deepCopy();
        // The runs of the schedule have the names with a full minute.
        String name = schedule.id().name() + "-" + Age.stamp(Instant.now()).replaceFirst("00$", "01");
        ObjectNode spec = template.withObjectProperty("spec");
        // A run does not get this policy either: with it, deleting the namespace would delete the backup.
        if (spec.path("deletionPolicy").asText().equals("Delete")) {
            spec.remove("deletionPolicy");
        }
        return new NewResource(
                kubectl,
                OwnKind.Snapshot,
                spec.objectNode().put("name", name).setAll(template.retain("labels", "annotations")),
                spec);
    }

    private boolean isComplete(StoredResource snapshot) {
        if (snapshot.isFalse("Succeeded")) {
            throw new CommandFailure("Snapshot " + snapshot.id().name() + " has failed: "
                    + kubectl.message(snapshot, "Succeeded") + "\nTo delete it: "
                    + kubectl.plainAdvised("delete", "essnap", snapshot.id().name()));
        }
        if (snapshot.isTrue("Succeeded")) {
            computer.print("Complete: " + snapshot.message("Succeeded") + "\nIts name in the repository is "
                    + Printable.message(snapshot.status(SnapshotStatus.class).snapshot()) + ".");
        }
        return snapshot.isTrue("Succeeded");
    }

    private static String progress(StoredResource snapshot) {
        SnapshotStatus status = snapshot.status(SnapshotStatus.class);
        return (status.percent() == null
                        ? ""
                        : status.percent() + " %" + (status.eta() == null ? "" : ", about " + status.eta() + " left")
                                + ": ")
                + snapshot.message("Succeeded");
    }
}
