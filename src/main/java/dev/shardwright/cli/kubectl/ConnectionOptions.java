package dev.shardwright.cli.kubectl;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The options with which each command selects a Kubernetes cluster, a namespace and a user. Each is null if it was not given. */
public final class ConnectionOptions {
    private static final int AFTER_OWN_OPTIONS = 100;

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAMESPACE",
            order = AFTER_OWN_OPTIONS,
            description = "the namespace; by default that of the context")
    public String namespace;

    @Option(
            names = "--context",
            paramLabel = "CONTEXT",
            order = AFTER_OWN_OPTIONS,
            description = "a context of your kubeconfig")
    public String context;

    @Option(
            names = "--kubeconfig",
            paramLabel = "FILE",
            order = AFTER_OWN_OPTIONS,
            description = "by default KUBECONFIG, or ~/.kube/config")
    public Path file;

    @Option(names = "--as", paramLabel = "USER", order = AFTER_OWN_OPTIONS, description = "act as this user")
    public String user;

    /** The options that lead to the same Kubernetes as the same user. */
    public List<String> words() {
        List<String> words = new ArrayList<>();
        if (context != null) {
            words.add("--context=" + context);
        }
        if (file != null) {
            words.add("--kubeconfig=" + file);
        }
        if (user != null) {
            words.add("--as=" + user);
        }
        return words;
    }
}
