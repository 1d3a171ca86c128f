package dev.shardwright.standin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;

/** A client for the cluster in the settings. */
final class Elasticsearch {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final List<String> hosts;
    private final Optional<String> own;
    private final Duration timeout;
    private final HttpClient ownClient;
    private final HttpClient usersClient;

    /** A response of Elasticsearch. */
    record Answer(int status, JsonNode body) {
        boolean isGood() {
            return status < 300;
        }

        /** The type of the error, such as {@code security_exception}, with its reason. */
        String error() {
            JsonNode error = body.path("error");
            return error.path("type").asText() + ": " + error.path("reason").asText();
        }
    }

    Elasticsearch(Settings settings) throws IOException, GeneralSecurityException {
        hosts = settings.list("elasticsearch.hosts");
        own = settings.text("elasticsearch.serviceAccountToken")
                .map(token -> "Bearer " + token)
                .or(() -> settings.text("elasticsearch.username")
                        .map(user -> basic(
                                user, settings.text("elasticsearch.password").orElse(""))));
        timeout = settings.duration("elasticsearch.requestTimeout", TIMEOUT);
        Optional<String> certificate = settings.text("elasticsearch.ssl.certificate");
        Optional<String> key = settings.text("elasticsearch.ssl.key");
        ownClient = certificate.isPresent() && key.isPresent()
                ? client(settings, timeout, Pem.keys(Path.of(certificate.get()), Path.of(key.get())))
                : client(settings, timeout);
        usersClient =
                settings.flag("elasticsearch.ssl.alwaysPresentCertificate") ? ownClient : client(settings, timeout);
    }

    private static HttpClient client(Settings settings, Duration timeout, KeyManager... keys)
            throws IOException, GeneralSecurityException {
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(timeout)
                .sslContext(Pem.client(
                        settings.list("elasticsearch.ssl.certificateAuthorities"),
                        settings.text("elasticsearch.ssl.verificationMode").orElse("full"),
                        settings.text("elasticsearch.customHeaders.host"),
                        keys))
                .build();
    }

    private static String basic(String user, String password) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
    }

    /** Sends a request with Kibana's own credentials. */
    Answer send(String method, String path, Object body) throws IOException {
        return send(ownClient, own, method, path, body);
    }

    /** Sends a request with the credentials of a Kibana user. */
    Answer sendAs(String authorization, String method, String path, Object body) throws IOException {
        return send(usersClient, Optional.of(authorization), method, path, body);
    }

    /** Returns the response of the first reachable host. */
    private Answer send(HttpClient client, Optional<String> authorization, String method, String path, Object body)
            throws IOException {
        IOException failure = new IOException("elasticsearch.hosts is empty");
        for (String host : hosts) {
            HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(host.replaceFirst("/$", "") + path))
                    .timeout(timeout)
                    .header("X-Elastic-Product-Origin", "kibana")
                    .header("Content-Type", "application/json")
                    .method(
                            method,
                            body == null
                                    ? HttpRequest.BodyPublishers.noBody()
                                    : HttpRequest.BodyPublishers.ofByteArray(JSON.writeValueAsBytes(body)));
            authorization.ifPresent(value -> request.header("Authorization", value));
            try {
                HttpResponse<byte[]> response = client.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
                return new Answer(response.statusCode(), JSON.readTree(response.body()));
            } catch (IOException e) {
                failure = e;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted", e);
            }
        }
        throw new IOException(failure.toString(), failure);
    }
}
