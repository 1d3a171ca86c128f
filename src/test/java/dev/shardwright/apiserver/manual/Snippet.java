package dev.shardwright.apiserver.manual;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A block of code in a page, or a command within a sentence. Each placeholder, such as {@code <cluster>}, has a value. */
record Snippet(int line, String language, String text) {
    static final String PLACEHOLDER_VALUE = "example";

    private static final Pattern CODE = Pattern.compile("(?ms)^( *)```(\\w*)\\n(.*?)^ *```|`([^`\\n]+)`");
    private static final Pattern COMMAND = Pattern.compile("(kubectl|helm|make|java -jar) .*");
    private static final Pattern PLACEHOLDER = Pattern.compile("<[a-zA-Z][\\w -]*>");

    static List<Snippet> in(String page) {
        List<Snippet> snippets = new ArrayList<>();
        Matcher code = CODE.matcher(page);
        while (code.find()) {
            int line = (int) page.substring(0, code.start() + 1).lines().count();
            String inline = code.group(4);
            if (inline == null) {
                String block = code.group(3).indent(-code.group(1).length());
                snippets.add(new Snippet(line, code.group(2), filled(block)));
            } else if (COMMAND.matcher(inline).matches()) {
                // A table needs a backslash before each |.
                snippets.add(new Snippet(line, "sh", filled(inline.replace("\\|", "|"))));
            }
        }
        return snippets;
    }

    private static String filled(String text) {
        return PLACEHOLDER.matcher(text).replaceAll(PLACEHOLDER_VALUE);
    }
}
