package dev.shardwright.cli.change;

import dev.shardwright.cli.kubectl.OwnKind;
import dev.shardwright.cli.kubectl.ResourceName;
import dev.shardwright.cli.kubectl.StoredResource;
import dev.shardwright.cli.terminal.Computer;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code pause}. */
@Command(
        customSynopsis = "kubectl shardwright pause NAME",
        description = "It sets spec.paused. To stop the nodes, use stop.",
        footerHeading = "%nExamples:%n",
        footer = {"  kubectl shardwright pause search --wait", "  kubectl shardwright pause eslife/logs"})
public final class PauseCommand extends ChangingCommand {
    @Option(names = "--wait", description = "wait until the operator has seen the pause")
    boolean waits;

    public PauseCommand(Computer computer) {
        super(computer, OwnKind.ElasticCluster, OwnKind.Kibana, OwnKind.IndexLifecycle);
    }

    @Override
    void request(StoredResource before) {
        requireFormed(before, "paused");
        setSwitch(before, "paused", true);
    }

    @Override
    void finish(StoredResource before) {
        ResourceName id = before.id();
        if (waits) {
            waitFor(id, PauseCommand::hasPaused, Optional.empty());
        }
        computer.print(id + " is paused: the operator changes nothing"
                + (id.kind() == OwnKind.IndexLifecycle ? "" : ", and renews no certificate") + ". To continue: "
                + kubectl.advised("resume", id.toString()));
        if (id.isCluster() && !before.hibernates()) {
            computer.print("Its nodes keep running.");
        }
    }

    private static boolean hasPaused(StoredResource now) {
        requireKept(now.isPaused(), now, "paused");
        return true;
    }
}
