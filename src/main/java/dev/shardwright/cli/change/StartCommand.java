package dev.shardwright.cli.change;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.cli.kubectl.OwnKind;
import dev.shardwright.cli.kubectl.StoredResource;
import dev.shardwright.cli.terminal.Computer;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;

/** The command {@code start}. */
@Command(
        customSynopsis = "kubectl shardwright start NAME",
        description = "It sets spec.hibernate to false, and waits until the cluster is ready.",
        footerHeading = "%nExamples:%n",
        footer = "  kubectl shardwright start search -n shop")
public final class StartCommand extends ChangingCommand {
    public StartCommand(Computer computer) {
        super(computer, OwnKind.ElasticCluster);
    }

    @Override
    void request(StoredResource before) {
        if (before.hibernates()) {
            requireUnpaused(before, "start");
        }
        setSwitch(before, "hibernate", false);
    }

    @Override
    void finish(StoredResource before) {
        // The start can cure a problem of the stopped cluster. For one that runs, it changes nothing.
        Optional<StoredResource> earlier = before.hibernates() ? Optional.of(before) : Optional.empty();
        StoredResource after = waitFor(before.id(), this::hasStarted, earlier);
        computer.print(before.id() + " is " + upState(after) + ".");
        if (after.isTrue("Stalled")) {
            computer.print("It still needs your action: " + kubectl.message(after, "Stalled"));
        }
    }

    @Override
    Set<ConditionReason> harmless() {
        return Set.of(ConditionReason.TrialFailed, ConditionReason.BackupOverdue);
    }

    private boolean hasStarted(StoredResource now) {
        requireKept(!now.hibernates(), now, "hibernate");
        if (isUp(now)) {
            return true;
        }
        requireUnpaused(now, "start");
        return false;
    }
}
