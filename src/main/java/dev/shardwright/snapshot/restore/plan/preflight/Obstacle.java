package dev.shardwright.snapshot.restore.plan.preflight;

import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.base.kubernetes.Message;

/**
 * A problem that prevents a restore.
 *
 * @param reason the reason of the condition
 * @param problem what is wrong, and what any user can do
 * @param specAdvice continues the last sentence of the cause with what needs another spec of the Restore; can be empty
 * @param instead the advice in its place for a user who cannot write that spec; can be empty
 */
public record Obstacle(RestoreReason reason, Message problem, String specAdvice, String instead) {
    public Obstacle(RestoreReason reason, String cause) {
        this(reason, Message.of(cause));
    }

    public Obstacle(RestoreReason reason, Message problem) {
        this(reason, problem, "", "");
    }

    public Obstacle specAdvice(String text) {
        return new Obstacle(reason, problem, text, instead);
    }

    /** For a user who cannot write the spec of the Restore. */
    public Obstacle withoutSpecAdvice() {
        return new Obstacle(reason, problem.withAdvice(instead));
    }

    /** Adds a sentence for all users. */
    public Obstacle and(String advice) {
        return new Obstacle(reason, problem.withAdvice(advice), specAdvice, instead);
    }

    public Message explanation() {
        return problem.withCause(cause -> cause + specAdvice);
    }

    /** The explanation as text. */
    public String message() {
        return explanation().text();
    }
}
