package dev.shardwright.fakes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.Set;

/**
 * Replaces the letters and digits of messages by their full-width forms. Code no longer finds its words in them, but a person
 * can read them. A second pass changes nothing, so a message that quotes a stored one can still be compared.
 */
public final class MessageScrambler {
    /** The fields that have text for people, also in a list or as the values of a map. */
    private static final Set<String> MESSAGES = Set.of(
            "message",
            "waitingFor",
            "verifiedMessage",
            "cause",
            "unreadableMark",
            "choice",
            "notes",
            "obstacles",
            "excused",
            "skipped",
            "remark");

    private static final int TO_FULL_WIDTH = 0xFEE0;
    private static final KubernetesSerialization JSON = new KubernetesSerialization();

    private MessageScrambler() {}

    /** A copy of a status, or of a text with JSON such as a mark or an annotation. Compressed JSON stays as it is. */
    @SuppressWarnings("unchecked") // the copy has the same class
    public static <T> T scramble(T value) {
        return (T) JSON.convertValue(tree(value), value.getClass());
    }

    static JsonNode tree(Object value) {
        JsonNode tree = JSON.convertValue(value, JsonNode.class);
        // In a status, remedies repeat the commands of its messages. In a mark or an annotation, they stay as values.
        tree.findParents("remedies").forEach(parent -> ((ObjectNode) parent).remove("remedies"));
        return visit(tree, false);
    }

    private static JsonNode visit(JsonNode node, boolean isMessage) {
        if (node instanceof ObjectNode object) {
            object.properties()
                    .forEach(field ->
                            field.setValue(visit(field.getValue(), isMessage || MESSAGES.contains(field.getKey()))));
        } else if (node instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                array.set(i, visit(array.get(i), isMessage));
            }
        } else if (node.isTextual() && isMessage) {
            return TextNode.valueOf(fullWidth(node.asText()));
        } else if (node.asText().startsWith("{\"")) {
            return TextNode.valueOf(
                    visit(JSON.unmarshal(node.asText(), JsonNode.class), false).toString());
        }
        return node;
    }

    private static String fullWidth(String message) {
        StringBuilder text = new StringBuilder();
        message.codePoints()
                .map(c -> c < 0x80 && Character.isLetterOrDigit(c) ? c + TO_FULL_WIDTH : c)
                .forEach(text::appendCodePoint);
        return text.toString();
    }
}
