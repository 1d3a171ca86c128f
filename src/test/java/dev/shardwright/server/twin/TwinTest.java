package dev.shardwright.server.twin;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.shardwright.server.ServerTest;
import dev.shardwright.server.Site;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Before, during and after a copy to more shards, an application gets the answers that an index without a copy gives. */
@ServerTest
class TwinTest {
    static LongStream seeds() {
        long first = Long.getLong("twin.seed", 1);
        return LongStream.range(first, first + Integer.getInteger("twin.runs", 1));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void copiedIndexAnswersLikeItsTwin(long seed, Site site) throws JsonProcessingException {
        TwinStory story = new TwinStory(site, seed);
        try {
            story.run();
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError("""
                    Seed %d: %s
                    To repeat it on the same server: mvn -q test -Dtest=TwinTest -Dtwin.seed=%1$d
                    Its story:
                    %s""".formatted(seed, e.getMessage(), story.text()), e);
        }
    }
}
