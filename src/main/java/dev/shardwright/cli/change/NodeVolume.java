package dev.shardwright.cli.change;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.NodePlanStatus;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.cli.kubectl.ResourceName;
import dev.shardwright.cli.kubectl.StoredResource;
import dev.shardwright.cli.kubectl.UserKubectl;
import dev.shardwright.cli.terminal.AtExit;
import dev.shardwright.cli.terminal.CommandFailure;
import dev.shardwright.cli.terminal.Printable;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The steps that give one node a new volume. The operator drains the node, and says when other nodes have its data. The claim is
 * deleted with the user's permissions. Each step can be repeated.
 *
 * @param before the cluster at the start of the command
 * @param old the metadata of the claim at that time
 */
record NodeVolume(UserKubectl kubectl, StoredResource before, String node, JsonNode old) {
    /** Fails unless the node has a claim that the user may delete. */
    static NodeVolume of(UserKubectl kubectl, StoredResource cluster, String node) {
        ResourceName id = cluster.id();
        if (find(cluster, node).isEmpty()) {
            throw new CommandFailure(
                    id + " has no node " + node + ". To list its nodes: " + kubectl.advised("status", id.name()));
        }
        String claim = Names.claim(node);
        JsonNode old = metadata(kubectl, claim);
        if (!old.path("labels").path(Labels.CLUSTER).asText().equals(id.name())) {
            throw new CommandFailure(
                    old.isMissingNode()
                            ? "there is no volume claim " + claim
                            : "the volume claim " + claim + " does not belong to " + id);
        }
        if (!kubectl.may("delete", "pvc/" + claim)) {
            throw new CommandFailure("you have no permission to delete the volume claim " + claim);
        }
        return new NodeVolume(kubectl, cluster, node, old);
    }

    /** Whether an earlier command has deleted the claim. */
    boolean wasDeleted() {
        return old.has("deletionTimestamp");
    }

    /** Whether an earlier command has requested the drain. */
    boolean wasRequested() {
        return isRequested(old);
    }

    private void request() {
        kubectl.start("annotate", "--overwrite", "pvc", claim(), Labels.REPLACE_VOLUME + "=true")
                .text();
    }

    private void withdraw() {
        kubectl.start("annotate", "pvc", claim(), Labels.REPLACE_VOLUME.concat("-"))
                .text();
    }

    /** Fails if the operator refuses to drain the node. It leaves no request of its own behind, also after Ctrl-C. */
    void tryDrain() {
        String remains = node + " keeps its volume.";
        Runnable awaitStart = () -> follow(now -> now.drained() != null, remains);
        if (wasRequested()) {
            awaitStart.run();
            return;
        }
        AtExit.during(
                () -> {
                    try {
                        request();
                        awaitStart.run();
                    } finally {
                        withdraw();
                    }
                },
                this::withdraw);
        // The next request must not take this answer for its own.
        follow(now -> now.drained() == null, remains);
    }

    void replace() {
        if (!wasDeleted()) {
            request();
            String choice = "run this command again, or keep the volume: "
                    + kubectl.plainAdvised("annotate", "pvc", claim(), Labels.REPLACE_VOLUME.concat("-"));
            kubectl.computer().print("The operator drains " + node + ". After an interruption, " + choice);
            follow(
                    this::isDrained,
                    "The volume claim is not deleted, and the request to drain its node stays. Correct the cause and "
                            + choice);
            kubectl.start("delete", "--wait=false", "pvc", claim()).text();
            kubectl.computer().print("Deleted the volume claim " + claim() + ".");
        }
        follow(
                this::hasNewVolume,
                "The old volume claim is deleted. The node gets a new one when the cause is corrected.");
        kubectl.computer()
                .print(node + " has a new volume on "
                        + kubectl.get("pod", node).json().at("/spec/nodeName").asText()
                        + ". Elasticsearch now moves shards to it.");
    }

    /** Prints each new message of a node until the step is done. The old volume can be the cause of an earlier problem. */
    private void follow(Predicate<NodePlanStatus> isDone, String remains) {
        new ResultWait(kubectl, before.id(), remains)
                .until(
                        cluster -> {
                            if (isDone.test(planOf(cluster))) {
                                return true;
                            }
                            requireRunning(kubectl, cluster, remains + "\n");
                            return false;
                        },
                        cluster -> progress(planOf(cluster)),
                        Optional.of(before));
    }

    /** @param remains whole lines that say what becomes of the request */
    static void requireRunning(UserKubectl kubectl, StoredResource cluster, String remains) {
        if (cluster.isPaused() || cluster.hibernates()) {
            throw new CommandFailure(cluster.id() + (cluster.isPaused() ? " is paused.\n" : " is stopped.\n") + remains
                    + "What to do: "
                    + kubectl.advised(
                            cluster.isPaused() ? "resume" : "start",
                            cluster.id().name()));
        }
    }

    private static String progress(NodePlanStatus node) {
        String message = Printable.message(node.message());
        return message.isEmpty() ? "" : node.node() + ": " + message;
    }

    private NodePlanStatus planOf(StoredResource cluster) {
        return find(cluster, node)
                .orElseThrow(() -> new CommandFailure(cluster.id() + " no longer has the node " + node));
    }

    /**
     * Whether the node is drained, so that its claim may be deleted. The status can be older than the claim, so this
     * fails unless the claim is still the one that this command annotated.
     */
    private boolean isDrained(NodePlanStatus plan) {
        JsonNode now = metadata(kubectl, claim());
        if (!now.path("uid").equals(old.path("uid")) || !isRequested(now)) {
            throw new CommandFailure("somebody has replaced the volume claim " + claim()
                    + ", or removed its annotation. Nothing was deleted");
        }
        return "Member".equals(plan.state()) && Boolean.TRUE.equals(plan.drained());
    }

    /**
     * Whether the node has joined the cluster with a new claim. The label with the cluster UUID shows this, because the
     * operator sets it on a claim when its node has joined.
     */
    private boolean hasNewVolume(NodePlanStatus plan) {
        JsonNode now = metadata(kubectl, claim());
        return !now.path("uid").equals(old.path("uid"))
                && now.path("labels").has(Labels.CLUSTER_UUID)
                && "Member".equals(plan.state());
    }

    private String claim() {
        return Names.claim(node);
    }

    private static boolean isRequested(JsonNode claim) {
        return claim.path("annotations").path(Labels.REPLACE_VOLUME).asText().equals("true");
    }

    private static JsonNode metadata(UserKubectl kubectl, String claim) {
        return kubectl.get("pvc", claim, "--ignore-not-found").json().path("metadata");
    }

    static Optional<NodePlanStatus> find(StoredResource cluster, String node) {
        return cluster.nodes().stream().filter(each -> each.node().equals(node)).findFirst();
    }
}
