package dev.shardwright.base.kubernetes.status;

import dev.shardwright.api.ExplainedReason;
import dev.shardwright.api.Reason;
import dev.shardwright.api.Urgency;
import dev.shardwright.base.kubernetes.Message;

/**
 * What is wrong with a resource, or what it waits for. {@link StalledRule} derives conditions from it, and the preview
 * prints it.
 *
 * @param explanation what is wrong or awaited, and what to do
 * @param urgency when it needs a person. This can differ from the usual urgency of its reason
 * @param progress changes when what is awaited makes progress; null if that cannot be measured
 */
public record ResourceFinding(Reason reason, Message explanation, Urgency urgency, String progress) {
    public ResourceFinding(Reason reason, Message message, Urgency urgency) {
        this(reason, message, urgency, null);
    }

    public ResourceFinding(Reason reason, String message, Urgency urgency) {
        this(reason, Message.of(message), urgency);
    }

    /** A finding with the usual urgency of its reason. */
    public ResourceFinding(ExplainedReason reason, Message message) {
        this(reason, message, reason.urgency());
    }

    public ResourceFinding(ExplainedReason reason, String message) {
        this(reason, Message.of(message));
    }

    /** A problem that only a person can end. */
    public static ResourceFinding stalled(Reason reason, Message message) {
        return new ResourceFinding(reason, message, Urgency.AtOnce);
    }

    public static ResourceFinding stalled(Reason reason, String message) {
        return stalled(reason, Message.of(message));
    }

    /** A problem that can still end by itself, such as a new role that is missing, needs a person only if it lasts. */
    public static ResourceFinding waiting(ExplainedReason reason, Message message) {
        return new ResourceFinding(reason, message, reason.isActionNeeded() ? Urgency.Later : reason.urgency());
    }

    public static ResourceFinding waiting(ExplainedReason reason, String message) {
        return waiting(reason, Message.of(message));
    }

    public static ResourceFinding of(ExplainedReason reason, Message message, boolean isStalled) {
        return isStalled ? stalled(reason, message) : waiting(reason, message);
    }

    public static ResourceFinding of(ExplainedReason reason, String message, boolean isStalled) {
        return of(reason, Message.of(message), isStalled);
    }

    /** The explanation as text, for a terminal or a log. A status needs {@link #explanation}, which has the remedies. */
    public String message() {
        return explanation.text();
    }

    public ResourceFinding withUrgency(Urgency other) {
        return new ResourceFinding(reason, explanation, other, progress);
    }

    public ResourceFinding withMessage(String other) {
        return withMessage(Message.of(other));
    }

    public ResourceFinding withMessage(Message other) {
        return new ResourceFinding(reason, other, urgency, progress);
    }

    public ResourceFinding withProgress(String other) {
        return new ResourceFinding(reason, explanation, urgency, other);
    }

    /** Whether waiting does not help. */
    public boolean isActionNeeded() {
        return urgency == Urgency.AtOnce;
    }

    /** The status of a condition Ready that has this finding: False, unless the reason names another. */
    public String readyStatus() {
        return reason instanceof ExplainedReason explained ? explained.status() : "False";
    }
}
