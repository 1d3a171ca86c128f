package dev.shardwright.migration.documents.worker.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;

/** The {@code _source} of a document. It is a part of an answer, and keeps all of that in memory. */
public final class SourceBytes {
    /** It accepts what a server has stored: comments, and values of any size. Field names are not kept. */
    static final JsonFactory JSON = JsonFactory.builder()
            .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS)
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .disable(JsonFactory.Feature.FAIL_ON_SYMBOL_HASH_OVERFLOW)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .maxNumberLength(Integer.MAX_VALUE)
                    .maxNameLength(Integer.MAX_VALUE)
                    .maxNestingDepth(Integer.MAX_VALUE)
                    .build())
            .streamWriteConstraints(StreamWriteConstraints.builder()
                    .maxNestingDepth(Integer.MAX_VALUE)
                    .build())
            .build();

    private static final ObjectMapper TREES =
            new ObjectMapper(JSON.copy()).enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

    /** A tree can need thirty times the memory of its text. */
    private static final int LARGEST_TREE = 1 << 20;

    private final byte[] bytes;
    private final int from;
    private final int to;

    SourceBytes(byte[] bytes, int from, int to) {
        this.bytes = bytes;
        this.from = from;
        this.to = to;
    }

    public static SourceBytes of(byte[] json) {
        return new SourceBytes(json, 0, json.length);
    }

    public int length() {
        return to - from;
    }

    public String text() {
        return new String(bytes, from, length(), UTF_8);
    }

    /** Whether both have the same text, as a bulk request would send it. */
    public boolean hasTextOf(SourceBytes other) {
        return hasBytesOf(other) || inOneLine().hasBytesOf(other.inOneLine());
    }

    /** Whether both have the same values. A server that builds the source from its fields can write them in another order. */
    boolean hasContentOf(SourceBytes other) {
        if (hasTextOf(other)) {
            return true;
        }
        try {
            return Math.max(length(), other.length()) <= LARGEST_TREE
                    && TREES.readTree(bytes, from, length())
                            .equals(TREES.readTree(other.bytes, other.from, other.length()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean hasBytesOf(SourceBytes other) {
        return Arrays.equals(bytes, from, to, other.bytes, other.from, other.to);
    }

    /** A bulk request ends a document at a line break. So a source that has one loses its layout, but no digit. */
    SourceBytes inOneLine() {
        for (int i = from; i < to; i++) {
            if (bytes[i] == '\n') {
                return compact();
            }
        }
        return this;
    }

    private SourceBytes compact() {
        ByteArrayOutputStream line = new ByteArrayOutputStream(length());
        try (JsonParser in = parser();
                JsonGenerator out = JSON.createGenerator(line)) {
            while (in.nextToken() != null) {
                copyToken(in, out);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return of(line.toByteArray());
    }

    JsonParser parser() throws IOException {
        return JSON.createParser(bytes, from, length());
    }

    /** Copies the present token, and a number with all its digits. */
    static void copyToken(JsonParser in, JsonGenerator out) throws IOException {
        if (in.currentToken().isNumeric()) {
            out.writeNumber(in.getText());
        } else {
            out.copyCurrentEvent(in);
        }
    }

    int copyTo(byte[] target, int position) {
        System.arraycopy(bytes, from, target, position, length());
        return position + length();
    }
}
