package dev.shardwright.snapshot.verification;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.snapshot.Doubt;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BoundedJsonTest {
    private final BoundedJson reader = new BoundedJson(BoundedJson.Limit.SMALL);

    @Test
    void absentIsNotUnreadable() {
        assertThat(reader.read(null, JsonNode.class)).isInstanceOf(Stored.Absent.class);
        assertThat(reader.read("", Doubt.class)).isInstanceOf(Stored.Unreadable.class);
        assertThat(reader.read("{}", JsonNode.class)).isInstanceOf(Stored.Value.class);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"indices\":[ | \"a\", | \"a\"]}",
                "{\"cause\":\" | aaaa | \"}",
                "{ | '    ' | }",
                "{\"a\": | [[[[ | }"
            })
    void smallTextThatUnpacksTo80MegabytesIsRefused(String start, String repeated, String end) throws IOException {
        String text = Base64.getEncoder().encodeToString(gzip(start, repeated.repeat(1000), 20_000, end));

        for (BoundedJson.Limit limit : BoundedJson.Limit.values()) {
            assertThat(new BoundedJson(limit).read(text, Doubt.class))
                    .isEqualTo(new Stored.Unreadable<Doubt>("it is too large"));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1_000_000, 2_000_000})
    void bytesAddUpAlsoIfTheirTextsAreRefused(int length) {
        String text = PackedJson.pack(Map.of("cause", "x".repeat(length)));

        List<Stored<Doubt>> results =
                Stream.generate(() -> reader.read(text, Doubt.class)).limit(9).toList();

        assertThat(results.get(7).known().isPresent()).isEqualTo(length == 1_000_000);
        assertThat(results.getLast())
                .isEqualTo(new Stored.Unreadable<Doubt>("it is too large together with the others of its kind"));
    }

    @Test
    void manyEmptyMembersDoNotOverflowTheStack() throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        Collections.nCopies(100_000, gzip("", "", 0, "")).forEach(file::writeBytes);

        assertThat(reader.read(Base64.getEncoder().encodeToString(file.toByteArray()), Doubt.class))
                .isInstanceOf(Stored.Unreadable.class);
    }

    private static byte[] gzip(String start, String repeated, int times, String end) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(file)) {
            out.write(start.getBytes(StandardCharsets.UTF_8));
            for (int i = 0; i < times; i++) {
                out.write(repeated.getBytes(StandardCharsets.UTF_8));
            }
            out.write(end.getBytes(StandardCharsets.UTF_8));
        }
        return file.toByteArray();
    }
}
