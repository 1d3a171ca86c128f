package dev.shardwright.apiserver.manual;

/** What a user would run into with a command or a manifest of the documentation. */
final class Mistake extends RuntimeException {
    private static final long serialVersionUID = 1;

    Mistake(String message) {
        super(message);
    }
}
