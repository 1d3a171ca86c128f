package dev.shardwright.e2e.endurance;

import dev.shardwright.e2e.harness.Api;
import dev.shardwright.e2e.harness.Command;
import dev.shardwright.e2e.harness.LocalKubernetes;
import dev.shardwright.e2e.harness.LocalObjects;
import dev.shardwright.e2e.harness.PodProcesses;
import dev.shardwright.e2e.harness.Pods;
import dev.shardwright.e2e.harness.Waiting;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/**
 * Faults that take hosts and storage away. A node is first cut off, and its volume is destroyed only when the others have
 * a master and all data. So a lost write is never the test's own work.
 */
record Losses(Installation shop, LocalKubernetes local, Cleanup cleanup, Backups backups) {

    private static final Duration FAILOVER = Duration.ofSeconds(75);

    String stopHost(Step step) {
        String host = host(step);
        local.stop(host);
        cleanup.after(step::hold, () -> local.start(host));
        return host;
    }

    String loseHost(Step step) {
        String host = host(step);
        local.stop(host);
        cleanup.after(
                () -> {
                    requireSurvivalWithout(nodesWithVolumeOn(host));
                    local.replace(host);
                },
                () -> local.start(host));
        // The steps of docs/hosts.md for an operator with the default permissions.
        Git.repeat(() -> nodesWithVolumeOn(host).forEach(this::deleteClaimAndPod));
        return host;
    }

    String loseVolume(Step step, PodProcesses node) {
        boolean keepsClaim = step.variant(List.of(true, false));
        cleanup.after(
                () -> {
                    requireSurvivalWithout(List.of(node.pod()));
                    if (!node.sandbox().isAlive()) {
                        throw new NotPossible(node.pod() + " has a new pod, which is not cut off");
                    }
                    if (keepsClaim) {
                        wipe(node);
                    } else {
                        Git.repeat(() -> deleteClaimAndPod(node.pod()));
                    }
                    node.kill();
                },
                node.filter(List.of(
                        "INPUT -p tcp --dport 9300 -j " + Faults.RESET,
                        "OUTPUT -p tcp --dport 9300 -j " + Faults.RESET)));
        return node.pod() + (keepsClaim ? ", wiped" : ", with its claim");
    }

    String loseBucketFiles() {
        if (!Waiting.within(Duration.ofMinutes(2), backups::hasLastingFiles)) {
            throw new NotPossible("no snapshot has the catalog yet");
        }
        backups.damaged();
        return shop.bucket().loseDataFiles(shop.git().repository()) + " files";
    }

    String loseNamespace() {
        if (!shop.git().recovers()) {
            throw new NotPossible("this release has no restoreFrom");
        }
        Instant saved = backups.lastGood();
        shop.git().loseNamespace(() -> {
            shop.history()
                    .count(
                            "writes between the last snapshot and a total loss",
                            shop.ledger().giveUpSince(saved));
            backups.lostAllSince(saved);
        });
        return "the last good snapshot began at " + shop.history().clock(saved);
    }

    private void requireSurvivalWithout(List<String> nodes) {
        Instant cut = Instant.now();
        if (!Waiting.within(FAILOVER, () -> shop.observer()
                .view()
                .filter(view -> view.at().isAfter(cut) && Collections.disjoint(view.members(), nodes))
                // After a restart of all nodes, the master lists no index at first.
                .filter(view -> view.indices().contains("orders"))
                .filter(view -> view.unavailable().stream().allMatch(Backups::isCopy))
                .isPresent())) {
            throw new NotPossible(nodes + " were only cut off, because the others needed them");
        }
    }

    private void wipe(PodProcesses node) {
        String folder =
                new LocalObjects(shop.api().client()).dataFolder(shop.api().namespace(), node.pod());
        List<PodProcesses> current = PodProcesses.of(shop.api().nodes().stream()
                .filter(pod -> Pods.name(pod).equals(node.pod()))
                .toList());
        current.forEach(PodProcesses::freeze);
        cleanup.after(
                () -> Command.run("find", folder, "-mindepth", "1", "-delete"),
                () -> current.forEach(PodProcesses::kill));
    }

    private void deleteClaimAndPod(String node) {
        KubernetesClient client = shop.api().client();
        client.persistentVolumeClaims()
                .inNamespace(shop.api().namespace())
                .withName("data-" + node)
                .delete();
        client.pods().inNamespace(shop.api().namespace()).withName(node).delete();
    }

    private List<String> nodesWithVolumeOn(String host) {
        return shop.api().list("persistentvolumeclaims").stream()
                .filter(claim -> claim.at("/metadata/annotations/volume.kubernetes.io~1selected-node")
                        .asText()
                        .equals(host))
                .map(claim -> Api.name(claim).replaceFirst("^data-", ""))
                .toList();
    }

    private String host(Step step) {
        return step.victim(new LocalObjects(shop.api().client()).hosts());
    }
}
