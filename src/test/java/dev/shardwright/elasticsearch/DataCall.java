package dev.shardwright.elasticsearch;

import dev.shardwright.elasticsearch.answer.Reply;
import dev.shardwright.elasticsearch.data.DataApi;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A named API call.
 *
 * @param sent   the requests that it sends: method, path and body
 * @param answer a response that is valid for each of these requests
 * @param slow   whether it has the timeout of 30 seconds
 */
record DataCall(String name, Function<DataApi, Reply<?>> asked, List<String> sent, String answer, boolean slow) {

    static Stream<DataCall> all() {
        return Stream.of(SnapshotCalls.all(), IndexCalls.all(), LifecycleCalls.all())
                .flatMap(calls -> calls);
    }

    static DataCall of(String name) {
        return all().filter(call -> call.name.equals(name)).findFirst().orElseThrow();
    }

    static DataCall quick(String name, Function<DataApi, Reply<?>> asked, String sent, String answer) {
        return new DataCall(name, asked, List.of(sent), answer, false);
    }

    static DataCall slow(String name, Function<DataApi, Reply<?>> asked, String sent, String answer) {
        return new DataCall(name, asked, List.of(sent), answer, true);
    }

    @Override
    public String toString() {
        return name;
    }
}
