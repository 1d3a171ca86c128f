package dev.shardwright.cli.change;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.pods.HostFit;
import dev.shardwright.base.kubernetes.pods.SelectorMatch;
import dev.shardwright.base.util.Json;
import dev.shardwright.cli.kubectl.KubectlFailure;
import dev.shardwright.cli.kubectl.OwnKind;
import dev.shardwright.cli.kubectl.ResourceName;
import dev.shardwright.cli.kubectl.StoredResource;
import dev.shardwright.cli.kubectl.UserKubectl;
import dev.shardwright.cli.terminal.AtExit;
import dev.shardwright.cli.terminal.CommandFailure;
import dev.shardwright.cluster.observation.watches.VolumeHostWatch;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Gives each node whose volume is on one host a new volume on another host. It goes by the volumes, because a node without a
 * pod on the host can still have its data there. It keeps no record: a second run finds the volumes that are left.
 */
final class HostReplacement {
    private final UserKubectl kubectl;
    private final String host;
    private final List<String> obstacles = new ArrayList<>();
    private final Set<String> unreadable = new TreeSet<>();

    /** @param kubectl with a namespace, other namespaces are left alone */
    HostReplacement(UserKubectl kubectl, String host) {
        this.kubectl = kubectl;
        this.host = host;
    }

    void run() {
        List<Node> hosts = read(kubectl.get("nodes").items(), Node.class);
        Node old = hosts.stream()
                .filter(each -> each.getMetadata().getName().equals(host))
                .findFirst()
                .orElseThrow(() -> new CommandFailure(
                        "there is no host " + host + ". To list them: " + kubectl.plainAdvised("get", "nodes")));
        List<NodeVolume> volumes = new ArrayList<>();
        for (ObjectReference claim : claimsOn(old)) {
            check(() -> volumeOf(claim).ifPresent(volumes::add));
        }
        // The operator continues a replacement that has begun, and lets the others of its cluster wait.
        volumes.sort(Comparator.comparing((NodeVolume volume) -> !volume.wasDeleted())
                .thenComparing(volume -> !volume.wasRequested()));
        if (!volumes.isEmpty()) {
            checkHosts(volumes, hosts);
        }
        stopAtObstacles();
        checkRoom(volumes);
        stopAtObstacles();

        kubectl.computer().print(kubectl.start("cordon", host).text().strip());
        volumes.forEach(NodeVolume::replace);
        List<String> left = claimsOn(old).stream()
                .flatMap(claim -> volumeOf(claim).stream())
                .map(HostReplacement::name)
                .toList();
        if (!left.isEmpty()) {
            throw new CommandFailure(host + " still has the volumes of " + String.join(", ", left)
                    + ". Do not remove the host. Check that no new pod can start there, and run this command again");
        }
        if (!unreadable.isEmpty()) {
            throw new CommandFailure(host + " still has volumes whose claims you may not read: "
                    + String.join(", ", unreadable) + ". Ask their owners before you remove the host");
        }
        kubectl.computer()
                .print("No ElasticCluster"
                        + kubectl.namespace().map(" in the namespace "::concat).orElse("")
                        + " has a local volume on " + host + ".");
    }

    /** The claims that can belong to nodes, and whose volumes only this host reaches. */
    private List<ObjectReference> claimsOn(Node old) {
        return read(kubectl.get("pv").items(), PersistentVolume.class).stream()
                .filter(volume -> VolumeHostWatch.isBoundToOneHost(volume)
                        && SelectorMatch.match(
                                volume.getSpec().getNodeAffinity().getRequired(), old))
                .map(volume -> volume.getSpec().getClaimRef())
                .filter(claim -> claim != null && claim.getName().startsWith(Names.claim("")))
                .filter(claim -> kubectl.namespace().stream().allMatch(claim.getNamespace()::equals))
                .sorted(Comparator.comparing(ObjectReference::getNamespace).thenComparing(ObjectReference::getName))
                .toList();
    }

