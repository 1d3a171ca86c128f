package dev.shardwright.base.workflow;

import dev.shardwright.api.Reason;
import dev.shardwright.base.kubernetes.Message;

/** The work of a workflow has failed: a user must correct something. The status contains the reason. */
public final class FailedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Reason reason;
    private final transient Message explanation;

    /**
     * Creates the exception.
     *
     * @param reason the reason of the condition
     * @param message what is wrong, and what to do
     */
    public FailedException(Reason reason, Message message) {
        super(message.text());
        this.reason = reason;
        this.explanation = message;
    }

    /** For a message without a command. */
    public FailedException(Reason reason, String message) {
        this(reason, Message.of(message));
    }

    /** The message with its remedies, for the status. */
    public Message explanation() {
        return explanation;
    }

    public Reason reason() {
        return reason;
    }
}
