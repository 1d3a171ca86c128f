package dev.shardwright.snapshot.verification;

import java.util.Optional;
import java.util.function.Predicate;

/** The result of reading a stored record. One that cannot be read may say anything, so it does not count as absent. */
public sealed interface Stored<T> {
    record Absent<T>() implements Stored<T> {}

    /** @param why has no part of the stored text */
    record Unreadable<T>(String why) implements Stored<T> {}

    record Value<T>(T value) implements Stored<T> {}

    /** The value, for a caller that concludes nothing from the lack of one. */
    default Optional<T> known() {
        return this instanceof Value<T>(var value) ? Optional.of(value) : Optional.empty();
    }

    /** A value that no release would have written is unreadable. */
    default Stored<T> require(Predicate<T> isValid) {
        return this instanceof Value<T>(var value) && !isValid.test(value) ? invalid() : this;
    }

    static <T> Stored<T> invalid() {
        return new Unreadable<>("its content is not valid");
    }
}
