package dev.shardwright.e2e.endurance;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.e2e.harness.Api;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** The header Authorization, and the authorities to trust. */
record Login(String header, String authorities) {

    /** From the Secret of an ElasticUser. */
    static Login of(JsonNode secret) {
        String key = Api.data(secret, "api-key");
        return new Login(
                key.isEmpty() ? basic(Api.data(secret, "username"), secret) : "ApiKey " + key,
                Api.data(secret, "ca.crt"));
    }

    static Login elastic(JsonNode password, JsonNode certificates) {
        return new Login(basic("elastic", password), Api.data(certificates, "ca.crt"));
    }

    private static String basic(String user, JsonNode secret) {
        return "Basic "
                + Base64.getEncoder()
                        .encodeToString((user + ":" + Api.data(secret, "password")).getBytes(StandardCharsets.UTF_8));
    }
}