    /** Empty if the claim is of another program. A released volume still names its claim, which can be a new one by now. */
    private Optional<NodeVolume> volumeOf(ObjectReference reference) {
        UserKubectl there = kubectl.in(reference.getNamespace());
        String name = reference.getName();
        JsonNode claim;
        try {
            claim = there.get("pvc", name, "--ignore-not-found").json().path("metadata");
        } catch (KubectlFailure e) {
            if (!e.isForbidden()) {
                throw e;
            }
            unreadable.add(reference.getNamespace() + "/" + name);
            return Optional.empty();
        }
        JsonNode owner = claim.path("labels").path(Labels.CLUSTER);
        if (owner.isMissingNode() || !claim.path("uid").asText().equals(reference.getUid())) {
            return Optional.empty();
        }
        ResourceName id = OwnKind.ElasticCluster.named(owner.asText());
        StoredResource cluster = new StoredResource(
                id, there.get(id.kind().type(), id.name(), "--ignore-not-found").json());
        NodeVolume.requireRunning(there, cluster, "");
        String node = Names.nodeOf(name);
        if (NodeVolume.find(cluster, node).isEmpty()) {
            throw new CommandFailure("no node uses the volume claim " + name + ", so its data cannot be moved.\n"
                    + "If you do not need that data: " + there.plainAdvised("delete", "pvc", name));
        }
        return Optional.of(NodeVolume.of(there, cluster, node));
    }

    private void checkHosts(List<NodeVolume> volumes, List<Node> hosts) {
        List<Pod> pods = read(
                kubectl.get("pods", "--all-namespaces").optionalItems().orElseGet(() -> volumes.stream()
                        .map(NodeVolume::kubectl)
                        .distinct()
                        .flatMap(there -> there.get("pods").items().stream())
                        .toList()),
                Pod.class);
        SpareHosts spare = new SpareHosts(hosts, pods);
        for (NodeVolume volume : volumes) {
            String namespace = volume.before().namespace();
            String node = name(volume);
            Optional<Pod> pod = pods.stream()
                    .filter(each -> each.getMetadata().getNamespace().equals(namespace)
                            && each.getMetadata().getName().equals(volume.node())
                            && host.equals(each.getSpec().getNodeName()))
                    .findFirst();
            if (pod.isPresent()) {
                if (HostFit.ignoresCordon(pod.get().getSpec())) {
                    obstacles.add(
                            node + " tolerates a cordoned host, so its new volume could be on " + host + " again.\n"
                                    + "In its podTemplate, give each toleration a key other than node.kubernetes.io/unschedulable."
                                    + " That restarts the node, so its host must not be cordoned");
                }
                spare.move(pod.get())
                        .ifPresent(why -> obstacles.add("no host can take " + node + ": " + why + ". Add a host"));
            } else if (!volume.wasDeleted()) {
                obstacles.add(node + " does not run on " + host + ", so its data cannot be moved.\n"
                        + "If the host is cordoned: " + kubectl.plainAdvised("uncordon", host));
            }
        }
    }

    /**
     * Only the operator knows whether other nodes can take the shards, and it decides that when a drain is requested. So
     * this requests the drain of each node, one at a time. In a cluster where a replacement has begun, it cannot decide about
     * the other nodes. After a refusal, the status of the cluster could still be that of the refused node.
     */
    private void checkRoom(List<NodeVolume> volumes) {
        Set<String> finished = new HashSet<>();
        for (NodeVolume volume : volumes) {
            String cluster = volume.before().namespace() + "/" + volume.before().id();
            if (finished.contains(cluster)) {
                continue;
            }
            if (volume.wasDeleted() || !check(volume::tryDrain) || volume.wasRequested()) {
                finished.add(cluster);
            }
        }
    }

    /** Notes a failure, so that the user gets all of them at once. Returns whether the step has passed. */
    private boolean check(Runnable step) {
        try {
            step.run();
            return true;
        } catch (CommandFailure e) {
            if (AtExit.hasBegun()) {
                throw e;
            }
            obstacles.add(e.getMessage());
            return false;
        }
    }

    private static String name(NodeVolume volume) {
        return volume.before().namespace() + "/" + volume.node();
    }

    private void stopAtObstacles() {
        if (!obstacles.isEmpty()) {
            throw new CommandFailure("the nodes cannot leave " + host + ", and no volume was deleted.\n\n"
                    + String.join("\n\n", obstacles));
        }
    }

    private static <T> List<T> read(List<JsonNode> objects, Class<T> type) {
        return objects.stream().map(object -> Json.convert(object, type)).toList();
    }
}
