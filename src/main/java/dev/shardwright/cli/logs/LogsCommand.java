package dev.shardwright.cli.logs;

import dev.shardwright.api.NodePlanStatus;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.cli.kubectl.KubectlCall;
import dev.shardwright.cli.kubectl.KubectlCommand;
import dev.shardwright.cli.kubectl.KubectlFailure;
import dev.shardwright.cli.kubectl.OwnKind;
import dev.shardwright.cli.kubectl.ResourceName;
import dev.shardwright.cli.terminal.CommandFailure;
import dev.shardwright.cli.terminal.Computer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code logs}. */
@Command(
        customSynopsis = "kubectl shardwright logs NAME [POD]",
        description = {
            "Without a POD, it takes a node that fails or is not ready, or has crashed in the last day, and otherwise the elected master.",
            "If the node has restarted, the end of its previous run comes first."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  kubectl shardwright logs search",
            "  kubectl shardwright logs search search-data-1 --previous",
            "  kubectl shardwright logs eskb/search --follow"
        })
public final class LogsCommand extends KubectlCommand {
    @Option(
            names = {"-p", "--previous"},
            description = "only the previous run")
    boolean onlyPrevious;

    @Option(
            names = {"-f", "--follow"},
            description = "also print new lines, until you press Ctrl-C")
    boolean follows;

    @Option(
            names = "--tail",
            paramLabel = "LINES",
            description = "how many lines of each run: by default 100, and with -1 all")
    int tail = 100;

    @Option(
            names = {"-c", "--container"},
            paramLabel = "CONTAINER",
            description = "by default one that fails, and otherwise Elasticsearch or Kibana")
    String wantedContainer;

    @Option(names = "--raw", description = "the lines as the node wrote them, with all fields")
    boolean isRaw;

    public LogsCommand(Computer computer) {
        super(computer, OwnKind.ElasticCluster, OwnKind.Kibana);
    }

    @Override
    protected int run(List<String> operands) {
        ResourceName id = target();
        if (tail < -1) {
            throw new CommandFailure("--tail needs a number of lines, and not '" + tail + "'");
        }
        List<KubectlCall> lists = new ArrayList<>(List.of(kubectl.get("pods", "-l", id.selector())));
        if (id.isCluster()) {
            lists.add(kubectl.get("pods", "-l", Labels.TRIAL_OF + "=" + id.name() + ",!" + Labels.CLUSTER));
        }
        List<NodePlanStatus> nodes = kubectl.read(id).nodes();
        List<LoggingPod> pods = lists.stream()
                .flatMap(list -> list.items().stream())
                .map(LoggingPod::of)
                .toList();
        if (pods.isEmpty()) {
            throw new CommandFailure(
                    id + " has no pod, and so no log. To see why: " + kubectl.advised("status", id.toString()));
        }
        LogChoice choice = new LogChoice(pods, nodes, Optional.ofNullable(wantedContainer));
        LoggingPod pod =
                operands.size() > 1 ? named(id, pods, ResourceName.withoutType(operands.get(1))) : choice.best();
        if (wantedContainer != null
                && !pod.containers().isEmpty()
                && pod.container(wantedContainer).isEmpty()) {
            throw new CommandFailure(pod.name() + " has no container " + wantedContainer + ". It has: "
                    + pod.containers().stream().map(LoggingPod.Part::name).collect(Collectors.joining(" ")));
        }
        LoggingPod.Part container = choice.container(pod);
        if (!container.hasLog()) {
            throw new CommandFailure(pod.name() + " has not started " + container.name()
                    + " yet, so there is no log. To see why: " + kubectl.advised("why", id.toString()));
        }
        if (operands.size() == 1) {
            choice.cause(pod).ifPresent(computer::warn);
        }
        printRuns(pod.name(), container);
        return 0;
    }

    private static LoggingPod named(ResourceName id, List<LoggingPod> pods, String wanted) {
        return pods.stream()
                .filter(pod -> pod.name().equals(wanted) || pod.name().equals(id.name() + "-" + wanted))
                .findFirst()
                .orElseThrow(() -> new CommandFailure(id.name() + " has no pod " + wanted + ". It has: "
                        + pods.stream().map(LoggingPod::name).collect(Collectors.joining(" "))));
    }

    private void printRuns(String pod, LoggingPod.Part container) {
        // For a container that waits, Kubernetes has only the run that has ended.
        boolean waits = container.current().isWaiting();
        ContainerRun current = waits ? container.last() : container.current();
        boolean hasPrevious = !waits && container.last().hasEnded();
        if (onlyPrevious && !hasPrevious && !current.hasEnded()) {
            throw new CommandFailure(pod + " has no previous run. Kubernetes keeps none of a pod that was replaced");
        }
        if (hasPrevious) {
            try {
                print(pod, container, "previous run, " + container.last().ending(), "--previous");
            } catch (KubectlFailure e) {
                if (onlyPrevious) {
                    throw e;
                }
                // After a restart of its host, the kubelet no longer has that log.
                computer.warn(e.getMessage());
            }
        }
        if (!onlyPrevious || !hasPrevious) {
            String title = current.hasEnded() ? "last run, " + current.ending() : "current run";
            print(pod, container, title, follows && !onlyPrevious ? new String[] {"--follow"} : new String[0]);
        }
    }

    private void print(String pod, LoggingPod.Part container, String title, String... options) {
        computer.warn("== " + pod + ", container " + container.name() + ", " + title + " ==");
        List<String> arguments =
                new ArrayList<>(List.of("logs", pod, "--container=" + container.name(), "--tail=" + tail));
        arguments.addAll(List.of(options));
        kubectl.start(arguments.toArray(String[]::new)).follow(line -> {
            computer.print(isRaw ? line : LogEntry.readable(line));
            // The reader of a pipe can have ended.
            return !computer.terminal().out().checkError();
        });
    }

    @Override
    protected boolean endsWithItsReader() {
        return true;
    }
}
