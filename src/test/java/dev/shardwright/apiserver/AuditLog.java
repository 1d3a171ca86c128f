package dev.shardwright.apiserver;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The audit log of the API server: one line for each request that it has answered. */
public final class AuditLog {
    private static final ObjectMapper JSON = new ObjectMapper();
    private final Path file;
    private final Consumer<String> request;
    private final AtomicInteger marks = new AtomicInteger();

    /**
     * Reads the log from a file.
     *
     * @param request sends a request for a path to the API server
     */
    AuditLog(Path file, Consumer<String> request) {
        this.file = file;
        this.request = request;
    }

    /** Returns the current position in the log. All requests that were answered so far are before it. */
    public long mark() {
        catchUp(size());
        return size();
    }

    /** The API server can log a request after it responds. Sends a marker request and waits until it is in the log. */
    private void catchUp(long from) {
        String own = "/version?mark=" + marks.incrementAndGet() + ".";
        request.accept(own);
        await().dontCatchUncaughtExceptions()
                .atMost(Duration.ofSeconds(30))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(5))
                .until(() -> linesSince(from).stream().anyMatch(line -> line.contains(own)));
    }

    private long size() {
        return file.toFile().length();
    }

    /** The requests of one user agent since the mark. A watch is logged when it ends. */
    public List<Call> since(long mark, String userAgent) {
        return events(mark, userAgent).map(Call::of).toList();
    }

    /**
     * The writes of one user agent since the mark, each as its verb and its URI, which shows whether it was a dry run.
     */
    public List<String> writesSince(long mark, String userAgent) {
        return events(mark, userAgent)
                .filter(event -> Call.of(event).isWrite())
                .map(event -> event.path("verb").asText() + " "
                        + event.path("requestURI").asText())
                .toList();
    }

    /**
     * The users of the requests since the mark that are for this namespace, or whose user has it in its name. An
     * impersonation is written as "user as other".
     */
    public Set<String> usersSince(long mark, String namespace) {
        catchUp(size());
        return linesSince(mark).stream()
                .filter(Pattern.compile(Pattern.quote(namespace) + "\\b").asPredicate())
                .filter(line -> line.startsWith("{\"kind\""))
                .map(AuditLog::event)
                .map(event -> event.at("/user/username").asText()
                        + (event.has("impersonatedUser")
                                ? " as "
                                        + event.at("/impersonatedUser/username").asText()
                                : ""))
                // The API server reads a service account itself, to check its token.
                .filter(user -> !user.equals("system:apiserver"))
                .collect(Collectors.toSet());
    }

    private Stream<JsonNode> events(long mark, String userAgent) {
        catchUp(size());
        return linesSince(mark).stream()
                .filter(line -> line.contains(userAgent)) // parsing all lines as JSON is slow
                .filter(line -> line.startsWith("{\"kind\"")) // a mark can be inside a line
                .map(AuditLog::event)
                .filter(event -> event.path("userAgent").asText().equals(userAgent));
    }

    private static JsonNode event(String line) {
        try {
            return JSON.readTree(line);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<String> linesSince(long mark) {
        try (RandomAccessFile log = new RandomAccessFile(file.toFile(), "r")) {
            byte[] bytes = new byte[Math.toIntExact(log.length() - mark)];
            log.seek(mark);
            log.readFully(bytes);
            String text = new String(bytes, UTF_8);
            return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** One request. */
    public record Call(
            String userAgent,
            String verb,
            String resource,
            String subresource,
            String namespace,
            String name,
            int code) {
        private static final Set<String> READS = Set.of("get", "list", "watch");

        static Call of(JsonNode event) {
            JsonNode object = event.path("objectRef");
            return new Call(
                    event.path("userAgent").asText(),
                    event.path("verb").asText(),
                    object.path("resource").asText(event.path("requestURI").asText()),
                    object.path("subresource").asText(),
                    object.path("namespace").asText(),
                    object.path("name").asText(),
                    event.path("responseStatus").path("code").asInt());
        }

        /** Whether the verb is not get, list or watch. */
        public boolean isWrite() {
            return !READS.contains(verb);
        }

        /** Whether the verb is get or list. A watch does not count. */
        public boolean isRead() {
            return "get".equals(verb) || "list".equals(verb);
        }
    }
}
