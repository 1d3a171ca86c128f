package dev.shardwright.base.kubernetes;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The commands in the messages about one ElasticCluster. A user can paste each into a shell. Each ends with its namespace, because only
 * such a command gets into status.remedies.
 */
public record ClusterCommands(String namespace, String cluster) {
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_./:-]+");

    public static ClusterCommands of(HasMetadata cluster) {
        return new ClusterCommands(
                cluster.getMetadata().getNamespace(), cluster.getMetadata().getName());
    }

    /** A command of kubectl itself, in the namespace of an object. The arguments must need no quotes. */
    public static String kubectl(HasMetadata object, String arguments) {
        return of(object).kubectl(arguments);
    }

    /** The command that merges these fields, as JSON, into the spec of an object. */
    public static String patch(HasMetadata object, String kind, String spec) {
        return kubectl(
                object,
                "patch " + kind + " " + object.getMetadata().getName() + " --type merge -p "
                        + quoted("{\"spec\":" + spec + "}"));
    }

    /** The command that lets the cluster of a SnapshotRepository write in the place of another one. */
    public static String succeed(HasMetadata repository, String writer) {
        return patch(repository, "esrepo", "{\"succeeds\":\"" + writer + "\"}");
    }

    /** A command of kubectl itself. The arguments must need no quotes. */
    public String kubectl(String arguments) {
        return "kubectl " + arguments + " -n " + namespace;
    }

    /** A command of the kubectl plugin. */
    public String plugin(String command, String... arguments) {
        return kubectl(Stream.concat(Stream.of("shardwright", command, cluster), Stream.of(arguments))
                .map(ClusterCommands::quoted)
                .collect(Collectors.joining(" ")));
    }

    /** A command of the kubectl plugin, as a list of words. Options come before a -- in it. */
    public static List<String> pluginWords(String namespace, List<String> arguments) {
        List<String> words = new ArrayList<>(List.of("kubectl", "shardwright"));
        words.addAll(arguments);
        words.addAll(words.contains("--") ? words.indexOf("--") : words.size(), List.of("-n", namespace));
        return words;
    }

    /** The commands that delete the cluster with all its data. */
    public String deleteWithClaims() {
        return kubectl("delete esc " + cluster) + " && " + kubectl("delete pvc -l " + Labels.CLUSTER + "=" + cluster);
    }

    public String es(String method, String path) {
        return plugin("es", method, path);
    }

    public String explainAllocation() {
        return es("GET", "/_cluster/allocation/explain");
    }

    /** One word for a shell, whatever the text contains. */
    public static String quoted(String word) {
        return PLAIN.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
