package dev.shardwright.cli.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A command line whose command can follow options, as with kubectl.
 *
 * @param command the first word that is no option, if there is one
 * @param arguments all other words
 */
record CommandWords(Optional<String> command, List<String> arguments) {
    private static final List<String> WITH_VALUE = List.of("-n", "--namespace", "--context", "--kubeconfig", "--as");

    static CommandWords of(List<String> line) {
        List<String> rest = new ArrayList<>(line);
        for (int i = 0; i < rest.size(); i++) {
            String word = rest.get(i);
            if (WITH_VALUE.contains(word)) {
                i++;
            } else if (word.equals("help")) {
                rest.set(i, "--help");
            } else if (!word.startsWith("-")) {
                rest.remove(i);
                return new CommandWords(Optional.of(word), rest);
            }
        }
        return new CommandWords(Optional.empty(), rest);
    }

    /** The first option that needs a command. */
    Optional<String> unknownWithoutCommand() {
        return arguments.stream()
                .filter(word -> word.startsWith("-") && !word.equals("-h") && !word.equals("--help"))
                .filter(word -> WITH_VALUE.stream().noneMatch(word::startsWith))
                .findFirst();
    }
}
