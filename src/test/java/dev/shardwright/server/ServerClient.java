package dev.shardwright.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.base.util.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;

/** The client of a test, which shares no code with that of the operator. Several threads can use it. */
public record ServerClient(String url, String user, String password) implements ElasticRequests {
    private static final HttpClient HTTP = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();

    public record Response(int status, String body) {
        public JsonNode json() {
            return Json.parse(body).orElseThrow(() -> new IllegalStateException("not JSON: " + body));
        }
    }

    /** The response, whatever its status is. A body of null stands for none. */
    public Response exchange(String method, String path, String body) {
        byte[] login = (user + ":" + password).getBytes(StandardCharsets.UTF_8);
        HttpRequest request = HttpRequest.newBuilder(URI.create(url + path))
                .timeout(Duration.ofMinutes(3))
                .header("Authorization", "Basic " + Base64.getEncoder().encodeToString(login))
                .header("Content-Type", "application/json")
                .method(
                        method,
                        body == null ? HttpRequest.BodyPublishers.noBody() : HttpRequest.BodyPublishers.ofString(body))
                .build();
        try {
            HttpResponse<String> response = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
            return new Response(response.statusCode(), response.body());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    @Override
    public JsonNode send(String method, String path, String body) {
        Response response = exchange(method, path, body);
        if (response.status() >= 300) {
            throw new IllegalStateException(method + " " + path + " gets " + response);
        }
        return response.json();
    }

    @Override
    public String refusal(String method, String path, String body) {
        Response response = exchange(method, path, body);
        assertThat(response.status())
                .as("%s %s gets %s", method, path, response)
                .isGreaterThanOrEqualTo(400);
        return response.status() + " " + response.body();
    }

    public boolean hasModule(String name) {
        return Distribution.hasModule(name);
    }

    /** A client with another login. */
    public ServerClient as(String otherUser, String otherPassword) {
        return new ServerClient(url, otherUser, otherPassword);
    }
}
