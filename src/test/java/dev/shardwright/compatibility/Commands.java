package dev.shardwright.compatibility;

import dev.shardwright.cli.command.CommandRun;
import dev.shardwright.cli.kubectl.OwnKind;
import java.util.List;
import java.util.regex.Pattern;

/** The commands and flags of the jar, which is also the kubectl plugin. A flag counts if the help names it and the program accepts it. */
final class Commands {
    private static final String FLAG = "(?<![\\w-])(--?[a-zA-Z][a-z-]*)";

    private Commands() {}

    static void addTo(Inventory names) {
        for (String command : find("(?m)^  ([a-z][a-z-]*)  ", answer("--help"))) {
            CommandRun help = CommandRun.of(command, "--help");
            if (help.exitCode() == 0) {
                names.add("commands of the jar", command);
                names.add("commands of the plugin", command);
                addFlags(command, help.output(), names);
            }
        }
        for (OwnKind kind : OwnKind.values()) {
            // The name is checked after the kind is accepted, and before any request.
            if (answer("why", kind.shortName() + "/").contains("has no name")) {
                names.add("kinds of the plugin", kind.shortName());
            }
        }
    }

    private static void addFlags(String command, String help, Inventory names) {
        for (String flag : find(FLAG, help)) {
            // With --help, a command reads its arguments and does nothing.
            if (!answer(command, "--help", flag).contains("unknown option " + flag + ":")) {
                names.add("flags of " + command, flag);
                names.add("flags of the plugin", flag);
            }
        }
    }

    private static String answer(String... arguments) {
        CommandRun run = CommandRun.of(arguments);
        return run.output() + run.errors();
    }

    private static List<String> find(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .distinct()
                .toList();
    }
}
