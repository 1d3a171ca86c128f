package dev.shardwright.snapshot.verification;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.zip.GZIPInputStream;

/**
 * Reads the texts of {@link PackedJson} within limits: other clients can write them, and gzip expands a thousandfold. The
 * texts that one instance reads also have a common limit.
 */
public final class BoundedJson {
    /** All texts together may be as large as this number of the largest ones. */
    private static final int TOGETHER = 8;

    private static final JsonMapper JSON = JsonMapper.builder().build();

    /** The size of one text after unpacking. */
    public enum Limit {
        /** A doubt has up to 500 names of 255 bytes. */
        SMALL(1, 10_000),
        /** The mark of a Restore has up to 10,000 indices, each with its name in several places. */
        MARK(32, 2_000_000),
        /** Counts have all aliases of each index, so they can be as large as an answer of Elasticsearch. */
        RECORD(64, 4_000_000);

        private final long bytes;
        private final long tokens;

        Limit(long mebibytes, long tokens) {
            this.bytes = mebibytes << 20;
            this.tokens = tokens;
        }
    }

    private final Limit limit;

    /** A factory caches the names of fields, so it must not outlive the texts. */
    private final JsonFactory parsers;

    private long bytes;
    private long tokens;

    public BoundedJson(Limit limit) {
        this.limit = limit;
        this.parsers = JsonFactory.builder()
                .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxDocumentLength(limit.bytes)
                        .maxTokenCount(limit.tokens)
                        .maxNameLength(4096)
                        .build())
                .build();
    }

    /** @param text JSON, or compressed JSON in Base64; null if nothing is stored */
    public <T> Stored<T> read(String text, Class<T> type) {
        if (text == null) {
            return new Stored.Absent<>();
        }
        try {
            if (!hasRoom() || !measure(text)) {
                return new Stored.Unreadable<>("it is too large together with the others of its kind");
            }
            try (JsonParser parser = open(text)) {
                T value = JSON.readValue(parser, type);
                return value == null || parser.nextToken() != null ? Stored.invalid() : new Stored.Value<>(value);
            }
        } catch (StreamConstraintsException e) {
            return new Stored.Unreadable<>("it is too large");
        } catch (IOException | IllegalArgumentException e) {
            return Stored.invalid();
        }
    }

    /** This pass creates no values, so refusing a text needs little memory. Returns whether the common limit holds. */
    private boolean measure(String text) throws IOException {
        try (JsonParser parser = open(text)) {
            try {
                while (parser.nextToken() != null) {
                    tokens++;
                }
            } finally {
                bytes += Math.max(
                        parser.currentLocation().getByteOffset(),
                        parser.currentLocation().getCharOffset());
            }
        }
        return hasRoom();
    }

    private boolean hasRoom() {
        return bytes <= TOGETHER * limit.bytes && tokens <= TOGETHER * limit.tokens;
    }

    private JsonParser open(String text) throws IOException {
        return parsers.createParser(
                isPlain(text)
                        ? new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8))
                        : new OneMember(Base64.getDecoder().decode(text)));
    }

    /** Whether a text is not compressed. Each gzip file begins with the same three bytes. */
    public static boolean isPlain(String text) {
        return !text.startsWith("H4sI");
    }

    /** The JDK calls read again for each further member of a gzip file, so many empty ones would overflow the stack. */
    private static final class OneMember extends GZIPInputStream {
        private boolean isReading;

        OneMember(byte[] file) throws IOException {
            super(new ByteArrayInputStream(file));
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            if (isReading) {
                throw new IOException("the gzip file has several members");
            }
            isReading = true;
            int count = super.read(buffer, offset, length);
            isReading = false;
            return count;
        }
    }
}
