package dev.shardwright.snapshot.verification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.elasticsearch.answer.Done;
import dev.shardwright.elasticsearch.answer.ErrorResponse;
import dev.shardwright.elasticsearch.answer.FailureKind;
import dev.shardwright.elasticsearch.answer.Outcome;
import dev.shardwright.elasticsearch.answer.Reply;
import dev.shardwright.elasticsearch.index.IndexApi.IndexOperations;
import dev.shardwright.fakes.FakeElasticsearch;
import dev.shardwright.snapshot.verification.CountIndex.Moment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class CountIndexTest {
    private final List<String> requests = new ArrayList<>();
    private final Map<String, Reply<?>> overrides = new HashMap<>();

    private final class Fake extends FakeElasticsearch {
        @Override
        public Reply<Outcome<Done>> refresh(String index) {
            return reply("refresh " + index, new Done());
        }

        @Override
        public Reply<Outcome<Long>> count(String index) {
            return reply("count " + index, 10L);
        }

        @Override
        public Reply<Outcome<Map<String, IndexOperations>>> operations(List<String> indices) {
            String index = indices.getFirst();
            return reply("operations " + index, Map.of(index, new IndexOperations("u", 2, 12)));
        }

        @SuppressWarnings("unchecked")
        private <T> Reply<Outcome<T>> reply(String call, T value) {
            requests.add(call);
            return overrides.containsKey(call)
                    ? (Reply<Outcome<T>>) overrides.get(call)
                    : Reply.answer(new Outcome.Accepted<>(value));
        }
    }

    private Reply<Counted> run(Moment moment) {
        return new CountIndex("a", 2, moment).run(new Fake());
    }

    private static Reply<?> refused() {
        return Reply.answer(new Outcome.Refused<>(
                new ErrorResponse(404, "index_not_found_exception", "no such index [a]", List.of(), List.of())));
    }

    @Test
    void operationsAreReadBeforeTheFirstCountAndAfterTheSecond() {
        assertThat(run(Moment.Before).asOptional()).contains(new Counted.Of(new DocumentCount("u", 10, 12)));
        assertThat(requests).containsExactly("operations a", "refresh a", "count a");
        requests.clear();
        assertThat(run(Moment.After).asOptional()).contains(new Counted.Of(new DocumentCount("u", 10, 12)));
        assertThat(requests).containsExactly("operations a", "refresh a", "count a", "operations a");
    }

    @ParameterizedTest
    @CsvSource({
        "Before, operations a",
        "Before, refresh a",
        "Before, count a",
        "After, operations a",
        "After, refresh a",
        "After, count a",
    })
    void aRefusalIsAResult(Moment moment, String call) {
        overrides.put(call, refused());
        assertThat(run(moment).asOptional()).contains(new Counted.Not("index_not_found_exception: no such index [a]"));
    }

    @ParameterizedTest
    @EnumSource(FailureKind.class)
    void withoutAnAnswerThereIsNoResult(FailureKind problem) {
        for (Moment moment : Moment.values()) {
            for (String call : List.of("operations a", "refresh a", "count a")) {
                overrides.clear();
                overrides.put(call, Reply.failure(problem, "no."));
                assertThat(run(moment)).as(call).isEqualTo(Reply.failure(problem, "no."));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 3})
    void anIndexWithoutAllOfItsShardsIsNotWaitedFor(int primaries) {
        overrides.put(
                "operations a",
                Reply.answer(new Outcome.Accepted<>(Map.of("a", new IndexOperations("u", primaries, 12)))));
        Counted not = new Counted.Not("at least one primary shard is missing");
        assertThat(run(Moment.Before).asOptional()).contains(not);
        assertThat(run(Moment.After).asOptional()).contains(not);
        assertThat(requests).doesNotContain("count a");
        overrides.put("operations a", Reply.answer(new Outcome.Accepted<>(Map.of())));
        assertThat(run(Moment.Before).asOptional()).contains(not);
    }
}
