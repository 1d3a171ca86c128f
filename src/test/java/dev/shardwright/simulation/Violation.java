package dev.shardwright.simulation;

/** A guarantee did not hold. */
public final class Violation extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String guarantee;

    public Violation(String guarantee, String message) {
        this(guarantee, message, null);
    }

    public Violation(String guarantee, String message, Throwable cause) {
        super(guarantee + ": " + message, cause);
        this.guarantee = guarantee;
    }

    /** The name of the guarantee. */
    public String guarantee() {
        return guarantee;
    }
}
