package dev.shardwright.cli.sizing.calculation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.shardwright.base.capacity.ByteSize;
import dev.shardwright.base.capacity.InvalidInputException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Parsing of the sizes and times that users enter. */
class InputTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            100GB,     100000000000,    100 GB,    100G
            100 GB,    100000000000,    100 GB,    100G
            100g,      100000000000,    100 GB,    100G
            0.1TB,     100000000000,    100 GB,    100G
            0.1 tb,    100000000000,    100 GB,    100G
            2.16TB,    2160000000000,   2.16 TB,   2160G
            1PB,       1000000000000000, 1 PB,     1P
            1500 kb,   1500000,         1.5 MB,    1500k
            512MiB,    536870912,       536.87 MB, 512Mi
            500Gi,     536870912000,    536.87 GB, 500Gi
            2TiB,      2199023255552,   2.2 TB,    2Ti
            """)
    void sizeIsRead(String text, long bytes, String shown, String quantity) {
        ByteSize size = ByteSize.parse(text);

        assertThat(size.bytes()).isEqualTo(bytes);
        assertThat(size).hasToString(shown);
        assertThat(size.quantity()).isEqualTo(quantity);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "GB", "100", "100XB", "1,5TB", "0,1TB", "1e3GB", "0GB", "-5GB", "0.0000000001GB", "11PB"})
    void sizeIsRefusedAndQuoted(String text) {
        assertThatExceptionOfType(InvalidInputException.class)
                .isThrownBy(() -> ByteSize.parse(text))
                .withMessageStartingWith("'" + text + "'")
                .withMessageNotContaining("\n");
    }

    @ParameterizedTest
    @CsvSource({
        "30d, Day, 30",
        "30 days, Day, 30",
        "1 Day, Day, 1",
        "30d, Week, 5",
        "12w, Week, 12",
        "36mo, Month, 36",
        "3y, Month, 36",
        "36mo, Year, 3",
        "12 months, Year, 1",
        "36mo, Day, 1080",
        "1y, Day, 365",
        "1 year, Week, 53"
    })
    void retentionDeterminesTheNumberOfIndices(String text, Period period, long indices) {
        assertThat(DataRetention.parse(text).indices(period)).isEqualTo(indices);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "30", "d", "1.5y", "30h", "0d", "-3d", "36m", "99999999d"})
    void retentionIsRefusedAndQuoted(String text) {
        assertThatExceptionOfType(InvalidInputException.class)
                .isThrownBy(() -> DataRetention.parse(text))
                .withMessageStartingWith("'" + text + "'");
    }

    @ParameterizedTest
    @CsvSource({"6d, Week", "29d, Month", "4w, Month", "11mo, Year", "364d, Year"})
    void retentionMustNotBeShorterThanAnIndexPeriod(String text, Period period) {
        assertThatExceptionOfType(InvalidInputException.class)
                .isThrownBy(() -> DataRetention.parse(text).indices(period))
                .withMessageContaining("shorter than the index period");
    }
}
