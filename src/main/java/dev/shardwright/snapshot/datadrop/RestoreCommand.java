package dev.shardwright.snapshot.datadrop;

import dev.shardwright.api.Remedy;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.util.ShortText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The command of the kubectl plugin that brings deleted data back from one snapshot. */
public record RestoreCommand(String namespace, String cluster, String repository, String snapshot) {
    private static final int LONGEST_NAME = 255;

    /** Empty for an external cluster, which the plugin cannot name. */
    public static Optional<RestoreCommand> from(SnapshotRepository repository, String snapshot) {
        return Optional.ofNullable(repository.getSpec().clusterRef())
                .map(cluster -> new RestoreCommand(
                        repository.getMetadata().getNamespace(),
                        cluster.name(),
                        repository.getMetadata().getName(),
                        snapshot));
    }

    /** For the case that it is not known which indices have lost data. It changes no existing index. */
    public Remedy copyOfAll() {
        return copyOf(List.of("*"));
    }

    public Remedy copyOf(List<String> indices) {
        return restore("restore it beside the existing indices", indices, "--to", "copy-*");
    }

    /** It works whether an application has created the indices again or not. */
    public Remedy replacing(List<String> indices) {
        return restore("restore it, which moves the present documents to a copy", indices, "--replace");
    }

    private Remedy restore(String goal, List<String> indices, String... options) {
        List<String> words =
                new ArrayList<>(indices.stream().map(RestoreCommand::line).toList());
        words.addAll(List.of(options));
        words.addAll(List.of("--snapshot", line(snapshot), "--repository", repository));
        return new Remedies(namespace, cluster)
                .plugin("If data was deleted by mistake, " + goal, "restore", words.toArray(String[]::new));
    }

    /** Whoever can write to the storage chooses these names. */
    private static String line(String name) {
        return ShortText.of(name, LONGEST_NAME);
    }
}
