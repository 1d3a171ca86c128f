package dev.shardwright.cli.console;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.cli.kubectl.KubectlJson;
import dev.shardwright.cli.kubectl.KubectlProxy;
import dev.shardwright.cli.terminal.CommandFailure;
import java.io.IOException;
import java.io.Serial;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Reads JSON from the API server through the socket of kubectl proxy. */
record ProxySocket(KubectlProxy proxy) {
    private static final String JSON = "application/json";
    private static final int BAD_GATEWAY = 502;

    /** An error of the API server, or no answer. */
    static final class Failure extends Exception {
        @Serial
        private static final long serialVersionUID = 1;

        final int status;

        Failure(int status, String message) {
            super(message);
            this.status = status;
        }

        boolean isForbidden() {
            return status == 403;
        }
    }

    JsonNode get(String path) throws Failure {
        return get(path, JSON);
    }

    /** The columns that kubectl prints. */
    JsonNode table(String path) throws Failure {
        return get(path, JSON + ";as=Table;v=v1;g=meta.k8s.io");
    }

    private JsonNode get(String path, String accept) throws Failure {
        try {
            KubectlProxy.Answer answer = proxy.send("GET", path, Map.of("Accept", List.of(accept)), "", Duration.ZERO);
            return parsed(answer.status(), answer.body());
        } catch (IOException e) {
            throw new Failure(BAD_GATEWAY, "no answer through kubectl: " + e.getMessage());
        }
    }

    private static JsonNode parsed(int status, String body) throws Failure {
        JsonNode json;
        try {
            json = KubectlJson.tree(body);
        } catch (CommandFailure e) {
            throw status == 200 ? new Failure(BAD_GATEWAY, e.getMessage()) : new Failure(status, body);
        }
        if (status != 200 || !json.isObject()) {
            throw new Failure(
                    status == 200 ? BAD_GATEWAY : status, json.path("message").asText(body));
        }
        return json;
    }
}
