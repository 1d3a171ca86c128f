package dev.shardwright.elasticsearch;

/** An answer with a successful status and a body that is not valid. The message names the place and quotes no value. */
final class MalformedAnswerException extends RuntimeException {
    private static final long serialVersionUID = 1;

    MalformedAnswerException(String message) {
        super(message);
    }

    /** The beginning of a message about one index. */
    static String inIndex(String name) {
        return "index " + PlainText.of(name) + ": ";
    }

    static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new MalformedAnswerException(otherwise);
        }
    }
}
