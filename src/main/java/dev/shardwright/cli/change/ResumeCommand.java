package dev.shardwright.cli.change;

import dev.shardwright.cli.kubectl.OwnKind;
import dev.shardwright.cli.kubectl.StoredResource;
import dev.shardwright.cli.terminal.Computer;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code resume}. */
@Command(
        customSynopsis = "kubectl shardwright resume NAME",
        description = "The operator then applies what has changed in the spec. To start a stopped cluster, use start.",
        footerHeading = "%nExamples:%n",
        footer = "  kubectl shardwright resume search --wait")
public final class ResumeCommand extends ChangingCommand {
    @Option(names = "--wait", description = "wait until these changes are done")
    boolean waits;

    public ResumeCommand(Computer computer) {
        super(computer, OwnKind.ElasticCluster, OwnKind.Kibana, OwnKind.IndexLifecycle);
    }

    @Override
    void request(StoredResource before) {
        setSwitch(before, "paused", false);
    }

    @Override
    void finish(StoredResource before) {
        if (waits) {
            waitFor(before.id(), ResumeCommand::hasResumed, Optional.of(before));
        }
        computer.print("The operator manages " + before.id() + " again.");
        if (before.hibernates()) {
            computer.print("Its nodes stay stopped. To start them: "
                    + kubectl.advised("start", before.id().name()));
        }
    }

    private static boolean hasResumed(StoredResource now) {
        requireKept(!now.isPaused(), now, "paused");
        return !now.isTrue("Reconciling") && !now.isTrue("Stalled");
    }
}
