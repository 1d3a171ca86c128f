package dev.shardwright.cli.change;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.cli.kubectl.OwnKind;
import dev.shardwright.cli.kubectl.StoredResource;
import dev.shardwright.cli.terminal.Computer;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;

/** The command {@code stop}. */
@Command(
        customSynopsis = "kubectl shardwright stop NAME",
        description =
                "It sets spec.hibernate, and waits until no pod is left. A running snapshot ends first. Clients get no answer until you run start.",
        footerHeading = "%nExamples:%n",
        footer = "  kubectl shardwright stop search -n shop")
public final class StopCommand extends ChangingCommand {
    public StopCommand(Computer computer) {
        super(computer, OwnKind.ElasticCluster);
    }

    @Override
    void request(StoredResource before) {
        requireFormed(before, "stopped");
        if (!before.isHibernated()) {
            requireUnpaused(before, "stop");
        }
        setSwitch(before, "hibernate", true);
    }

    @Override
    void finish(StoredResource before) {
        waitFor(before.id(), this::hasStopped, Optional.of(before));
        computer.print(before.id() + " is stopped, and its volumes are kept. To start it: "
                + kubectl.advised("start", before.id().name()));
    }

    @Override
    Set<ConditionReason> harmless() {
        return Set.of(ConditionReason.TrialFailed, ConditionReason.BackupOverdue);
    }

    private boolean hasStopped(StoredResource now) {
        requireKept(now.hibernates(), now, "hibernate");
        if (now.isHibernated()) {
            return true;
        }
        requireUnpaused(now, "stop");
        return false;
    }
}
