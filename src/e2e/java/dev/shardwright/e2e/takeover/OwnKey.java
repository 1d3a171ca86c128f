package dev.shardwright.e2e.takeover;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.e2e.harness.Elastic;

/** An API key that a user has created under the old owner. It belongs to the names of the user and of its realm. */
record OwnKey(ClusterInService cluster, String user, String password, String id, String encoded) {
    static OwnKey create(ClusterInService cluster, String user, String password) {
        try (Elastic api = cluster.old().elastic(user, password)) {
            JsonNode key = api.send("POST", "/_security/api_key", "{\"name\": \"own\"}");
            return new OwnKey(
                    cluster,
                    user,
                    password,
                    key.path("id").asText(),
                    key.path("encoded").asText());
        }
    }

    void assertOwnerListsAndRevokesIt() {
        assertThat(cluster.application().statusWithKey(encoded)).isEqualTo(200);
        try (Elastic api = cluster.old().elastic(user, password)) {
            assertThat(api.get("/_security/api_key?owner=true").findValuesAsText("id"))
                    .as("the keys of " + user)
                    .contains(id);
            api.send("DELETE", "/_security/api_key", "{\"ids\": [\"" + id + "\"], \"owner\": true}");
        }
        assertThat(cluster.application().statusWithKey(encoded))
                .as("a login with the revoked key of " + user)
                .isEqualTo(401);
    }
}
