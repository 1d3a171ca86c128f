package dev.shardwright.e2e.harness;

import dev.shardwright.checker.Footprint;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The processes of a pod of dev/cluster, which are processes of this machine. It works without the API server. */
public record PodProcesses(String pod, ProcessHandle sandbox, List<ProcessHandle> programs) {

    private static final String DATA = "/usr/share/elasticsearch/data";

    /** Of a pod that runs. Skips the test on another Kubernetes. */
    public static PodProcesses of(Cluster cluster, String pod) {
        new LocalKubernetes().requireOneHost();
        return of(List.of(cluster.pod(pod).orElseThrow())).getFirst();
    }

    /** Those of the pods in which a program runs. */
    public static List<PodProcesses> of(List<Pod> pods) {
        Map<ProcessHandle, String> cgroups = ProcessHandle.allProcesses()
                .collect(Collectors.toMap(process -> process, process -> read(process, "cgroup")));
        List<PodProcesses> running = new ArrayList<>();
        for (Pod pod : pods) {
            Map<Boolean, List<ProcessHandle>> bySandbox = cgroups.keySet().stream()
                    .filter(process -> cgroups.get(process).contains("pod" + Pods.uid(pod)))
                    .collect(Collectors.partitioningBy(
                            process -> read(process, "comm").strip().equals("pause")));
            if (!bySandbox.get(true).isEmpty() && !bySandbox.get(false).isEmpty()) {
                running.add(new PodProcesses(Pods.name(pod), bySandbox.get(true).getFirst(), bySandbox.get(false)));
            }
        }
        return running;
    }

    public void kill() {
        programs.forEach(ProcessHandle::destroyForcibly);
    }

    /** Returns what resumes them. */
    public Runnable freeze() {
        signal("STOP");
        return () -> signal("CONT");
    }

    /** The Java processes of the container. None are left when it has ended. */
    public List<ProcessHandle> jvms() {
        return programs.stream()
                .filter(process ->
                        process.isAlive() && read(process, "comm").strip().equals("java"))
                .toList();
    }

    /**
     * Mounts the data volume read-only until the container ends. Files that are open stay writable, so Elasticsearch
     * notices it with its next new file, or with its check of the file system, which runs every two minutes.
     */
    public void makeVolumeReadOnly() {
        jvms().stream()
                .findFirst()
                .ifPresent(java -> whileAlive(
                        java, "mount", "--namespace=" + java.pid(), "--no-mtab", "--bind", "-o", "ro", DATA, DATA));
    }

    /** Adds rules of iptables to the network namespace of the pod. Returns what removes them. */
    public Runnable filter(List<String> rules) {
        if (network(sandbox).equals(network(ProcessHandle.current()))) {
            throw new IllegalStateException(pod + " has no network of its own");
        }
        rules.forEach(rule -> iptables("-I " + rule));
        return () -> rules.forEach(rule -> iptables("-D " + rule));
    }

    /** For a pod with one Java process. */
    public Footprint footprint() {
        ProcessHandle java = programs.getFirst();
        String histogram = Command.run(
                System.getProperty("java.home") + "/bin/jcmd", Long.toString(java.pid()), "GC.class_histogram");
        return new Footprint(
                Duration.between(java.info().startInstant().orElseThrow(), Instant.now()),
                Long.parseLong(histogram.substring(histogram.lastIndexOf(' ') + 1)) >> 20,
                Command.run("ls", file(java, "task").toString()).lines().count(),
                Command.run("find", file(java, "fd").toString(), "-ignore_readdir_race", "-lname", "socket:*")
                        .lines()
                        .count());
    }

    private void signal(String name) {
        programs.forEach(process -> whileAlive(process, "sh", "-c", "kill -s " + name + " " + process.pid()));
    }

    private void iptables(String arguments) {
        whileAlive(
                sandbox, ("nsenter --net --target " + sandbox.pid() + " iptables --wait " + arguments).split(" ", -1));
    }

    /** Another action can end the process at any time. */
    private static void whileAlive(ProcessHandle process, String... command) {
        try {
            if (process.isAlive()) {
                Command.run(command);
            }
        } catch (IllegalStateException failed) {
            if (!network(process).isEmpty()) {
                throw failed;
            }
        }
    }

    private static String network(ProcessHandle process) {
        try {
            return Files.readSymbolicLink(file(process, "ns/net")).toString();
        } catch (IOException ended) {
            return "";
        }
    }

    private static String read(ProcessHandle process, String name) {
        try {
            return Files.readString(file(process, name));
        } catch (IOException ended) {
            return "";
        }
    }

    private static Path file(ProcessHandle process, String name) {
        return Path.of("/proc", Long.toString(process.pid()), name);
    }
}
