package dev.shardwright.apiserver.manual;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The commands in a piece of shell code, also those in pipes and substitutions.
 *
 * @param commands the words of each command, without quotes and redirections
 * @param inputs the here-documents
 */
record ShellText(List<List<String>> commands, List<String> inputs) {
    private static final Pattern HERE_DOCUMENT = Pattern.compile("(?ms)<<-? ?'?(\\w+)'?([^\\n]*\\n)(.*?)^\\1$");
    private static final Pattern SUBSTITUTION = Pattern.compile("\\$\\(((?:'[^']*'|[^()'])*+)\\)");
    private static final String WORD = "(?:'[^']*'|\"(?:\\\\.|[^\"\\\\])*+\"|\\\\.|[^\\s'\"\\\\|;&<>])++";
    private static final Pattern TOKEN =
            Pattern.compile("#.*|\\d?[<>]+&? *" + WORD + "|(?<end>[\\n|;&])|(?<word>" + WORD + ")");
    private static final Pattern QUOTED = Pattern.compile("'([^']*)'|\"((?:\\\\.|[^\"\\\\])*+)\"");
    private static final Pattern BEFORE_THE_PROGRAM = Pattern.compile("\\w+=.*|sudo|do|then|if|until|while|watch");

    static ShellText of(String text) {
        List<String> inputs = HERE_DOCUMENT
                .matcher(text)
                .results()
                .map(match -> match.group(3))
                .toList();
        String code = HERE_DOCUMENT.matcher(text).replaceAll("$2").replace("\\\n", " ");
        List<List<String>> commands = new ArrayList<>();
        SUBSTITUTION.matcher(code).results().forEach(match -> commands.addAll(split(match.group(1))));
        commands.addAll(split(SUBSTITUTION.matcher(code).replaceAll(Snippet.PLACEHOLDER_VALUE)));
        return new ShellText(commands, inputs);
    }

    private static List<List<String>> split(String code) {
        List<List<String>> commands = new ArrayList<>();
        List<String> words = new ArrayList<>();
        Matcher token = TOKEN.matcher(code + "\n");
        while (token.find()) {
            String word = token.group("word");
            if (word != null
                    && !(words.isEmpty() && BEFORE_THE_PROGRAM.matcher(word).matches())) {
                words.add(unquoted(word));
            } else if (token.group("end") != null && !words.isEmpty()) {
                commands.add(List.copyOf(words));
                words.clear();
            }
        }
        return commands;
    }

    private static String unquoted(String word) {
        return QUOTED.matcher(word)
                .replaceAll(part -> Matcher.quoteReplacement(
                        part.group(1) != null ? part.group(1) : part.group(2).replace("\\\"", "\"")));
    }
}
