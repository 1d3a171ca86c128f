package dev.shardwright.cli.change;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.NodePlanStatus;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.cli.kubectl.OwnKind;
import dev.shardwright.cli.kubectl.ResourceName;
import dev.shardwright.cli.kubectl.StoredResource;
import dev.shardwright.cli.terminal.CommandFailure;
import dev.shardwright.cli.terminal.Computer;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code restart}. */
@Command(
        customSynopsis = "kubectl shardwright restart NAME [POD]",
        description = {
            "It sets spec.update.restartTrigger, or for a Kibana an annotation of its pods.",
            "With a POD, it restarts only that node, and sets an annotation of that pod.",
            "For the nodes of one pool: kubectl rollout restart statefulset/NAME-POOL"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  kubectl shardwright restart search --wait",
            "  kubectl shardwright restart search search-data-2",
            "  kubectl shardwright restart eskb/search"
        })
public final class RestartCommand extends ChangingCommand {
    private final String trigger = Timestamps.text(Instant.now());

    @Option(names = "--wait", description = "show the progress, and wait until all nodes are back")
    boolean waits;

    private Optional<NodeRestart> node = Optional.empty();

    public RestartCommand(Computer computer) {
        super(computer, OwnKind.ElasticCluster, OwnKind.Kibana);
    }

    @Override
    void request(StoredResource before) {
        requireNodes(before);
        if (waits) {
            requireUnpaused(before, "restart");
        }
        node = operands().stream()
                .skip(1)
                .findFirst()
                .map(pod -> NodeRestart.of(kubectl, before, ResourceName.withoutType(pod)));
        node.ifPresentOrElse(
                one -> patch("pod", one.pod(), one.patch()), () -> set(before, field(before), new TextNode(trigger)));
    }

    @Override
    void finish(StoredResource before) {
        String who = before.id().toString();
        String subject = node.map(NodeRestart::pod).orElse(who);
        if (waits) {
            StoredResource after = waitFor(before.id(), this::hasRestarted, Optional.of(before));
            computer.print(subject + " has restarted, and is " + upState(after) + ".");
        } else if (before.isPaused()) {
            computer.print(who + " is paused, so the restart has not begun. It restarts after: "
                    + kubectl.advised("resume", who));
        } else {
            computer.print(subject + " restarts as soon as the rules of the operator allow it. To follow it: "
                    + kubectl.advised("status", who, "--watch"));
            if (before.isTrue("Stalled")) {
                computer.print("This problem can hold the restart: " + kubectl.message(before, "Stalled"));
            }
        }
    }

    @Override
    Set<ConditionReason> harmless() {
        return Set.of(ConditionReason.BackupOverdue);
    }

    private static List<String> field(StoredResource resource) {
        return resource.id().isCluster()
                ? List.of("update", "restartTrigger")
                : List.of("podTemplate", "metadata", "annotations", Labels.RESTARTED_AT);
    }

    private void requireNodes(StoredResource resource) {
        ResourceName id = resource.id();
        if (resource.hibernates()) {
            throw new CommandFailure(id + " is stopped, so there is no node to restart. To start it: "
                    + kubectl.advised("start", id.name()));
        }
        if (!id.isCluster() && List.of("Stopped", "ClusterHibernated").contains(resource.reason("Ready"))) {
            throw new CommandFailure(id + " does not run: " + kubectl.message(resource, "Ready"));
        }
    }

    private boolean hasRestarted(StoredResource now) {
        requireNodes(now);
        requireUnpaused(now, "restart");
        if (!now.isFalse("Reconciling")
                || !isUp(now)
                || now.nodes().stream().anyMatch(node -> node.intent() == NodePlanStatus.Intent.Restart)) {
            return false;
        }
        if (node.isPresent()) {
            return node.get().isDone(now);
        }
        // If Git has taken the trigger back, there is no change left either.
        JsonNode value = now.json().path("spec");
        for (String name : field(now)) {
            value = value.path(name);
        }
        requireKept(value.asText().equals(trigger), now, String.join(".", field(now)));
        return true;
    }
}
