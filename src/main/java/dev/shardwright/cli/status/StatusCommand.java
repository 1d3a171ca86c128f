package dev.shardwright.cli.status;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.cli.kubectl.KubectlCall;
import dev.shardwright.cli.kubectl.KubectlCommand;
import dev.shardwright.cli.kubectl.KubectlErrors;
import dev.shardwright.cli.kubectl.OperatorLeases;
import dev.shardwright.cli.kubectl.OwnKind;
import dev.shardwright.cli.kubectl.ResourceName;
import dev.shardwright.cli.kubectl.StoredResource;
import dev.shardwright.cli.terminal.CommandFailure;
import dev.shardwright.cli.terminal.Computer;
import dev.shardwright.cli.terminal.TextTable;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code status}. */
@Command(
        customSynopsis = "kubectl shardwright status [NAME]",
        description = {
            "Without a NAME, it lists the resources of the namespace, and the Snapshots, Restores and Migrations that run or have failed.",
            "It reads only Kubernetes, so it also works while Elasticsearch does not answer."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  kubectl shardwright status search -n shop",
            "  kubectl shardwright status search --watch",
            "  kubectl shardwright status esrestore/orders",
            "  kubectl shardwright status -A"
        })
public final class StatusCommand extends KubectlCommand {
    private static final Duration WATCH_INTERVAL = Duration.ofSeconds(2);
    private static final String CLEAR_SCREEN = "\033[H\033[2J";

    @Option(
            names = {"-A", "--all-namespaces"},
            description = "without a NAME: list all namespaces")
    boolean everywhere;

    @Option(
            names = {"-w", "--watch"},
            description = "show each change, until you press Ctrl-C")
    boolean watches;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "json: the state of a cluster, its cause, the next command, and its whole status")
    String format;

    @Option(
            names = "--exit-code",
            description = "end with 2 if the cluster is Degraded, 3 if NeedsAction, 4 if Unavailable, and 5 if Unknown."
                    + " A cluster that was stopped or paused on purpose ends with 0")
    boolean hasExitCode;

    public StatusCommand(Computer computer) {
        super(computer);
    }

    private record Screen(String text, int exitCode) {}

    @Override
    protected int run(List<String> operands) {
        Optional<ResourceName> id = operands.isEmpty() ? Optional.empty() : Optional.of(target());
        if (format != null && !format.equals("json")) {
            throw new CommandFailure("--output can only be json");
        }
        if ((format != null || hasExitCode)
                && id.filter(ResourceName::isCluster).isEmpty()) {
            throw new CommandFailure(
                    "--output and --exit-code need the NAME of a cluster. For other resources, use kubectl get -o json");
        }
        if (watches && hasExitCode) {
            throw new CommandFailure("--watch does not end, so it has no --exit-code");
        }
        Screen screen = screen(id);
        show(screen, true);
        while (watches && screen.exitCode() == 0 && !computer.terminal().out().checkError()) {
            computer.sleep().accept(WATCH_INTERVAL);
            Screen next = screen(id);
            if (!next.equals(screen)) {
                show(next, false);
            }
            screen = next;
        }
        return screen.exitCode();
    }

    private void show(Screen screen, boolean isFirst) {
        if (screen.exitCode() == FAILED) {
            computer.warn(screen.text());
        } else if (format != null) {
            // JSON is UTF-8, whatever the terminal shows.
            computer.terminal().out().writeBytes(((isFirst ? "" : "\n") + screen.text() + "\n").getBytes(UTF_8));
        } else {
            computer.print((watches && computer.hasScreen() ? CLEAR_SCREEN : isFirst ? "" : "\n") + screen.text());
        }
    }

    private Screen screen(Optional<ResourceName> id) {
        if (id.isPresent()) {
            return id.get().isCluster() ? ofCluster(id.get()) : new Screen(ofResource(id.get()), 0);
        }
        Optional<String> overview = new NamespaceOverview(kubectl, everywhere).text();
        if (overview.isPresent()) {
            return new Screen(overview.get(), 0);
        }
        if (everywhere) {
            return new Screen("There is no cluster in " + kubectl.currentContext() + ".", 0);
        }
        List<String> unusable = new KubectlErrors(kubectl, Optional.empty()).ofNamespace();
        return unusable.isEmpty()
                ? new Screen(
                        "There is no cluster in namespace " + kubectl.currentNamespace() + " of "
                                + kubectl.currentContext() + ".\nTo look in all namespaces: "
                                + kubectl.withoutNamespace().advised("status", "-A"),
                        0)
                : new Screen(String.join("\n", unusable), FAILED);
    }

    private Screen ofCluster(ResourceName id) {
        // The three requests run at the same time.
        KubectlCall backups = kubectl.get(OwnKind.SnapshotRepository.type() + "," + OwnKind.SnapshotSchedule.type());
        OperatorLeases leases = new OperatorLeases(kubectl);
        StoredResource cluster = kubectl.read(id);
        OperatorLeases.Seen operator = leases.readIfPossible();
        Optional<List<JsonNode>> resources = backups.optionalItems();
        ShownVerdict verdict = ShownVerdict.of(cluster, operator.downFor(), kubectl);
        String text = format == null
                ? new FirstScreen(cluster, verdict, kubectl).text(resources, operator.isHidden())
                : json(cluster, verdict);
        return new Screen(text, hasExitCode ? verdict.exitCode() : 0);
    }

    private static String json(StoredResource cluster, ShownVerdict verdict) {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("name", cluster.id().name())
                .put("namespace", cluster.namespace())
                .put("state", verdict.state())
                .put("cause", verdict.cause())
                .put("command", verdict.command().isEmpty() ? null : verdict.command());
        return json.set("status", cluster.json().get("status")).toString();
    }

    private String ofResource(ResourceName id) {
        KubectlCall table = kubectl.start("get", id.kind().type(), id.name(), "-o", "wide");
        StoredResource resource = kubectl.read(id);
        List<String> parts = new ArrayList<>(List.of(table.text().stripTrailing()));
        if (!resource.isCurrent()) {
            parts.add("The operator has not read the current spec yet.");
        }
        Set<String> shown = new HashSet<>(Set.of(""));
        for (Condition condition : resource.conditions()) {
            String type = condition.getType();
            boolean matters =
                    type.equals("Stalled") ? resource.isTrue(type) : type.equals("Ready") || type.equals("Succeeded");
            if (matters && shown.add(resource.message(type))) {
                parts.add(resource.reason(type) + ": " + kubectl.message(resource, type));
            }
        }
        List<ContentObject> objects = ContentObject.of(resource);
        if (!objects.isEmpty()) {
            parts.add(objects.stream()
                    .map(object -> TextTable.padded(object.group(), 8) + " " + TextTable.padded(object.reason(), 22)
                            + " " + object.text())
                    .collect(Collectors.joining("\n")));
        }
        return String.join("\n\n", parts);
    }

    @Override
    protected boolean endsWithItsReader() {
        return watches;
    }
}
