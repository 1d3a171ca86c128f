package dev.shardwright.apiserver.manual;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The arguments of kubectl or Helm, read with the help texts of the real program.
 *
 * @param command such as "get" or "rollout status"
 * @param flags the values of each flag, by its long name
 */
record Arguments(String command, List<String> operands, Map<String, List<String>> flags) {
    /** Refuses a command or a flag that the help does not have. */
    static Arguments of(List<String> arguments, Function<String, String> helpOf) {
        String command = "";
        List<String> operands = new ArrayList<>();
        Map<String, List<String>> flags = new HashMap<>();
        for (int i = 0; i < arguments.size() && !arguments.get(i).equals("--"); i++) {
            String word = arguments.get(i);
            String help = helpOf.apply(command);
            if (word.matches("-.+")) {
                List<String> parts = nameAndValue(word);
                Matcher flag = lineOf(parts.getFirst()).matcher(help);
                if (!flag.find()) {
                    throw new Mistake(command + " has no flag " + parts.getFirst());
                }
                boolean valueFollows = parts.size() == 1 && takesValue(flag.group(2)) && i + 1 < arguments.size();
                String value = valueFollows ? arguments.get(++i) : parts.getLast();
                flags.computeIfAbsent(flag.group(1), name -> new ArrayList<>()).add(value);
            } else if (command.isEmpty() || help.contains("Available Commands:")) {
                if (!help.contains("\n  " + word + " ")) {
                    throw new Mistake("there is no command " + (command + " " + word).strip());
                }
                command = (command + " " + word).strip();
            } else {
                operands.add(word);
            }
        }
        return new Arguments(command, operands, flags);
    }

    List<String> values(String flag) {
        return flags.getOrDefault(flag, List.of());
    }

    /** kubectl writes "-w, --watch=false:" and "--for='':". Helm writes "--wait" and "--set stringArray". */
    private static Pattern lineOf(String flag) {
        return Pattern.compile(
                "(?m)^\\s+(?=(?:-\\w, )?" + Pattern.quote(flag) + "[=, \\[])(?:-\\w, )?(--[\\w-]+)(=\\S*| \\S+)?");
    }

    private static List<String> nameAndValue(String word) {
        if (word.matches("-\\w[^=].*")) {
            return List.of(word.substring(0, 2), word.substring(2));
        }
        return List.of(word.split("=", 2));
    }

    private static boolean takesValue(String type) {
        return type != null && !type.matches("=(true|false):|.*\\[=.*");
    }
}
