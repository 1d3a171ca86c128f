package dev.shardwright.snapshot.verification;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.TextNode;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MemberNamesTest {
    /** Elasticsearch measures the metadata as JSON, and refuses a snapshot with more than 1,024 bytes of it. */
    @Test
    void manyShortNamesLeaveRoomForTheOtherMetadata() {
        List<Integer> sizes = IntStream.range(1, 200)
                .mapToObj(count ->
                        IntStream.range(0, count).mapToObj(i -> "i" + i).toList())
                .flatMap(members -> MemberNames.exceptions(Map.of("logs", members), members).stream())
                .map(text -> new TextNode(text).toString().length())
                .toList();

        assertThat(sizes).isNotEmpty().allMatch(size -> size <= 700);
    }
}
