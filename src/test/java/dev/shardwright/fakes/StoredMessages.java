package dev.shardwright.fakes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;

/**
 * Shows that no decision reads a stored message, whose words another release may have chosen. A story runs twice, the second
 * time with {@link MessageScrambler}. The fakes pass what the operator stores and requests through this class, which does
 * nothing in other tests.
 */
public final class StoredMessages {
    private static final ThreadLocal<Run> CURRENT = new ThreadLocal<>();

    private record Run(boolean scrambles, List<String> decisions) {}

    private StoredMessages() {}

    /** Checks the stories of the seeds from 1 to this number. */
    public static void assertNotRead(int seeds, LongConsumer story) {
        LongStream.rangeClosed(1, seeds).forEach(seed -> assertNotRead("seed " + seed, () -> story.accept(seed)));
    }

    /** Checks that both runs have the same requests and writes. The story must stay in this thread. */
    public static void assertNotRead(String name, Runnable story) {
        List<String> plain = decisions(false, story);
        List<String> scrambled = decisions(true, story);
        assertThat(plain).as("the decisions of %s", name).isNotEmpty();
        for (int i = 0; i < Math.min(plain.size(), scrambled.size()); i++) {
            assertSame(name + ", decision " + i, plain.get(i), scrambled.get(i));
        }
        assertThat(scrambled.size()).as("the number of decisions of %s", name).isEqualTo(plain.size());
    }

    /** A status is long, so a failure shows it from shortly before the first difference. */
    private static void assertSame(String name, String plain, String scrambled) {
        int from = Math.max(0, Arrays.mismatch(plain.toCharArray(), scrambled.toCharArray()) - 150);
        assertThat(scrambled.substring(from)).as(name).isEqualTo(plain.substring(from));
    }

    private static List<String> decisions(boolean scrambles, Runnable story) {
        CURRENT.set(new Run(scrambles, new ArrayList<>()));
        try {
            story.run();
            return CURRENT.get().decisions();
        } finally {
            CURRENT.remove();
        }
    }

    /** Records a request. */
    public static void request(Object... parts) {
        if (CURRENT.get() != null) {
            CURRENT.get().decisions().add(readable(Arrays.deepToString(parts)));
        }
    }

    /** Records the write of a status, a mark or an annotation, and returns what to store. */
    public static <T> T write(T value) {
        if (CURRENT.get() != null) {
            JsonNode stored = MessageScrambler.tree(value);
            if (stored instanceof ObjectNode status) {
                status.remove("remedies"); // it repeats the commands of the messages
            }
            CURRENT.get().decisions().add(readable(stored.toString()));
        }
        return asStored(value);
    }

    /** What a write would store. The operator may compare that with what is stored, to save the write. */
    public static <T> T asStored(T value) {
        return CURRENT.get() != null && CURRENT.get().scrambles() ? MessageScrambler.scramble(value) : value;
    }

    /** A stored message in its own letters, for checks of what a user is told. */
    public static String readable(String message) {
        return Normalizer.normalize(message, Normalizer.Form.NFKC);
    }
}
