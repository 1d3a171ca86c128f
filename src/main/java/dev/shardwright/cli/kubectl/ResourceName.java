package dev.shardwright.cli.kubectl;

import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.cli.terminal.CommandFailure;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One of our resources in the namespace of a command. */
public record ResourceName(OwnKind kind, String name) {
    /** Reads NAME, which is a cluster, or TYPE/NAME. */
    public static ResourceName parse(String word) {
        int slash = word.indexOf('/');
        String type = slash < 0 ? "esc" : word.substring(0, slash);
        OwnKind kind = OwnKind.called(type)
                .orElseThrow(() -> new CommandFailure(
                        "'" + type + "' is not supported. Use NAME for an ElasticCluster, or one of these: "
                                + Stream.of(OwnKind.values())
                                        .map(each -> each.shortName() + "/NAME")
                                        .collect(Collectors.joining(", "))));
        String name = withoutType(word);
        if (name.isEmpty()) {
            throw new CommandFailure(word.isEmpty() ? "the name is empty" : "'" + word + "' has no name after the /");
        }
        // kubectl would read it as an option.
        if (name.startsWith("-")) {
            throw new CommandFailure("'" + name + "' is no name of a resource");
        }
        return new ResourceName(kind, name);
    }

    /** The name in a word such as pod/NAME. */
    public static String withoutType(String word) {
        return word.substring(word.lastIndexOf('/') + 1);
    }

    public boolean isCluster() {
        return kind == OwnKind.ElasticCluster;
    }

    /** Selects its pods. */
    public String selector() {
        return (kind == OwnKind.Kibana ? Labels.KIBANA : Labels.CLUSTER) + "=" + name;
    }

    /** As the user writes it in a command. */
    @Override
    public String toString() {
        return isCluster() ? name : kind.shortName() + "/" + name;
    }
}
