package dev.shardwright.base.kubernetes;

import dev.shardwright.api.ClusterRef;
import dev.shardwright.api.Remedy;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the commands that a {@link Message} advises, from single words. Each description begins a sentence that the command ends,
 * such as "To see its log", and names what is lost, if anything.
 *
 * @param cluster the name of the ElasticCluster, for the commands of the plugin
 */
public record Remedies(String namespace, String cluster) {
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_./:@+,-][A-Za-z0-9_./:@+,=-]*");

    public static Remedies of(HasMetadata cluster) {
        return new Remedies(
                cluster.getMetadata().getNamespace(), cluster.getMetadata().getName());
    }

    /** A command of kubectl in the namespace of an object. */
    public static Remedy kubectl(HasMetadata object, String description, String... words) {
        return of(object).kubectl(description, words);
    }

    /** The command that merges these fields, as JSON, into the spec of an object. */
    public static Remedy patch(HasMetadata object, String description, String kind, String spec) {
        String name = object.getMetadata().getName();
        return kubectl(object, description, "patch", kind, name, "--type", "merge", "-p", "{\"spec\":" + spec + "}");
    }

    /** The command that lets the cluster of a SnapshotRepository write in the place of another one. */
    public static Remedy succession(HasMetadata repository, String description, String writer) {
        return patch(repository, description, "esrepo", "{\"succeeds\":\"" + writer + "\"}");
    }

    /**
     * A request to Elasticsearch, as a message without a cause. The plugin does not reach an external cluster, so its request is an
     * advice and no remedy.
     *
     * @param cluster null for an external one
     * @param words the method, the path, and the body if there is one
     */
    public static Message request(String namespace, ClusterRef cluster, String description, String... words) {
        return cluster == null
                ? Message.of("", description + ": " + String.join(" ", words))
                : Message.of("", new Remedies(namespace, cluster.name()).plugin(description, "es", words));
    }

    /** The command that lets an object be deleted, although its finalizer has work left. */
    public static Remedy forcedDeletion(HasMetadata object, String description) {
        return kubectl(
                object,
                description,
                "annotate",
                object.getFullResourceName(),
                object.getMetadata().getName(),
                Labels.FORCE_DELETE + "=true");
    }

    /** A command with exactly these words, for one that has no namespace. */
    public static Remedy command(String description, List<String> words) {
        return new Remedy(
                description, words, words.stream().map(Remedies::quoted).collect(Collectors.joining(" ")));
    }

    /** A command of kubectl. The namespace comes last, or before a {@code --}. */
    public Remedy kubectl(String description, String... words) {
        List<String> all = new ArrayList<>(List.of("kubectl"));
        all.addAll(List.of(words));
        all.addAll(all.contains("--") ? all.indexOf("--") : all.size(), List.of("-n", namespace));
        return command(description, all);
    }

    /** The command that removes an annotation from an object in the namespace. */
    public Remedy annotationRemoval(String description, String kind, String name, String key) {
        return kubectl(description, "annotate", kind, name, key + "-");
    }

    /** A command of the kubectl plugin for the cluster. */
    public Remedy plugin(String description, String command, String... arguments) {
        return kubectl(
                description,
                Stream.concat(Stream.of("shardwright", command, cluster), Stream.of(arguments))
                        .toArray(String[]::new));
    }

    /**
     * The two steps that delete the cluster with all its data. No single command can, because the ElasticCluster does not have the
     * label of its claims.
     *
     * @param goal begins the first description, such as "To start again"
     */
    public List<Remedy> deletionWithClaims(String goal) {
        return List.of(
                kubectl(goal + ", first delete the cluster (step 1 of 2)", "delete", "esc", cluster),
                kubectl(
                        "Then delete its volumes, which loses all data of " + cluster + " for good (step 2 of 2)",
                        "delete",
                        "pvc",
                        "-l",
                        Labels.CLUSTER + "=" + cluster));
    }

    /** One word for a shell, whatever the text contains. */
    public static String quoted(String word) {
        return PLAIN.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
