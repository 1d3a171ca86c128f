package dev.shardwright.cli.restore;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.base.kubernetes.RestoreOptions;
import dev.shardwright.cli.backup.ClusterRepositories;
import dev.shardwright.cli.backup.NewResource;
import dev.shardwright.cli.change.DryRunValue;
import dev.shardwright.cli.kubectl.KubectlCall;
import dev.shardwright.cli.kubectl.KubectlCommand;
import dev.shardwright.cli.kubectl.OwnKind;
import dev.shardwright.cli.kubectl.ResourceName;
import dev.shardwright.cli.kubectl.StoredResource;
import dev.shardwright.cli.terminal.CommandFailure;
import dev.shardwright.cli.terminal.Computer;
import dev.shardwright.cli.terminal.Printable;
import dev.shardwright.cli.terminal.ShellWords;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The command {@code restore}. A Restore with spec.dryRun finds the snapshot and the obstacles. A second one names that snapshot, so
 * a newer one changes nothing.
 */
@Command(
        customSynopsis = "kubectl shardwright restore NAME INDEX...",
        description = {
            "It lists the snapshots with their numbers of documents, restores the newest one, and waits until the documents are counted.",
            "If an earlier snapshot has much more data, it asks which one you want. Without a terminal, it then restores nothing.",
            "An INDEX can be a pattern in quotation marks, such as 'logs-*', but no alias. No lifecycle deletes restored indices until"
                    + " you run the command that is printed at the end.",
            "After the loss of a whole cluster, apply its manifests again: with spec.restoreFrom, it restores itself."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  kubectl shardwright restore search orders",
            "  kubectl shardwright restore search orders --replace",
            "  kubectl shardwright restore search orders --before 24h --to orders-yesterday",
            "  kubectl shardwright restore search 'logs-*' users --to 'copy-*'"
        })
public final class RestoreIndicesCommand extends KubectlCommand {
    private static final List<String> RESTORED = List.of("Verified", "PartlyVerified", "NotVerified");

    @Option(
            names = "--before",
            paramLabel = "TIME",
            description =
                    "the newest snapshot before this time: 90m, 24h or 7d ago, 2026-11-22 (at 00:00) or 2026-11-22T09:30. Without a zone, it is UTC")
    String before;

    @Option(
            names = "--snapshot",
            paramLabel = "SNAPSHOT",
            description = "this snapshot, by its name in the repository or that of its Snapshot")
    String snapshot;

    @Option(
            names = "--to",
            paramLabel = "NEW",
            description = "restore under this name. A * in it stands for the old name")
    String to;

    @Option(
            names = "--replace",
            description =
                    "replace an existing index, and keep its documents in a copy. It refuses writes until that copy and its replica exist")
    boolean replaces;

    @Option(
            names = "--no-aliases",
            description = "restore no aliases. By default, only those that other indices use now are left out")
    boolean withoutAliases;

    @Option(
            names = "--repository",
            paramLabel = "REPOSITORY",
            description = "the SnapshotRepository, if the cluster has several")
    String repository;

    @Option(
            names = "--unverified",
            description = "do not count the documents: for a snapshot of another tool, which has no counts")
    boolean isUnverified;

    @Option(
            names = {"-y", "--yes"},
            description = "do not ask: restore the newest snapshot, even if an earlier one has much more data")
    boolean takesNewest;

    @Option(
            names = "--dry-run",
            converter = DryRunValue.class,
            description = "print the Restore, let the operator check it, and restore nothing")
    boolean isDryRun;

    public RestoreIndicesCommand(Computer computer) {
        super(computer, OwnKind.ElasticCluster);
    }

    @Override
    protected int run(List<String> operands) {
        ResourceName id = target();
        RestoreOptions given = options(id.name(), operands.subList(1, operands.size()));
        KubectlCall repositories = kubectl.get(OwnKind.SnapshotRepository.type());
        KubectlCall permission = kubectl.start("auth", "can-i", "--quiet", "delete", OwnKind.Restore.type());
        StoredResource cluster = kubectl.read(id);
        if (!isDryRun) {
            NewResource.requireRunning(kubectl, cluster, "restore");
        }
        RestoreOptions options = withRepository(
                given,
                ClusterRepositories.of(id.name(), repositories).only(repository).names());
        boolean mayCheck = permission.ending().succeeded();
        if (isDryRun) {
            printAndCheck(options, cluster, mayCheck);
        } else if (mayCheck) {
            restore(options);
        } else {
            throw new CommandFailure("your user needs the permissions to create and delete Restores in namespace "
                    + cluster.namespace() + ". To print a Restore for somebody else, add --dry-run");
        }
        return 0;
    }

