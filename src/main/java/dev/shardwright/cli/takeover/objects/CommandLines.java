package dev.shardwright.cli.takeover.objects;

import dev.shardwright.base.kubernetes.Remedies;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Writes commands that the user can paste into a shell. They reach the same cluster and namespace as this run.
 *
 * @param program how this program was started, for example java -jar shardwright.jar
 * @param connection the options that kubectl and the takeover share: -n, --context and --kubeconfig
 * @param options the options of this run that each further run needs, too
 */
public record CommandLines(List<String> program, List<String> connection, List<String> options) {

    /** Replaces the namespace, if there is one. */
    public CommandLines inNamespace(String namespace) {
        List<String> rest = connection.indexOf("-n") == 0 ? connection.subList(2, connection.size()) : connection;
        return new CommandLines(program, joined(List.of(List.of("-n", namespace), rest)), options);
    }

    public String kubectl(String... arguments) {
        return kubectl(List.of(arguments));
    }

    public String kubectl(List<String> arguments) {
        return line(List.of(List.of("kubectl"), connection, arguments));
    }

    public String takeover(String... arguments) {
        return line(List.of(program, List.of("takeover"), connection, options, List.of(arguments)));
    }

    private static String line(List<List<String>> parts) {
        return joined(parts).stream().map(Remedies::quoted).collect(Collectors.joining(" "));
    }

    private static List<String> joined(List<List<String>> parts) {
        return parts.stream().flatMap(List::stream).toList();
    }
}
