package dev.shardwright.base.elasticsearch.http;

import static dev.shardwright.base.elasticsearch.answer.MalformedAnswerException.require;

import dev.shardwright.base.elasticsearch.answer.RawError;
import dev.shardwright.base.elasticsearch.network.RequestCredentials;
import dev.shardwright.base.elasticsearch.target.Endpoint;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.base.util.CallDeadline;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.protocol.HttpClientContext;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.HttpHeaders;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;

/**
 * Sends a request to one node, with a hard deadline: the request runs on its own virtual thread. At the deadline the
 * caller continues, and the connection is closed. A socket timeout is not enough, because it starts again with every
 * byte.
 *
 * @param patience until then, the deadline is extended again and again while the node answers another request
 * @param limits how large an answer may be
 * @param warnings gets the Warning headers of a successful answer, on the thread of the request
 */
record NodeClient(
        CloseableHttpClient http,
        RunningRequests running,
        Target target,
        RequestCredentials credentials,
        Endpoint endpoint,
        Duration time,
        Duration patience,
        Limits.Kind limits,
        Consumer<String> warnings) {
    /** Drops the warnings of an answer. Those about the operator's own requests are of no use to a user. */
    static final Consumer<String> IGNORE = header -> {};

    NodeClient withWarningsTo(Consumer<String> listener) {
        return new NodeClient(http, running, target, credentials, endpoint, time, patience, limits, listener);
    }

    /** Reads the body of status 200 while it arrives. */
    interface Reader<T> {
        T read(InputStream body) throws IOException;
    }

    /**
     * Sends a request, and once more if a {@link BusyMaster} had too little time for it, or if the server does not know
     * that limit: Elasticsearch 5 refuses it in reads of settings.
     *
     * @throws RawError.Thrown when the status is not 200
     * @throws InterruptedIOException when the time was up first
     */
    <T> T send(String method, String path, Optional<String> json, Reader<T> reader) throws IOException {
        return sendBytes(method, path, json.map(text -> text.getBytes(StandardCharsets.UTF_8)), reader);
    }

    <T> T sendBytes(String method, String path, Optional<byte[]> json, Reader<T> reader) throws IOException {
        try {
            return sendOnce(method, path, json, reader);
        } catch (RawError.Thrown e) {
            if (e.error().reason().endsWith("contains unrecognized parameter: [master_timeout]")) {
                return sendOnce(method, path.replaceFirst("master_timeout=[^&]*&?", ""), json, reader);
            }
            String longer = BusyMaster.withMoreTime(path, e.error(), patience).orElseThrow(() -> e);
            return sendOnce(method, longer, json, reader);
        }
    }

    private <T> T sendOnce(String method, String path, Optional<byte[]> json, Reader<T> reader) throws IOException {
        HttpUriRequestBase request = new HttpUriRequestBase(method, URI.create(target.prefix() + path));
        request.setHeader(HttpHeaders.ACCEPT, "application/json");
        byte[] body = json.orElse(new byte[0]);
        if (json.isPresent()) {
            request.setEntity(new ByteArrayEntity(body, ContentType.APPLICATION_JSON));
        }
        HttpHost host = host();
        FutureTask<T> task = new FutureTask<>(() -> exchange(host, request, body, reader));
        running.add(request);
        Thread.ofVirtual().name("elasticsearch-request").start(task);
        try {
            return await(task);
        } catch (ExecutionException e) {
            throw cause(e);
        } catch (TimeoutException e) {
            throw abandoned(task, request);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw abandoned(task, request);
        } finally {
            running.remove(request);
        }
    }

    private <T> T await(FutureTask<T> task) throws ExecutionException, InterruptedException, TimeoutException {
        long end = System.nanoTime() + patience.toNanos();
        long wait = time.toNanos();
        while (true) {
            try {
                return task.get(CallDeadline.limit(Duration.ofNanos(wait)).toNanos(), TimeUnit.NANOSECONDS);
            } catch (TimeoutException e) {
                Duration left = CallDeadline.limit(Duration.ofNanos(end - System.nanoTime()));
                if ((!left.isPositive() || !isAnswering()) && !task.isDone()) {
                    throw e;
                }
                wait = Math.min(time.toNanos(), end - System.nanoTime());
            }
        }
    }

    /**
     * Whether the node answers {@code GET /}. It does so without its thread pools, so also while their queues are full.
     * An error is an answer too.
     */
    private boolean isAnswering() {
        try {
            new NodeClient(http, running, target, credentials, endpoint, time, Duration.ZERO, Limits.Kind.USUAL, IGNORE)
                    .send("GET", "/", Optional.empty(), InputStream::readAllBytes);
            return true;
        } catch (RawError.Thrown e) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private HttpHost host() throws IOException {
        String scheme = target.tls() ? "https" : "http";
        return endpoint.address().isPresent()
                ? new HttpHost(
                        scheme,
                        InetAddress.getByName(endpoint.address().get()), // an IP address, so no DNS request
                        endpoint.hostName(),
                        endpoint.port())
                : new HttpHost(scheme, endpoint.hostName(), endpoint.port());
    }

    private static IOException cause(ExecutionException e) {
        return switch (e.getCause()) {
            case IOException cause -> cause;
            case RuntimeException cause -> throw cause;
            default -> throw new CompletionException(e.getCause());
        };
    }

    private static IOException abandoned(FutureTask<?> task, HttpUriRequestBase request) {
        task.cancel(true); // on a virtual thread this closes the socket that it blocks on
        Thread.ofVirtual().name("elasticsearch-cancel").start(request::cancel);
        return new InterruptedIOException("the time is up");
    }

    private <T> T exchange(HttpHost host, HttpUriRequestBase request, byte[] body, Reader<T> reader)
            throws IOException {
        List<String> secrets = credentials.add(request, host, body);
        try (ClassicHttpResponse response = http.executeOpen(host, request, HttpClientContext.create())) {
            try {
                return read(response, secrets, reader);
            } catch (RawError.Thrown e) {
                throw e; // the answer is complete
            } catch (IOException | RuntimeException e) {
                request.cancel(); // close() would first read the rest of the answer
                throw e;
            }
        }
    }

    private <T> T read(ClassicHttpResponse response, List<String> secrets, Reader<T> reader) throws IOException {
        boolean good = response.getCode() == 200;
        int most = (good ? limits : Limits.Kind.USUAL).mebibytes();
        InputStream body = response.getEntity() == null
                ? InputStream.nullInputStream()
                : new LimitedStream(response.getEntity().getContent(), most);
        if (good) {
            Stream.of(response.getHeaders(HttpHeaders.WARNING))
                    .forEach(header -> warnings.accept(without(secrets, header.getValue())));
            return reader.read(body);
        }
        String text = new String(body.readAllBytes(), StandardCharsets.UTF_8);
        throw new RawError.Thrown(RawError.of(response.getCode(), without(secrets, text)));
    }

    /**
     * Masks the secrets in a text of the server, because an error message may contain the credentials that were sent.
     */
    private static String without(List<String> secrets, String text) {
        String plain = text;
        for (String secret : secrets) {
            plain = plain.replace(secret, "***");
        }
        return plain;
    }

    private static final class LimitedStream extends FilterInputStream {
        private final int mebibytes;
        private long left;

        LimitedStream(InputStream body, int mebibytes) {
            super(body);
            this.mebibytes = mebibytes;
            this.left = (long) mebibytes << 20;
        }

        @Override
        public int read() throws IOException {
            int read = super.read();
            count(read < 0 ? 0 : 1);
            return read;
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            int read = super.read(buffer, offset, length);
            count(Math.max(read, 0));
            return read;
        }

        private void count(int bytes) {
            left -= bytes;
            require(left >= 0, "the body is larger than " + mebibytes + " MiB");
        }
    }
}
