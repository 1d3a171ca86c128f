package dev.shardwright.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Hosts;
import dev.shardwright.e2e.harness.LogStack;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.StoredLines;
import dev.shardwright.e2e.harness.TestNamespaces;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests each setting of the log stack that protects lines. With the program's default instead, one fault loses or
 * duplicates lines.
 */
@EndToEnd
@DisplayName("S2 settings of the log stack")
@Tag("full")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class S02LogSettingsTest {
    private static final Duration ARRIVAL = Duration.ofMinutes(4);
    /** A shorter timeout for tests that expect lost lines. Lines that are not lost arrive within this time. */
    private static final Duration NO_ARRIVAL = Duration.ofSeconds(60);

    private static LogStack stack;

    /** A text in a file of the sample, its replacement, and the fault that shows the difference. */
    private record Setting(String file, String text, String instead, LogTrial fault) {
        @Override
        public String toString() {
            return file + ": " + text.strip();
        }
    }

    @BeforeAll
    static void running(TestNamespaces namespaces, Hosts hosts, Operator operator) {
        operator.awaitReady();
        stack = LogStack.in(namespaces, hosts).apply();
    }

    @Order(1)
    @ParameterizedTest(name = "S2 {0}: no line is lost")
    @EnumSource
    void survived(LogTrial fault) {
        assertThat(lostOrDuplicated(fault, ARRIVAL)).isZero();
    }

    @Order(2)
    @ParameterizedTest(name = "S2 without {0}: lines are lost")
    @MethodSource("settings")
    void needed(Setting setting) {
        stack.restore();
        stack.change("config/" + setting.file, setting.text, setting.instead).apply();
        assertThat(lostOrDuplicated(setting.fault, NO_ARRIVAL)).isPositive();
    }

    private static Stream<Setting> settings() {
        return Stream.of(
                new Setting("kafka-output.yml", "max_message_bytes: 16000000", "", LogTrial.A_LINE_OF_TWO_MEGABYTES),
                new Setting(
                        "receiver.yml", "max_in_flight_bytes: 8000000", "", LogTrial.A_LINE_LONGER_THAN_KAFKA_ACCEPTS),
                new Setting("receiver.yml", "has_fields: [event.id]", "has_fields: [none]", LogTrial.A_LINE_SENT_TWICE),
                new Setting(
                        "indexer.yml",
                        "non_indexable_policy.dead_letter_index.index: <refused-{now/d}>",
                        "",
                        LogTrial.A_FIELD_OF_ANOTHER_TYPE),
                new Setting("container-logs.yml", "/*.log*", "/*.log", LogTrial.ROTATED_LOG_FILES),
                new Setting("container-logs.yml", "compression: auto", "", LogTrial.ROTATED_LOG_FILES),
                new Setting("container-logs.yml", "fingerprint.length: 64", "", LogTrial.A_FEW_SHORT_LINES),
                new Setting("container-logs.yml", "check_interval: 1s", "", LogTrial.PODS_DELETED_SOON),
                new Setting(
                        "container-logs.yml",
                        "- fingerprint: {fields: [log.file.fingerprint, log.offset], target_field: \"@metadata._id\"}",
                        "",
                        LogTrial.READERS_OF_LOGS_KILLED),
                new Setting(
                        "kafka-output.yml",
                        "metadata.retry: {max: 1000000000, backoff: 1s}",
                        "",
                        LogTrial.ALL_BROKERS_AWAY));
    }

    /** The number of lines that are missing or duplicated after the fault. */
    private static int lostOrDuplicated(LogTrial fault, Duration timeout) {
        Map<String, Integer> accepted = fault.run(stack);
        StoredLines lines = StoredLines.await(stack, accepted, timeout);
        int missing = accepted.entrySet().stream()
                .mapToInt(e -> lines.missing(e.getKey(), e.getValue()).size())
                .sum();
        int repeated = accepted.keySet().stream()
                .mapToInt(s -> lines.repeated(s).size())
                .sum();
        Console.print("  %s: %s accepted, %d lost, %d more than once".formatted(fault, accepted, missing, repeated));
        return missing + repeated;
    }
}
