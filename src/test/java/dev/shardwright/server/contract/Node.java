package dev.shardwright.server.contract;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.server.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/** One node of Elasticsearch, real or fake, and the answers that the operator's client has got from it. */
abstract class Node {
    private final List<String> answers = new ArrayList<>();

    abstract DataApi api();

    /** Creates an index without replicas, and with three documents. */
    abstract void create(String index, int shards);

    /** Waits until no snapshot of this repository runs. */
    abstract void awaitSnapshots(String repository);

    /** Waits until all shards of this index have started. */
    abstract void awaitShards(String index);

    /** Runs the story on both, and compares the answers. */
    static void assertAgree(Site site, Consumer<Node> story) {
        Node fake = new FakeNode(site.version());
        try (RealNode real = new RealNode(site)) {
            story.accept(real);
            story.accept(fake);
            List<String> expected = ((Node) real).answers;
            assertThat(fake.answers).isNotEmpty().hasSameSizeAs(expected);
            assertThat(IntStream.range(0, expected.size())
                            .filter(i -> !expected.get(i).equals(fake.answers.get(i)))
                            .mapToObj(i -> "\nserver: " + expected.get(i) + "\n  fake: " + fake.answers.get(i)))
                    .as("answers that differ")
                    .isEmpty();
        }
    }

    /** Notes whether a request was accepted, or else the status and the type of its error. */
    final void note(String request, Reply<? extends Outcome<?>> reply) {
        answers.add(request + ": " + kind(reply));
    }

    /** Also notes what a workflow reads from an accepted answer. UUIDs, times and sizes differ. */
    final <T> void note(String request, Reply<Outcome<T>> reply, Function<T, ?> read) {
        answers.add(request + ": "
                + (reply instanceof Reply.Answer<Outcome<T>>(Outcome.Accepted<T>(T value))
                        ? String.valueOf(read.apply(value))
                        : kind(reply)));
    }

    /** Notes what has become of an index. */
    final void noteState(String after, String name) {
        note(name + " after " + after, api().listIndices(), list -> list.readable().stream()
                .filter(index -> index.name().equals(name))
                .map(index -> List.of(
                        index.open() ? "open" : "closed",
                        index.hidden() ? "hidden" : "visible",
                        index.shards(),
                        index.replicas(),
                        new TreeSet<>(index.aliases()),
                        index.settings().entrySet().stream()
                                .filter(setting -> setting.getKey().startsWith("index.blocks."))
                                .map(Object::toString)
                                .sorted()
                                .toList()))
                .toList());
    }

    /** For a request that only prepares the next one. */
    static void require(Reply<? extends Outcome<?>> reply) {
        assertThat(kind(reply)).as("%s", reply).isEqualTo("accepted");
    }

    static boolean isAccepted(Reply<? extends Outcome<?>> reply) {
        return kind(reply).equals("accepted");
    }

    private static String kind(Reply<? extends Outcome<?>> reply) {
        if (reply instanceof Reply.Failure<?> failure) {
            return "fails with " + failure.problem();
        }
        return reply.asOptional().orElseThrow() instanceof Outcome.Refused<?> refused
                ? "refused with " + refused.error().status() + " "
                        + refused.error().type()
                : "accepted";
    }
}
