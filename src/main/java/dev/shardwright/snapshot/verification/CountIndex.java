package dev.shardwright.snapshot.verification;

import dev.shardwright.connection.ErrorText;
import dev.shardwright.elasticsearch.answer.Outcome;
import dev.shardwright.elasticsearch.answer.Reply;
import dev.shardwright.elasticsearch.data.DataApi;
import dev.shardwright.elasticsearch.index.IndexApi.IndexOperations;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Counts the documents of an index.
 *
 * @param shards the number of its primary shards
 * @param moment whether this is the count before or after a snapshot. The number of operations is read before the first
 *     count and after the second one, so that no write in between is missed
 */
public record CountIndex(String name, int shards, Moment moment) {
    private static final String CLOSED = "index_closed_exception";

    /** Whether the documents are counted before or after the snapshot. */
    public enum Moment {
        Before,
        After
    }

    /** A missing shard is a result and not a failure, so that no workflow waits for an impossible count. */
    public Reply<Counted> run(DataApi api) {
        return whole(
                api,
                before -> with(refreshedCount(api), documents -> switch (moment) {
                    case Before -> Reply.answer(count(documents, before));
                    case After -> whole(api, after -> Reply.answer(count(documents, after)));
                }));
    }

    private Reply<Counted> whole(DataApi api, Function<IndexOperations, Reply<Counted>> then) {
        return with(operations(api), operations -> operations
                .filter(o -> o.primaries() == shards)
                .map(then)
                .orElseGet(() -> Reply.answer(new Counted.Not("at least one primary shard is missing"))));
    }

    static Counted count(long documents, IndexOperations operations) {
        return new Counted.Of(new DocumentCount(operations.uuid(), documents, operations.operations()));
    }

    private Reply<Outcome<Optional<IndexOperations>>> operations(DataApi api) {
        return Outcome.map(api.operations(List.of(name)), all -> Optional.ofNullable(all.get(name)));
    }

    private Reply<Outcome<Long>> refreshedCount(DataApi api) {
        return Outcome.then(api.refresh(List.of(name)), done -> api.count(name));
    }

    /** If the cluster refuses the request, the index cannot be counted. */
    private static <A> Reply<Counted> with(Reply<Outcome<A>> reply, Function<A, Reply<Counted>> then) {
        return switch (reply) {
            case Reply.Failure<Outcome<A>>(var problem, var message) -> Reply.failure(problem, message);
            case Reply.Answer<Outcome<A>>(Outcome.Refused<A>(var why)) ->
                Reply.answer(why.type().equals(CLOSED) ? Counted.CLOSED : new Counted.Not(ErrorText.of(why)));
            case Reply.Answer<Outcome<A>>(Outcome.Accepted<A>(var value)) -> then.apply(value);
        };
    }
}
