package dev.shardwright.elasticsearch;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** Writes names for the URL of a request, also for one that a message tells a user to send. */
public final class UrlText {
    private UrlText() {}

    /** Without this, Elasticsearch would read the index a%2cb as the indices a and b. */
    public static String of(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
