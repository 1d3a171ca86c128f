package dev.shardwright.e2e.endurance;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.e2e.harness.Api;
import dev.shardwright.e2e.harness.Authorities;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.client5.http.ssl.HostnameVerificationPolicy;
import org.apache.hc.client5.http.ssl.NoopHostnameVerifier;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.io.entity.EntityUtils;
import org.apache.hc.core5.http.io.entity.StringEntity;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.util.Timeout;

/** Sends requests straight to the address of a pod or a Service, so that they do not depend on the API server. */
final class Https implements AutoCloseable {

    private final Map<String, CloseableHttpClient> clientsByAuthorities = new ConcurrentHashMap<>();

    private final boolean keepsConnections;

    private Https(boolean keepsConnections) {
        this.keepsConnections = keepsConnections;
    }

    static Https withKeptConnections() {
        return new Https(true);
    }

    /** A Service chooses a pod for each connection, so these requests reach all its pods. */
    static Https withNewConnections() {
        return new Https(false);
    }

    /** The status is 0 if no answer has come. */
    record Answer(int status, String body) {

        boolean isOk() {
            return status / 100 == 2;
        }

        JsonNode json() {
            if (!isOk()) {
                throw new IllegalStateException(status + " " + body);
            }
            return Api.parse(body);
        }
    }

    /** The request is a method and a path. */
    Answer send(String address, Login login, Duration timeout, String request, String body) {
        if (address.isEmpty() || login.authorities().isEmpty()) {
            return new Answer(0, "no address or no login is published");
        }
        String[] parts = request.split(" ", 2);
        HttpUriRequestBase message =
                new HttpUriRequestBase(parts[0], URI.create("https://" + address + ":9200" + parts[1]));
        message.setHeader("Authorization", login.header());
        if (!keepsConnections) {
            message.setHeader("Connection", "close");
        }
        message.setConfig(
                RequestConfig.custom().setResponseTimeout(Timeout.of(timeout)).build());
        if (!body.isEmpty()) {
            message.setEntity(new StringEntity(body, ContentType.APPLICATION_JSON));
        }
        try {
            return clientsByAuthorities
                    .computeIfAbsent(login.authorities(), Https::client)
                    .execute(
                            message,
                            response -> new Answer(
                                    response.getCode(),
                                    EntityUtils.toString(response.getEntity(), StandardCharsets.UTF_8)));
        } catch (IOException e) {
            return new Answer(0, e.toString());
        }
    }

    private static CloseableHttpClient client(String authorities) {
        return HttpClients.custom()
                .setConnectionManager(PoolingHttpClientConnectionManagerBuilder.create()
                        .setTlsSocketStrategy(new DefaultClientTlsStrategy(
                                Authorities.trust(authorities),
                                HostnameVerificationPolicy.CLIENT,
                                NoopHostnameVerifier.INSTANCE))
                        .setDefaultConnectionConfig(ConnectionConfig.custom()
                                .setConnectTimeout(2, TimeUnit.SECONDS)
                                .setSocketTimeout(3, TimeUnit.SECONDS)
                                .setTimeToLive(30, TimeUnit.SECONDS)
                                .build())
                        .build())
                .disableAutomaticRetries()
                .build();
    }

    @Override
    public void close() {
        clientsByAuthorities.values().forEach(client -> client.close(CloseMode.IMMEDIATE));
    }
}
