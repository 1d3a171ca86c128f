package dev.shardwright.elasticsearch;

import java.util.function.Function;

/** The answer to a request that a server may refuse. The reason is shown to users. */
public sealed interface Verdict<T> {

    /** The request succeeded. */
    record Granted<T>(T value) implements Verdict<T> {}

    /** The server refused the request. */
    record Refused<T>(ErrorResponse error) implements Verdict<T> {}

    /** The result of the next request if this one was granted, otherwise the same failure or refusal. */
    static <A, B> Reply<Verdict<B>> then(Reply<Verdict<A>> reply, Function<A, Reply<Verdict<B>>> next) {
        return reply.then(outcome -> switch (outcome) {
            case Refused<A>(var why) -> Reply.answer(new Refused<>(why));
            case Granted<A>(var value) -> next.apply(value);
        });
    }

    /** The same result with another value. */
    static <A, B> Reply<Verdict<B>> map(Reply<Verdict<A>> reply, Function<A, B> form) {
        return then(reply, value -> Reply.answer(new Granted<>(form.apply(value))));
    }

    /** The result of a request that cannot be refused. */
    static <A> Reply<Verdict<A>> accepted(Reply<A> reply) {
        return reply.then(value -> Reply.answer(new Granted<>(value)));
    }
}
