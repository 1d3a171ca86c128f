package dev.shardwright.witness;

import java.io.Serial;

/** What a user would get in place of what a status claims. */
final class Objection extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    private final boolean lasting;

    private Objection(String message, boolean lasting) {
        super(message);
        this.lasting = lasting;
    }

    /** It can end by itself: a pod has just stopped, the machine is busy, or a node has not yet loaded a file. */
    static Objection forNow(String message) {
        return new Objection(message, false);
    }

    /** A later attempt would only hide that the claim came too early. */
    static Objection lasting(String message) {
        return new Objection(message, true);
    }

    boolean isLasting() {
        return lasting;
    }
}
