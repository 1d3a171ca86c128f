package dev.shardwright.cli.kubeconfig;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.shardwright.cli.kubectl.KubectlProxy.Answer;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.StandardHttpClient;
import io.fabric8.kubernetes.client.http.StandardHttpClientBuilder;
import io.fabric8.kubernetes.client.http.StandardHttpRequest;
import io.fabric8.kubernetes.client.http.StandardWebSocketBuilder;
import io.fabric8.kubernetes.client.http.WebSocket;
import io.fabric8.kubernetes.client.http.WebSocketResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** Fits {@link KubectlTransport} to the base class that fabric8 offers. fabric8's own transport cannot use a unix socket. */
final class KubectlHttpClient
        extends StandardHttpClient<KubectlHttpClient, KubectlTransport, KubectlHttpClient.ClientBuilder> {
    private final KubectlTransport transport;

    private KubectlHttpClient(ClientBuilder builder, AtomicBoolean closed) {
        super(builder, closed);
        transport = builder.getClientFactory();
    }

    @Override
    public CompletableFuture<HttpResponse<AsyncBody>> consumeBytesDirect(
            StandardHttpRequest request, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
        try {
            Answer answer = transport.send(request);
            return CompletableFuture.completedFuture(
                    new Response(request, answer, new WholeBody(answer.body(), consumer)));
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public CompletableFuture<WebSocketResponse> buildWebSocketDirect(
            StandardWebSocketBuilder socket, WebSocket.Listener listener) {
        throw new UnsupportedOperationException("commands poll, and forward ports with PodPort");
    }

    @Override
    protected void doClose() {
        transport.close();
    }

    private record Response(HttpRequest request, Answer answer, AsyncBody body) implements HttpResponse<AsyncBody> {
        @Override
        public int code() {
            return answer.status();
        }

        @Override
        public Optional<HttpResponse<?>> previousResponse() {
            return Optional.empty();
        }

        @Override
        public List<String> headers(String name) {
            return answer.headers().getOrDefault(name, List.of());
        }

        @Override
        public Map<String, List<String>> headers() {
            return answer.headers();
        }
    }

    /** A body that has arrived, and is delivered as one part. */
    private static final class WholeBody implements AsyncBody {
        private final String text;
        private final AsyncBody.Consumer<List<ByteBuffer>> consumer;
        private final AtomicBoolean delivered = new AtomicBoolean();
        private final CompletableFuture<Void> done = new CompletableFuture<>();

        WholeBody(String text, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
            this.text = text;
            this.consumer = consumer;
        }

        @Override
        public void consume() {
            if (delivered.compareAndSet(false, true)) {
                try {
                    consumer.consume(List.of(ByteBuffer.wrap(text.getBytes(UTF_8))), this);
                    done.complete(null);
                } catch (Exception e) {
                    done.completeExceptionally(e);
                }
            }
        }

        @Override
        public CompletableFuture<Void> done() {
            return done;
        }

        @Override
        public void cancel() {
            done.cancel(false);
        }
    }

    static final class ClientBuilder
            extends StandardHttpClientBuilder<KubectlHttpClient, KubectlTransport, ClientBuilder> {
        ClientBuilder(KubectlTransport transport) {
            super(transport);
        }

        @Override
        public KubectlHttpClient build() {
            return new KubectlHttpClient(this, client == null ? new AtomicBoolean() : client.getClosed());
        }

        @Override
        protected ClientBuilder newInstance(KubectlTransport transport) {
            return new ClientBuilder(transport);
        }
    }
}
