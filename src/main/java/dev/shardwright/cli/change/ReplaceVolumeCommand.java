package dev.shardwright.cli.change;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.NodePlanStatus;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.cli.kubectl.KubectlCommand;
import dev.shardwright.cli.kubectl.OwnKind;
import dev.shardwright.cli.kubectl.ResourceName;
import dev.shardwright.cli.kubectl.StoredResource;
import dev.shardwright.cli.terminal.CommandFailure;
import dev.shardwright.cli.terminal.Computer;
import dev.shardwright.cli.terminal.Printable;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import picocli.CommandLine.Command;

/**
 * The command {@code replace-volume}. The operator drains the node, and says when other nodes have its data. The claim is deleted
 * with the user's permissions. Each step can be repeated, so the command continues after an interruption.
 */
@Command(
        customSynopsis = "kubectl shardwright replace-volume NAME POD",
        description =
                "It deletes the volume claim when other nodes have all its data. After an interruption, run it again.",
        footerHeading = "%nExamples:%n",
        footer = "  kubectl shardwright replace-volume search search-data-2")
public final class ReplaceVolumeCommand extends KubectlCommand {
    public ReplaceVolumeCommand(Computer computer) {
        super(computer, OwnKind.ElasticCluster);
    }

    @Override
    protected int run(List<String> operands) {
        if (operands.size() != 2) {
            throw new CommandFailure(
                    "name a cluster and one of its pods, for example: kubectl shardwright replace-volume quickstart quickstart-data-0");
        }
        ResourceName id = target();
        String node = ResourceName.withoutType(operands.get(1));
        String claim = Names.DATA_VOLUME + "-" + node;
        StoredResource before = kubectl.read(id);
        if (find(before, node).isEmpty()) {
            throw new CommandFailure(
                    id + " has no node " + node + ". To list its nodes: " + kubectl.advised("status", id.name()));
        }
        JsonNode old = metadata(claim);
        if (!old.path("labels").path(Labels.CLUSTER).asText().equals(id.name())) {
            throw new CommandFailure(
                    old.isMissingNode()
                            ? "there is no volume claim " + claim
                            : "the volume claim " + claim + " does not belong to " + id);
        }
        if (!kubectl.may("delete", "pvc/" + claim)) {
            throw new CommandFailure("you have no permission to delete the volume claim " + claim);
        }
        if (!old.has("deletionTimestamp")) {
            kubectl.start("annotate", "--overwrite", "pvc", claim, Labels.REPLACE_VOLUME + "=true")
                    .text();
            String choice = "run this command again, or keep the volume: "
                    + kubectl.plainAdvised("annotate", "pvc", claim, Labels.REPLACE_VOLUME.concat("-"));
            computer.print("The operator drains " + node + ". After an interruption, " + choice);
            follow(
                    before,
                    node,
                    now -> isDrained(now, claim, old),
                    "The volume claim is not deleted, and the request to drain its node stays. Correct the cause and "
                            + choice);
            kubectl.start("delete", "--wait=false", "pvc", claim).text();
            computer.print("Deleted the volume claim " + claim + ".");
        }
        follow(
                before,
                node,
                now -> hasNewVolume(now, claim, old),
                "The old volume claim is deleted. The node gets a new one when the cause is corrected.");
        computer.print(node + " has a new volume on "
                + kubectl.get("pod", node).json().at("/spec/nodeName").asText()
                + ". Elasticsearch now moves shards to it.");
        return 0;
    }

    /** Prints each new message of a node until the step is done. The old volume can be the cause of an earlier problem. */
    private void follow(StoredResource before, String node, Predicate<NodePlanStatus> isDone, String remains) {
        new ResultWait(kubectl, before.id(), remains)
                .until(
                        cluster -> {
                            if (isDone.test(planOf(cluster, node))) {
                                return true;
                            }
                            requireRunning(cluster, remains);
                            return false;
                        },
                        cluster -> progress(planOf(cluster, node)),
                        Optional.of(before));
    }

    private void requireRunning(StoredResource cluster, String remains) {
        if (cluster.isPaused() || cluster.hibernates()) {
            throw new CommandFailure(cluster.id() + (cluster.isPaused() ? " is paused.\n" : " is stopped.\n") + remains
                    + "\nWhat to do: "
                    + kubectl.advised(
                            cluster.isPaused() ? "resume" : "start",
                            cluster.id().name()));
        }
    }

    private static String progress(NodePlanStatus node) {
        String message = Printable.message(node.message());
        return message.isEmpty() ? "" : node.node() + ": " + message;
    }

    private static NodePlanStatus planOf(StoredResource cluster, String node) {
        return find(cluster, node)
                .orElseThrow(() -> new CommandFailure(cluster.id() + " no longer has the node " + node));
    }

    /**
     * Whether the node is drained, so that its claim may be deleted. The status can be older than the claim, so this
     * fails unless the claim is still the one that this command annotated.
     */
    private boolean isDrained(NodePlanStatus node, String claim, JsonNode old) {
        JsonNode now = metadata(claim);
        if (!now.path("uid").equals(old.path("uid"))
                || !now.path("annotations").path(Labels.REPLACE_VOLUME).asText().equals("true")) {
            throw new CommandFailure("somebody has replaced the volume claim " + claim
                    + ", or removed its annotation. Nothing was deleted");
        }
        return "Member".equals(node.state()) && Boolean.TRUE.equals(node.drained());
    }

    /**
     * Whether the node has joined the cluster with a new claim. The label with the cluster UUID shows this, because the
     * operator sets it on a claim when its node has joined.
     */
    private boolean hasNewVolume(NodePlanStatus node, String claim, JsonNode old) {
        JsonNode now = metadata(claim);
        return !now.path("uid").equals(old.path("uid"))
                && now.path("labels").has(Labels.CLUSTER_UUID)
                && "Member".equals(node.state());
    }

    private JsonNode metadata(String claim) {
        return kubectl.get("pvc", claim, "--ignore-not-found").json().path("metadata");
    }

    private static Optional<NodePlanStatus> find(StoredResource cluster, String node) {
        return cluster.nodes().stream().filter(each -> each.node().equals(node)).findFirst();
    }
}
