package dev.shardwright.e2e.endurance;

import dev.shardwright.e2e.harness.Drain;
import dev.shardwright.e2e.harness.LocalKubernetes;
import dev.shardwright.e2e.harness.LocalObjects;
import dev.shardwright.e2e.harness.PodProcesses;
import dev.shardwright.e2e.harness.Pods;
import dev.shardwright.e2e.harness.Waiting;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.ResourceNotFoundException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/** Faults that destroy nothing. Each method returns what it has done, when the fault has ended. */
record Faults(Installation shop, LocalKubernetes local, Cleanup cleanup) {

    static final String RESET = "REJECT --reject-with tcp-reset";

    private static final Duration FOR_A_VICTIM = Duration.ofSeconds(45);

    String killNode(Step step) {
        return kill(node(step));
    }

    /** The second crash meets the node while it starts or recovers, and makes the kubelet wait. */
    String killNodeTwice(Step step) {
        String name = kill(node(step));
        step.hold();
        List<PodProcesses> again = PodProcesses.of(shop.observer().nodes().stream()
                .filter(pod -> Pods.name(pod).equals(name))
                .toList());
        again.forEach(PodProcesses::kill);
        return name + (again.isEmpty() ? ", which did not run at the second time" : "");
    }

    String freezeNode(Step step) {
        return freeze(node(step), step);
    }

    String killLeader() {
        return kill(leader());
    }

    String freezeLeader(Step step) {
        return freeze(leader(), step);
    }

    /** Like kubectl drain with a timeout. */
    String drainHost(Step step) {
        List<Pod> pods = new ArrayList<>(shop.observer().nodes());
        pods.addAll(shop.operator().podsToRemove());
        String host = step.victim(
                pods.stream().map(Pods::host).filter(Objects::nonNull).toList());
        pods.removeIf(pod -> !host.equals(Pods.host(pod)));
        List<String> evicted = new CopyOnWriteArrayList<>();
        Drain drain = cordon(host);
        cleanup.after(
                () -> Waiting.within(step.lasts(), () -> {
                    // A pod that is gone throws, and must not keep the others from their turn.
                    Collections.rotate(pods, 1);
                    if (!pods.isEmpty() && drain.tryToEvict(pods.getFirst())) {
                        evicted.add(Pods.name(pods.removeFirst()));
                    }
                    return false;
                }),
                () -> Git.repeat(() -> {
                    if (new LocalObjects(shop.api().client()).hosts().contains(host)) {
                        drain.close();
                    }
                }));
        return host + ", evicted " + evicted;
    }

    private Drain cordon(String host) {
        try {
            return Drain.of(shop.api().client(), host);
        } catch (ResourceNotFoundException removed) {
            throw new NotPossible(host + " was just removed");
        }
    }

    String restartApiServer() {
        local.restartApiServer();
        return "killed and started";
    }

    String stopBucket(Step step) {
        return filter(
                running(shop.bucket()::pods).getFirst(),
                step,
                List.of("INPUT -p tcp --dport 8080 -j " + step.variant(List.of("DROP", RESET))));
    }

    String fillBucket(Step step) {
        cleanup.after(step::hold, shop.bucket().fill());
        return "no byte was free";
    }

    String cutNodes(Step step) {
        PodProcesses node = node(step);
        String out = "OUTPUT -p tcp --dport 9300 -j DROP";
        String in = "INPUT -p tcp --dport 9300 -j DROP";
        String peer = step.victim(shop.observer().nodes().stream()
                .filter(pod -> !Pods.name(pod).equals(node.pod()))
                .map(pod -> pod.getStatus().getPodIP())
                .filter(Objects::nonNull)
                .toList());
        return filter(
                node,
                step,
                step.variant(List.of(
                        List.of(out),
                        List.of(in),
                        List.of(out, in),
                        List.of(out + " -d " + peer, in + " -s " + peer))));
    }

    /** With the second rule, a request on an open connection takes effect, and only its answer is lost. */
    String cutOperator(Step step, int port) {
        return filter(
                leader(),
                step,
                List.of(step.variant(List.of(
                        "OUTPUT -p tcp --dport " + port + " -j DROP",
                        "INPUT -p tcp --sport " + port + " -j DROP",
                        "OUTPUT -p tcp --dport " + port + " -j " + RESET))));
    }

    PodProcesses node(Step step) {
        return step.victim(running(shop.observer()::nodes));
    }

    private PodProcesses leader() {
        return running(() -> shop.operator().leader().stream().toList()).getFirst();
    }

    private static List<PodProcesses> running(Supplier<List<Pod>> pods) {
        List<PodProcesses> found = new CopyOnWriteArrayList<>();
        if (!Waiting.within(FOR_A_VICTIM, () -> found.addAll(PodProcesses.of(pods.get())))) {
            throw new NotPossible("no such pod runs");
        }
        return found;
    }

    private static String kill(PodProcesses victim) {
        victim.kill();
        return victim.pod();
    }

    private String freeze(PodProcesses victim, Step step) {
        cleanup.after(step::hold, victim.freeze());
        return victim.pod();
    }

    private String filter(PodProcesses victim, Step step, List<String> rules) {
        cleanup.after(step::hold, victim.filter(rules));
        return victim.pod() + " " + rules;
    }
}
