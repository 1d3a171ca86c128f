package dev.shardwright.witness;

import java.io.Serial;

/** The claim is about a cluster that the operator does not run, so no Secret with a login is published for it. */
final class OutOfReach extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    OutOfReach() {
        super("the cluster is external");
    }
}
