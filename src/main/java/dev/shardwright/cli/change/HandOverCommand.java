package dev.shardwright.cli.change;

import dev.shardwright.api.HandoverStatus;
import dev.shardwright.api.HandoverStatus.Stage;
import dev.shardwright.api.StandbyStatus;
import dev.shardwright.cli.kubectl.KubectlCommand;
import dev.shardwright.cli.kubectl.OwnKind;
import dev.shardwright.cli.kubectl.StoredResource;
import dev.shardwright.cli.terminal.CommandFailure;
import dev.shardwright.cli.terminal.Computer;
import dev.shardwright.cli.terminal.Printable;
import dev.shardwright.cli.terminal.ShellWords;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code hand-over}. It only asks and waits, so it can be interrupted and run again. */
@Command(
        customSynopsis = "kubectl shardwright hand-over NAME [--give-up]",
        description = {
            "The cluster refuses writes from now on, takes a last backup with each confirmed write, and stops writing to its repositories.",
            "The command then prints the promote for the standby. After an interruption, run it again."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  kubectl shardwright hand-over search --context site-a",
            "  kubectl shardwright hand-over search --give-up"
        })
public final class HandOverCommand extends KubectlCommand {
    @Option(
            names = "--give-up",
            description = "accept writes, and take backups again. Only if the standby was not promoted")
    boolean givesUp;

    public HandOverCommand(Computer computer) {
        super(computer, OwnKind.ElasticCluster);
    }

    @Override
    protected int run(List<String> operands) {
        StoredResource cluster = kubectl.read(target());
        if (givesUp) {
            giveUp(cluster);
        } else {
            handOver(cluster);
        }
        return 0;
    }

    private void handOver(StoredResource cluster) {
        if (PromoteCommand.standby(cluster)
                .filter(standby -> standby.stage() != StandbyStatus.Stage.Promoted)
                .isPresent()) {
            throw new CommandFailure(
                    "nothing was changed, because " + cluster.id() + " of " + kubectl.currentContext()
                            + " is a standby. Run this command with the --context and the namespace of the site that serves clients");
        }
        Optional<Integer> open = openRequest(cluster);
        if (open.isEmpty() && !cluster.isTrue("Ready")) {
            throw new CommandFailure("nothing was changed, because " + cluster.id() + " is not ready: "
                    + kubectl.message(cluster, "Ready"));
        }
        int number = open.orElse(lastNumber(cluster) + 1);
        if (open.isEmpty()) {
            RequestAnnotation.set(kubectl, cluster, HandoverStatus.REQUEST, request(cluster, number));
        }
        StoredResource after = waitFor(
                cluster,
                number,
                stage -> stage == Stage.Done || stage.hasEnded(),
                "The handover goes on, and the cluster can refuse writes. To wait for it, run this command again. To give it up: "
                        + giveUpCommand(cluster));
        HandoverStatus result = handover(after).orElseThrow();
        if (result.snapshot() == null) {
            throw new CommandFailure(
                    switch (result.stage()) {
                        case Refused -> "nothing was changed, because " + Printable.message(result.message());
                        case Done -> kubectl.message(after, "Stalled");
                        default -> "somebody has given the handover up";
                    });
        }
        computer.print(cluster.id() + " refuses writes, and no longer writes to its repositories. Snapshot "
                + result.snapshot() + " has each confirmed write.\nTo use this cluster again instead: "
                + giveUpCommand(cluster)
                + "\nTo let the standby serve, run this with the --context and the namespace of its site:\n  "
                + ShellWords.of(List.of(
                        "kubectl", "shardwright", "promote", cluster.id().name(), "--snapshot", result.snapshot())));
    }

    private String giveUpCommand(StoredResource cluster) {
        return kubectl.advised("hand-over", cluster.id().name(), "--give-up");
    }

    private void giveUp(StoredResource cluster) {
        int number = handover(cluster)
                .filter(status -> !status.stage().hasEnded())
                .map(HandoverStatus::number)
                .or(() -> openRequest(cluster))
                .orElseThrow(() -> new CommandFailure(cluster.id() + " has no handover to give up"));
        RequestAnnotation.set(kubectl, cluster, HandoverStatus.GIVE_UP, request(cluster, number));
        // The operator never begins a request that was given up, and one that it has just begun ends by itself.
        if (handover(kubectl.read(cluster.id()))
                .filter(status -> status.number() == number)
                .isPresent()) {
            waitFor(
                    cluster,
                    number,
                    Stage::hasEnded,
                    "The request stays. Until it takes effect, the cluster refuses writes.");
        }
        computer.print("The handover is given up: " + cluster.id()
                + " accepts writes, and takes backups. Do not run a promote that it has printed.");
    }

    /** The number of the handover that is under way, or that the operator has not answered yet. */
    private static Optional<Integer> openRequest(StoredResource cluster) {
        int last = lastNumber(cluster);
        boolean hasEnded = last == number(cluster, HandoverStatus.GIVE_UP)
                || handover(cluster)
                        .filter(status ->
                                status.number() == last && status.stage().hasEnded())
                        .isPresent();
        return hasEnded ? Optional.empty() : Optional.of(last);
    }

    private static int lastNumber(StoredResource cluster) {
        return IntStream.of(
                        handover(cluster).map(HandoverStatus::number).orElse(0),
                        number(cluster, HandoverStatus.REQUEST),
                        number(cluster, HandoverStatus.GIVE_UP))
                .max()
                .orElseThrow();
    }

    private static int number(StoredResource cluster, String annotation) {
        return HandoverStatus.numberIn(
                cluster.json().at("/metadata/annotations").path(annotation).asText(), cluster.clusterUuid());
    }

    private static String request(StoredResource cluster, int number) {
        return HandoverStatus.request(cluster.clusterUuid(), number);
    }

    private StoredResource waitFor(StoredResource cluster, int number, Predicate<Stage> isReached, String remains) {
        return new ResultWait(kubectl, cluster.id(), remains)
                .until(
                        now -> handover(now)
                                .filter(status -> status.number() > number
                                        || (status.number() == number && isReached.test(status.stage())))
                                .isPresent(),
                        now -> handover(now)
                                .filter(status -> status.number() == number)
                                .map(status -> Printable.message(status.message()))
                                .orElse("the operator has not read the request yet"),
                        Optional.of(cluster));
    }

    static Optional<HandoverStatus> handover(StoredResource cluster) {
        return Optional.ofNullable(cluster.clusterStatus().handover());
    }
}
