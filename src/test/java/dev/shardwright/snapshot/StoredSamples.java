package dev.shardwright.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.snapshot.verification.PackedJson;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.Properties;

/** Texts that the code of a release has written. A later release adds a file with the formats that are new in it. */
public final class StoredSamples {
    private static final List<String> RELEASES =
            List.of("04fea0f7", "8fb973cb", "fd610463", "511e860a", "5fea4066", "2fbdaae2", "2330dbb3", "e9a5979c");

    private StoredSamples() {}

    public static String text(String key) {
        Properties samples = new Properties();
        for (String release : RELEASES.reversed()) {
            try (InputStream in =
                    StoredSamples.class.getResourceAsStream("/compatibility/" + release + "/stored.properties")) {
                samples.load(in);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return Objects.requireNonNull(samples.getProperty(key), key);
    }

    public static void assertWritten(String key, String today) {
        assertThat(today).as("the stored format %s", key).isEqualTo(text(key));
    }

    /** Reads a sample, and checks that no part of it is lost, except one that has no effect. */
    public static <T> T read(String key, Class<T> type) {
        T value = PackedJson.unpack(text(key), type).known().orElseThrow();
        assertThat(PackedJson.pack(value))
                .as("the stored format %s", key)
                .isEqualTo(text(key).replace(",\"pausesPolicies\":true", ""));
        return value;
    }
}
