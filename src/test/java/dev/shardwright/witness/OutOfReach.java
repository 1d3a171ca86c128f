package dev.shardwright.witness;

import java.io.Serial;

/** The claim can be true although the witness cannot check it. The message says why. */
final class OutOfReach extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    OutOfReach(String why) {
        super(why);
    }
}