    private RestoreOptions options(String cluster, List<String> words) {
        List<String> indices = words.stream()
                .flatMap(word -> Stream.of(word.split(",", -1)))
                .filter(index -> !index.isEmpty())
                .toList();
        if (indices.isEmpty()) {
            throw new CommandFailure(
                    "name the indices after the cluster, for example: " + kubectl.advised("restore", cluster, "orders")
                            + "\nTo see what the snapshots have: " + kubectl.advised("snapshots", cluster));
        }
        if (before != null && snapshot != null) {
            throw new CommandFailure("--before and --snapshot both choose the snapshot: leave one out");
        }
        RestoreOptions options = new RestoreOptions(
                cluster,
                indices,
                repository,
                snapshot,
                before == null ? null : BeforeTime.of(before),
                to,
                replaces,
                withoutAliases,
                isUnverified);
        if (to != null && !to.contains("*") && !options.isOneIndex()) {
            throw new CommandFailure("several indices cannot all get the name " + to
                    + ". Write a * for the old name, for example: --to " + ShellWords.quoted(to + "-*"));
        }
        if (before != null) {
            computer.warn("Only snapshots that had ended at " + options.before() + " count. Z is UTC.");
        }
        return options;
    }

    private RestoreOptions withRepository(RestoreOptions options, List<String> names) {
        if (names.size() == 1) {
            return options.withRepository(names.getFirst());
        }
        return Optional.ofNullable(snapshot)
                .flatMap(this::snapshotCalled)
                .map(StoredResource::repositoryName)
                .filter(names::contains)
                .map(options::withRepository)
                .orElseThrow(
                        () -> new CommandFailure(options.cluster() + " has several SnapshotRepositories. Choose one:"
                                + names.stream()
                                        .map(name -> line(options.withRepository(name)))
                                        .collect(Collectors.joining())));
    }

    /**
     * Does a dry run: lets the operator check the Restore if that is possible, and prints its manifest. Only the
     * manifest goes to standard output, so it can be saved or applied.
     */
    private void printAndCheck(RestoreOptions options, StoredResource cluster, boolean mayCheck) {
        NewResource manifest = CreatedRestores.resource(kubectl, "restore", options, false);
        if (!mayCheck || cluster.hibernates()) {
            manifest.validate();
            computer.warn("The restore was not checked, because "
                    + (mayCheck ? "the cluster is stopped." : "you may not create and delete Restores."));
            manifest.print();
            return;
        }
        try (CreatedRestores restores = new CreatedRestores(kubectl, options.cluster(), computer::warn)) {
            StoredResource checked = restores.check(options);
            computer.terminal().err().print(new RestoreScreen(kubectl, checked).candidates());
            requirePossible(checked, "the operator would refuse this Restore: ");
            computer.warn("The restore is possible now, from snapshot "
                    + Printable.message(checked.status(RestoreStatus.class).snapshot()) + ".");
        } finally {
            manifest.print();
        }
    }

    private void restore(RestoreOptions options) {
        String refused = "nothing was restored: ";
        try (CreatedRestores restores = new CreatedRestores(kubectl, options.cluster(), computer::print)) {
            StoredResource checked = restores.check(options);
            computer.terminal().out().print(new RestoreScreen(kubectl, checked).candidates());
            requirePossible(checked, refused);
            RestoreOptions chosen = options.withSnapshot(choose(options, checked.status(RestoreStatus.class)));
            computer.print("Restoring from snapshot " + Printable.message(chosen.snapshot()) + ".");
            StoredResource ended = restores.restore(chosen);
            RestoreScreen screen = new RestoreScreen(kubectl, ended);
            if (!ended.isTrue("Succeeded") || !RESTORED.contains(ended.reason("Succeeded"))) {
                throw new CommandFailure(
                        CreatedRestores.hasStarted(ended)
                                ? "Restore " + ended.id().name() + " has failed: " + screen.result()
                                : refused + screen.refusal(isDryRun));
            }
            computer.print("Restored: " + screen.result());
        }
    }

    private void requirePossible(StoredResource checked, String prefix) {
        if (!checked.isTrue("Succeeded") || !checked.reason("Succeeded").equals("DryRun")) {
            throw new CommandFailure(prefix + new RestoreScreen(kubectl, checked).refusal(isDryRun));
        }
    }

    /** The snapshot that the operator has chosen, or the fuller one if the user wants that. */
    private String choose(RestoreOptions options, RestoreStatus checked) {
        String newest = checked.snapshot();
        if (checked.fuller() == null || takesNewest) {
            return newest;
        }
        String fuller = checked.fuller().snapshot();
        String answer = computer.hasKeyboard() ? ask(fuller, newest) : "";
        return switch (answer) {
            case "1" -> fuller;
            case "2" -> newest;
            default ->
                throw new CommandFailure(
                        "nothing was restored, because the newest snapshot may have been taken after a deletion."
                                + "\nFor the snapshot with more data:" + line(options.withSnapshot(fuller))
                                + "\nFor the newest one:" + line(options.withSnapshot(newest)));
        };
    }

    private String ask(String fuller, String newest) {
        computer.terminal()
                .err()
                .print("Which snapshot do you want to restore?\n  1  " + Printable.message(fuller)
                        + ", which has more data\n  2  " + Printable.message(newest) + ", the newest\nEnter 1 or 2: ");
        computer.terminal().err().flush();
        return new BufferedReader(new InputStreamReader(computer.terminal().in(), UTF_8))
                .lines()
                .findFirst()
                .orElse("")
                .strip();
    }

    private String line(RestoreOptions options) {
        return "\n  "
                + kubectl.advised(options.words(isDryRun ? List.of("--dry-run") : List.of())
                        .toArray(String[]::new));
    }
}
