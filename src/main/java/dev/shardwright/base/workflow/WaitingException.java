package dev.shardwright.base.workflow;

import dev.shardwright.api.Reason;
import dev.shardwright.base.kubernetes.Message;

/** A workflow cannot continue now. The status contains the reason, and the operator retries after a pause. */
public final class WaitingException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Reason reason;
    private final transient Message explanation;

    /**
     * Creates the exception.
     *
     * @param reason the reason of the condition
     */
    public WaitingException(Reason reason, Message message) {
        super(message.text());
        this.reason = reason;
        this.explanation = message;
    }

    /** For a message without a command. */
    public WaitingException(Reason reason, String message) {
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
