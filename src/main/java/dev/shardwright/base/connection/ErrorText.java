package dev.shardwright.base.connection;

import dev.shardwright.base.elasticsearch.answer.ErrorResponse;
import dev.shardwright.base.elasticsearch.answer.ErrorResponse.NodeError;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Error messages of servers without the parts that differ each time. So a status with such a message changes only when
 * the error changes.
 */
public final class ErrorText {
    private record Cut(Pattern pattern, String replacement) {
        static Cut of(String pattern, String replacement) {
            return new Cut(Pattern.compile(pattern), replacement);
        }
    }

    private static final List<Cut> CUTS = List.of(
            Cut.of("[;,] ?(?:S3 )?(?:Extended )?Request ID: [^;,)]*", ""),
            Cut.of("; Proxy: null", ""),
            Cut.of(" ?\\(SDK (?:Attempt Count: \\d+|Diagnostics: [^)]*)\\)", ""),
            Cut.of("tests-[A-Za-z0-9_-]{10,}", "tests"), // the name of a file that a verification writes
            Cut.of("\\{([^{}]+)}(?:\\{[^{}]*})+", "$1"), // only the name of a node
            Cut.of("\\b\\d+(?:\\.\\d+)?(?:[smh]/\\d+ms|ms|micros|nanos)\\b", "some time"),
            // A host without its address, and an index without its UUID. A block keeps its number and its name.
            Cut.of("\\[(?![A-Z_]+/\\d+/)([\\w.-]+)/[^]]*]", "[$1]"),
            Cut.of("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z?", "some moment"),
            Cut.of("@[0-9a-f]{5,8}\\b", ""));

    private ErrorText() {}

    /** An error response in one line. Its reason often says only what has failed, so the last cause is added. */
    public static String of(ErrorResponse why) {
        List<NodeError> nodes = nodes(why);
        if (!nodes.isEmpty()) {
            return why.type() + ": "
                    + steady("node " + name(nodes.getFirst()) + ": "
                            + nodes.getFirst().text());
        }
        String text = why.type() + ": " + steady(why.reason());
        // The causes of a verification are those of single nodes, in an order that changes.
        if (why.causes().isEmpty() || why.type().equals("repository_verification_exception")) {
            return text;
        }
        String cause = steady(why.causes().getLast());
        boolean isKnown = text.contains(cause.substring(cause.indexOf(':') + 1).strip());
        return isKnown ? text : text + "; caused by " + cause;
    }

    /** The nodes that reported an error, always in the same order. */
    public static List<NodeError> nodes(ErrorResponse why) {
        return why.nodes().stream()
                .sorted(Comparator.comparing(ErrorText::name))
                .toList();
    }

    /** The name of a node that reported an error, or its ID. */
    public static String name(NodeError node) {
        return node.nodeName().orElse(node.nodeId());
    }

    /** The reason for a missing answer, with the name of the cluster instead of the address of one node. */
    public static String noAnswer(LinkState lookup, String message) {
        if (!(lookup instanceof LinkState.Usable(var found))) {
            return message;
        }
        String text = message;
        for (String shown : found.target().addresses()) {
            text = text.replace(shown, found.name());
        }
        return steady(text);
    }

    /** The text without the parts that differ each time. */
    public static String steady(String text) {
        String steady = text;
        for (Cut cut : CUTS) {
            steady = cut.pattern().matcher(steady).replaceAll(cut.replacement());
        }
        return steady;
    }
}
