package dev.shardwright.cli.restore;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.base.kubernetes.RestoreOptions;
import dev.shardwright.cli.backup.NewResource;
import dev.shardwright.cli.change.DependencyWatch;
import dev.shardwright.cli.change.NeededAction;
import dev.shardwright.cli.change.OperatorWatch;
import dev.shardwright.cli.kubectl.OwnKind;
import dev.shardwright.cli.kubectl.ResourceName;
import dev.shardwright.cli.kubectl.StoredResource;
import dev.shardwright.cli.kubectl.UserKubectl;
import dev.shardwright.cli.terminal.Age;
import dev.shardwright.cli.terminal.AtExit;
import dev.shardwright.cli.terminal.CommandFailure;
import dev.shardwright.cli.terminal.Printable;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/**
 * Creates Restores, and follows each until it has ended. One that has not started is deleted, also after Ctrl-C: it would keep its
 * cluster at NeedsAction, and could start when nobody expects it.
 */
final class CreatedRestores implements AutoCloseable {
    private final UserKubectl kubectl;
    private final String cluster;
    private final Consumer<String> progress;
    private final AtExit exit = new AtExit(this::end);
    private String pending = "";
    private boolean hasEnded;

    CreatedRestores(UserKubectl kubectl, String cluster, Consumer<String> progress) {
        this.kubectl = kubectl;
        this.cluster = cluster;
        this.progress = progress;
    }

    /**
     * Builds a Restore with a unique name. The command chooses the name, so that it can delete the Restore even if it
     * is interrupted while it creates it.
     */
    static NewResource resource(UserKubectl kubectl, String word, RestoreOptions options, boolean isDryRun) {
        String name = options.cluster() + "-" + word + "-" + Age.stamp(Instant.now()) + "-"
                + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong(), 5);
        ObjectNode spec = options.spec();
        return new NewResource(
                kubectl,
                OwnKind.Restore,
                spec.objectNode().put("name", name),
                isDryRun ? spec.put("dryRun", true) : spec);
    }

    /** Asks the operator which snapshot it takes, and whether it accepts the restore. */
    StoredResource check(RestoreOptions options) {
        return run(resource(kubectl, "check", options, true));
    }

    StoredResource restore(RestoreOptions options) {
        return run(resource(kubectl, "restore", options, false));
    }

    static boolean hasStarted(StoredResource restore) {
        return restore.status(RestoreStatus.class).startedAt() != null;
    }

    private StoredResource run(NewResource restore) {
        ResourceName id = create(restore);
        OperatorWatch watch = new OperatorWatch(kubectl);
        DependencyWatch dependencies = new DependencyWatch(kubectl);
        while (true) {
            StoredResource now = kubectl.read(id);
            if (now.status(RestoreStatus.class).finishedAt() != null) {
                finish(now);
                return now;
            }
            String nothing = hasStarted(now) ? "" : "nothing was restored: ";
            if (now.isTrue("Stalled")) {
                throw new CommandFailure((hasStarted(now) ? "Restore " + id.name() + " needs your action: " : nothing)
                        + kubectl.message(now, "Stalled") + "\nWhat to do: "
                        + kubectl.advised("why", hasStarted(now) ? id.toString() : cluster));
            }
            Optional<NeededAction> action = dependencies.neededAction(now);
            if (action.isPresent()) {
                throw new CommandFailure(
                        nothing + action.get().cause() + "\n" + action.get().wayOut());
            }
            Optional<String> absence = watch.absence(now);
            if (absence.isPresent()) {
                throw new CommandFailure(
                        nothing + absence.get() + ". Check that it runs: " + kubectl.advised("version"));
            }
            watch.show(kubectl.inContext(now, progress(now)), progress);
            kubectl.computer().sleep().accept(OperatorWatch.POLL);
        }
    }

    private static String progress(StoredResource restore) {
        RestoreStatus status = restore.status(RestoreStatus.class);
        if (status.waitingFor() != null) {
            return "Waiting"
                    + (status.percent() == null || status.percent() == 0 ? "" : " at " + status.percent() + " %") + ": "
                    + Printable.message(status.waitingFor());
        }
        return hasStarted(restore)
                ? Objects.requireNonNullElse(status.percent(), 0) + " %"
                        + (status.eta() == null ? "" : ", about " + status.eta() + " left") + ": "
                        + restore.message("Succeeded")
                : "";
    }

    private synchronized ResourceName create(NewResource restore) {
        if (hasEnded) {
            throw new CommandFailure("interrupted");
        }
        pending = restore.metadata().path("name").asText();
        return restore.create();
    }

    private synchronized void finish(StoredResource ended) {
        if (!hasStarted(ended) && !pending.isEmpty()) {
            delete();
        }
        pending = "";
    }

    private synchronized void end() {
        hasEnded = true;
        if (pending.isEmpty()) {
            return;
        }
        Optional<String> started = kubectl.start(
                        "get",
                        OwnKind.Restore.type(),
                        pending,
                        "--ignore-not-found",
                        "-o",
                        "jsonpath={.status.startedAt}")
                .optionalText();
        if (started.isEmpty()) {
            warnOfRest("may still exist");
        } else if (started.get().isEmpty()) {
            delete();
        } else {
            kubectl.computer()
                    .warn("Restore " + pending + " has started, and the operator continues. To follow it: "
                            + kubectl.plainAdvised("get", "esrestore", pending, "--watch"));
        }
        pending = "";
    }

    private void delete() {
        if (!kubectl.start("delete", OwnKind.Restore.type(), pending, "--ignore-not-found", "--wait=false")
                .ending()
                .succeeded()) {
            warnOfRest("still exists");
        }
    }

    private void warnOfRest(String state) {
        kubectl.computer()
                .warn("Restore " + pending + " " + state + ". To delete it: "
                        + kubectl.plainAdvised("delete", "esrestore", pending));
    }

    @Override
    public void close() {
        end();
        exit.close();
    }
}
