package dev.shardwright.server.twin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.server.ServerClient;

/** The application's connection to one of the two indices. In a path, {@code $} stands for the name that it uses. */
final class Client {
    private final ServerClient admin;
    private final ServerClient user;
    private final String name;
    private boolean hasUnseenWrites;

    /** An answer after which docs/applications.md says to repeat the request. */
    static final class RepeatException extends RuntimeException {
        private static final long serialVersionUID = 1;

        RepeatException(ServerClient.Response response) {
            super(response.toString());
        }
    }

    Client(ServerClient admin, ServerClient user, String name) {
        this.admin = admin;
        this.user = user;
        this.name = name;
    }

    /** The body of the answer, with its status in the field {@code http}. */
    JsonNode send(String method, String path, Object body) {
        ServerClient.Response response =
                user.exchange(method, path.replace("$", name), body == null ? null : body.toString());
        JsonNode answer = response.json();
        // The operator stands still meanwhile, so a block refuses all the writes of a request, or none.
        if (response.status() == 429
                || response.status() >= 500
                || answer.findValuesAsText("type").stream()
                        .anyMatch(type ->
                                type.equals("cluster_block_exception") || type.equals("index_not_found_exception"))) {
            throw new RepeatException(response);
        }
        return ((ObjectNode) answer).put("http", response.status());
    }

    JsonNode write(String method, String path, Object body) {
        JsonNode answer = send(method, path, body);
        hasUnseenWrites = true;
        return answer;
    }

    /**
     * A refresh stands for the time after which searches find the earlier writes. There is none without a write, so the
     * first search after the switch finds only what the operator has made visible.
     */
    JsonNode search(String path, Object body) {
        if (hasUnseenWrites) {
            admin.send("POST", "/" + name + "/_refresh", null);
            hasUnseenWrites = false;
        }
        return send("POST", path, body);
    }

    JsonNode byQuery(String path, Object body) {
        JsonNode answer = search(path, body);
        hasUnseenWrites = true;
        return answer;
    }
}
