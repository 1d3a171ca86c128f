package dev.shardwright.snapshot.verification;

/** The result of counting the documents of one index. */
public sealed interface Counted {
    /** A closed index cannot be counted. */
    Counted CLOSED = new Not("it is closed");

    record Of(DocumentCount count) implements Counted {}

    /**
     * The documents could not be counted.
     *
     * @param why the reason, for messages
     */
    record Not(String why) implements Counted {}
}
