package dev.shardwright.snapshot.datadrop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.ApplicationData;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AmountsTest {
    /** An index without documents has 249 bytes in a snapshot of 8.15.1. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "empty and not counted before, 1, 0, 249, 0, 0, 249, false",
        "two empty shards before,      1, 0, 498, 0, 0, 249, false",
        "no count and no size before,  1, 0,    , 0, 0, 249, false",
        "empty and not counted now,    0, 0, 249, 1, 0, 249, false",
        "another index is not counted, 1, 900, 50000, 1, 10, 50000, false",
        "documents before,             0, 1, 4000, 0, 0, 249, true",
        "bytes before,                 1, 0, 4000, 0, 0, 249, true",
        "bytes before and no index now, 1, 0, 4000, 0, 0, 0, true",
        "the same index is not counted, 1, 900, 90000, 1, 10, 60000, true"
    })
    void whatWasNotCountedIsNoNumber(
            String name,
            int uncounted,
            long documents,
            Long bytes,
            int uncountedNow,
            long documentsNow,
            long bytesNow,
            boolean isDrop) {
        assertThat(Amounts.isDrop(
                        new ApplicationData("", null, 2, uncounted, documents, bytes),
                        new ApplicationData("", null, 2, uncountedNow, documentsNow, bytesNow)))
                .isEqualTo(isDrop);
    }
}
