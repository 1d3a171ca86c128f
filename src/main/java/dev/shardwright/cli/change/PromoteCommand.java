package dev.shardwright.cli.change;

import com.fasterxml.jackson.databind.node.NullNode;
import dev.shardwright.api.RecoveryStatus;
import dev.shardwright.api.RestoreFrom;
import dev.shardwright.api.StandbyStatus;
import dev.shardwright.api.StandbyStatus.Stage;
import dev.shardwright.api.snapshot.RecoveryChoice;
import dev.shardwright.api.snapshot.RepositoryReason;
import dev.shardwright.api.snapshot.SnapshotRepositoryStatus;
import dev.shardwright.cli.kubectl.OwnKind;
import dev.shardwright.cli.kubectl.ResourceName;
import dev.shardwright.cli.kubectl.StoredResource;
import dev.shardwright.cli.status.StandbyData;
import dev.shardwright.cli.terminal.CommandFailure;
import dev.shardwright.cli.terminal.Computer;
import dev.shardwright.cli.terminal.Printable;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code promote}. */
@Command(
        customSynopsis = "kubectl shardwright promote NAME [--snapshot snapshot | --as-is]",
        description = {
            "It removes spec.restoreFrom.follow, and waits until the standby serves clients. This cannot be taken back.",
            "It then prints the command that lets the cluster write backups."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  kubectl shardwright promote search --dry-run", "  kubectl shardwright promote search -n shop"})
public final class PromoteCommand extends ChangingCommand {
    @Option(names = "--as-is", description = "serve the data that it has, without reading the repository")
    boolean asIs;

    @Option(
            names = "--snapshot",
            paramLabel = "SNAPSHOT",
            description = "serve exactly this snapshot, such as the one that hand-over has printed")
    String wantedSnapshot;

    public PromoteCommand(Computer computer) {
        super(computer, OwnKind.ElasticCluster);
    }

    @Override
    void request(StoredResource before) {
        if (asIs && wantedSnapshot != null) {
            throw new CommandFailure("--as-is and --snapshot exclude each other");
        }
        if (HandOverCommand.handover(before)
                .filter(status -> status.stage().blocks())
                .isPresent()) {
            throw new CommandFailure(
                    before.id() + " of " + kubectl.currentContext()
                            + " is the site that hands over. Run this command with the --context and the namespace of its standby");
        }
        StandbyStatus standby = standby(before)
                .orElseThrow(
                        () -> new CommandFailure(before.id() + " is no standby. Only a cluster that was created with"
                                + " spec.restoreFrom.follow can be promoted. See: "
                                + kubectl.advised("status", before.id().name())));
        if (standby.stage() == Stage.Promoted) {
            requireWantedData(before);
        } else {
            if (!asIs && !hasRepository(before)) {
                throw new CommandFailure("nothing was changed, because spec.restoreFrom of " + before.id()
                        + " was removed. Put it back, or serve the data that the standby has: "
                        + kubectl.advised("promote", before.id().name(), "--as-is"));
            }
            requireRunning(before);
            // These requests come first, so that no other restore starts for the removal of the field.
            if (asIs) {
                tell(ownData(before, standby));
                ask(before, StandbyStatus.PROMOTE_AS_IS, "");
            } else if (wantedSnapshot != null) {
                tell("It will serve snapshot " + wantedSnapshot + ".");
                askForSnapshot(before);
            } else {
                tell(newestBackup(before, standby));
            }
        }
        if ((isDryRun && hasRepository(before))
                || before.json().at("/spec/restoreFrom").has("follow")) {
            set(before, List.of("restoreFrom", "follow"), NullNode.getInstance());
        }
    }

    private void requireRunning(StoredResource cluster) {
        requireUnpaused(cluster, "promote");
        if (cluster.hibernates()) {
            throw new CommandFailure(cluster.id() + " is stopped. First run: "
                    + kubectl.advised("start", cluster.id().name()));
        }
    }

    /** Sets an annotation whose value begins with the UUID, so that it does not apply to a later cluster. */
    private void ask(StoredResource cluster, String annotation, String rest) {
        if (!isDryRun) {
            RequestAnnotation.set(kubectl, cluster, annotation, cluster.clusterUuid() + rest);
        }
    }

    /** The operator begins the promotion when the repository lists the snapshot. If it does not, the standby goes on following. */
    private void askForSnapshot(StoredResource cluster) {
        ask(cluster, StandbyStatus.PROMOTE_SNAPSHOT, "/" + wantedSnapshot);
        if (isDryRun) {
            return;
        }
        try {
            waitFor(cluster.id(), now -> !isFollowing(now), Optional.of(cluster));
        } catch (CommandFailure e) {
            StoredResource now = kubectl.read(cluster.id());
            if (!isFollowing(now) || !now.isTrue("Stalled")) {
                throw e;
            }
            RequestAnnotation.remove(kubectl, cluster, StandbyStatus.PROMOTE_SNAPSHOT);
            throw new CommandFailure(
                    "nothing was changed, and " + cluster.id() + " goes on following: "
                            + kubectl.message(now, "Stalled"),
                    e);
        }
    }

    private static boolean isFollowing(StoredResource cluster) {
        return standby(cluster).stream().allMatch(standby -> standby.stage() == Stage.Following);
    }

    /** Fails if the cluster was promoted with other data, for example by an earlier command or by an edit in Git. */
    private void requireWantedData(StoredResource cluster) {
        String served = standby(cluster).map(StandbyStatus::snapshot).orElse("");
        if (wantedSnapshot != null && !served.matches(Pattern.quote(wantedSnapshot) + "(-[0-9a-f]{8})?")) {
            throw new CommandFailure(cluster.id() + " was already promoted with snapshot " + served
                    + ", and lacks the later writes in " + wantedSnapshot
                    + ". Keep the old site, and see docs/disaster-recovery.md#get-a-newer-backup");
        }
    }

    /** Prints the text, in a dry run to the error stream, because its output is a manifest. */
    private void tell(String text) {
        if (isDryRun) {
            computer.warn(text);
        } else {
            computer.print(text);
        }
    }

    private String ownData(StoredResource cluster, StandbyStatus standby) {
        if (standby.snapshot() == null) {
            throw new CommandFailure("the status of " + cluster.id()
                    + " records no complete refresh, so it may have no data to serve. If it has lost its status, and you"
                    + " want its indices as they are, remove spec.restoreFrom, and set readOnly: true in the repository."
                    + " See: " + kubectl.advised("why", cluster.id().name()));
        }
        return "It will serve " + StandbyData.text(standby)
                + ".\nIt will lack all later writes, also those in newer backups.";
    }

    /**
     * Describes the backup that the promotion will restore. Fails if the repository has not been read, or has no backup
     * to take, so that nothing is changed while it is known that the promotion would only wait.
     */
    private String newestBackup(StoredResource cluster, StandbyStatus standby) {
        StoredResource repository = kubectl.read(repository(cluster));
        Optional<RecoveryChoice> choice = Optional.ofNullable(
                repository.status(SnapshotRepositoryStatus.class).recovery());
        String snapshot = choice.map(RecoveryChoice::snapshot).orElse("");
        boolean isRead = choice.map(RecoveryChoice::observedGeneration)
                .filter(read -> read.toString().equals(repository.text("/metadata/generation")))
                .isPresent();
        if (!isRead || snapshot.isEmpty()) {
            String stop = Printable.message(choice.map(RecoveryChoice::message).orElse(""));
            String why = isRead
                    ? "has no backup to take: " + (stop.isEmpty() ? "it is empty" : stop)
                    : "has not been read: " + repository.message("Ready");
            throw new CommandFailure("nothing was changed, because " + repository.id() + " " + why
                    + (standby.snapshot() == null
                            ? ""
                            : "\nThe standby has " + StandbyData.text(standby) + ".\nTo serve that: "
                                    + kubectl.advised("promote", cluster.id().name(), "--as-is")));
        }
        return "It will serve "
                + StandbyData.snapshot(
                        snapshot, choice.map(RecoveryChoice::startedAt).orElse(""))
                + ", or a newer backup if one has just ended.\nIt will lack all writes that the first site has accepted since then.";
    }

    @Override
    void finish(StoredResource before) {
        waitFor(before.id(), this::serves, Optional.of(before));
        StoredResource after = kubectl.read(before.id());
        requireWantedData(after);
        computer.print(before.id() + " serves clients: "
                + Printable.message(recovery(after).map(RecoveryStatus::message).orElse("")));
        if (!hasRepository(before)) {
            return;
        }
        ResourceName repository = repository(before);
        if (!kubectl.read(repository).isReadOnlyRepository() && !asIs) {
            waitFor(repository, now -> now.isTrue("Ready") || now.isFalse("Ready"), Optional.empty());
        }
        computer.print(aboutBackups(kubectl.read(repository)));
    }

    private boolean serves(StoredResource now) {
        Stage stage = standby(now).map(StandbyStatus::stage).orElse(Stage.Promoting);
        requireKept(
                stage != Stage.Following
                        || now.restoreFrom().filter(RestoreFrom::follows).isEmpty(),
                now,
                "restoreFrom.follow");
        // A cluster that serves what it has can be red.
        if (stage == Stage.Promoted && !List.of("Standby", "Recovering").contains(now.reason("Ready"))) {
            return true;
        }
        requireRunning(now);
        return false;
    }

    private String aboutBackups(StoredResource repository) {
        if (repository.isReadOnlyRepository()) {
            return "It takes no backups, because " + repository.id() + " is read-only.";
        }
        if (repository.isTrue("Ready")) {
            return "It writes its backups to " + repository.id() + ".";
        }
        return repository.reason("Ready").equals(RepositoryReason.SecondWriter.name())
                ? "It takes no backups yet: " + kubectl.message(repository, "Ready")
                : "It takes no backups until its repository works, and it is confirmed as the writer. For the command: "
                        + kubectl.advised("why", repository.id().toString());
    }

    private static boolean hasRepository(StoredResource cluster) {
        return !cluster.repositoryName().isEmpty();
    }

    private static ResourceName repository(StoredResource cluster) {
        return new ResourceName(OwnKind.SnapshotRepository, cluster.repositoryName());
    }

    static Optional<StandbyStatus> standby(StoredResource cluster) {
        return recovery(cluster).map(RecoveryStatus::standby);
    }

    private static Optional<RecoveryStatus> recovery(StoredResource cluster) {
        return Optional.ofNullable(cluster.clusterStatus().recovery());
    }
}
