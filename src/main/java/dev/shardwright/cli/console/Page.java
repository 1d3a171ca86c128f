package dev.shardwright.cli.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;

/** An answer for the browser. */
@SuppressWarnings("ArrayRecordComponent") // It is passed on, and never compared.
record Page(int status, String type, byte[] body) {
    static Page text(int status, String text) {
        return new Page(status, "text/plain; charset=utf-8", text.getBytes(UTF_8));
    }

    static Page json(int status, JsonNode json) {
        return new Page(status, "application/json", json.toString().getBytes(UTF_8));
    }

    static Page notFound() {
        return text(404, "not found");
    }
}
