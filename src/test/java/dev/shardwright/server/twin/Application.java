package dev.shardwright.server.twin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.server.twin.Requests.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Sends each request to the copied index until it gets an answer that it need not repeat, and then to the twin. So both
 * accept the same writes in the same order. It repeats a request in its next turn, and not after some time.
 */
final class Application {
    private final Client copied;
    private final Client twin;
    private final Consumer<String> story;
    private final List<Request> waiting = new ArrayList<>();

    Application(Client copied, Client twin, Consumer<String> story) {
        this.copied = copied;
        this.twin = twin;
        this.story = story;
    }

    /** Returns the answer, and fails if the request would have to be repeated. */
    JsonNode require(Request request) {
        story.accept(request.text());
        return compared(request, request.send().apply(copied));
    }

    void send(Request request) {
        try {
            require(request);
        } catch (Client.RepeatException e) {
            story.accept("  is repeated later: " + e.getMessage());
            waiting.add(request);
        }
    }

    /** Repeats the requests that wait, in their order, until one of them must wait again. */
    void repeat() {
        try {
            for (; !waiting.isEmpty(); waiting.removeFirst()) {
                require(waiting.getFirst());
            }
        } catch (Client.RepeatException e) {
            story.accept("  waits again: " + e.getMessage());
        }
    }

    boolean isWaiting() {
        return !waiting.isEmpty();
    }

    private JsonNode compared(Request request, JsonNode answer) {
        JsonNode expected;
        try {
            expected = request.send().apply(twin);
        } catch (Client.RepeatException e) {
            throw new AssertionError("the twin has failed", e);
        }
        assertThat(expected.findValuesAsText("type"))
                .as("the role allows the request: %s", expected)
                .doesNotContain("security_exception");
        Answers.difference("", expected, answer).ifPresent(difference -> fail("The answers differ: " + difference));
        return answer;
    }
}
