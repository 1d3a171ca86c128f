package dev.shardwright.e2e.content;

import static dev.shardwright.e2e.harness.versions.ElasticsearchVersions.AVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.UserNames;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.versions.ElasticsearchImage;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** ILM runs a policy with the roles of its writer. Elastic's ILM rolls over by itself, and our stand-in on request. */
@EndToEnd
@Tag("full")
@DisplayName("ILM policies of a ClusterContent")
class PoliciesRunTest {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final String POLICY =
            "lifecyclePolicies: {%s: {phases: {hot: {actions: {rollover: {max_docs: 1}}}}}}\n";
    private static final String ALIAS = "{\"alias\": \"logs\"}";
    private static final String PASSWORD = "of-the-deployer";

    private Resources resources;
    private Cluster cluster;
    private Elastic elastic;
    private Map<String, String> pods;

    @Test
    @DisplayName("they run at once, after an upgrade, for an external user, and after the deletion")
    void story(TestNamespaces namespaces, Operator operator) {
        theFirstPolicyRunsAtOnce(AVAILABLE.newest(), namespaces, operator);
        aPolicyOfAnEarlierReleaseIsSavedOnceMore();
        anExternalUserNeedsThePrivilege(cluster.namespace());
        assertThat(version("own")).isEqualTo(3);
        aPolicyRunsAfterTheDeletion(cluster.namespace());
        assertThat(cluster.incarnations()).isEqualTo(pods);
    }

    @ParameterizedTest(name = "version {0}: at once, and for an external user")
    @ValueSource(ints = {7, 8})
    @DisplayName("They run on")
    void earlierVersions(int major, TestNamespaces namespaces, Operator operator) {
        theFirstPolicyRunsAtOnce(AVAILABLE.major(major), namespaces, operator);
        anExternalUserNeedsThePrivilege(cluster.namespace());
        assertThat(cluster.incarnations()).isEqualTo(pods);
    }

    private void theFirstPolicyRunsAtOnce(String version, TestNamespaces namespaces, Operator operator) {
        ClusterManifest manifest = ClusterManifest.load("single").withVersion(version);
        operator.awaitReady();
        TestNamespace namespace = namespaces.open("policies");
        resources = new Resources(namespace);
        cluster = namespace.apply(manifest).awaitGreen();
        elastic = cluster.elastic();
        pods = cluster.incarnations();
        if (ElasticsearchImage.hasRealModules()) {
            elastic.send(
                    "PUT", "/_cluster/settings", "{\"persistent\": {\"indices.lifecycle.poll_interval\": \"1s\"}}");
        }
        elastic.send("PUT", "/_index_template/numbered", """
                {"index_patterns": ["logs-0*"], "priority": 300, "template": {"settings": {"number_of_replicas": 0}}}""");
        elastic.send("PUT", "/logs-000001", "{\"aliases\": {\"logs\": {\"is_write_index\": true}}}");

        resources.apply("ClusterContent", "own", "clusterRef: {name: single}\n" + POLICY.formatted("own"));
        resources.await(ClusterContent.class, "own", "Ready", "True", "Applied", LIMIT);
        assertRuns("own");
    }

    private void aPolicyRunsAfterTheDeletion(TestNamespace namespace) {
        resources.delete(ClusterContent.class, "own", LIMIT);
        Elastic asOperator =
                cluster.elasticAs(UserNames.OPERATOR, namespace.secret(Names.operatorUser(cluster.name()), "password"));
        Waiting.until("the operator without its role", LIMIT, () -> "", () -> !asOperator
                .get("/_security/_authenticate")
                .toString()
                .contains("shardwright_content"));
        assertRuns("own");
    }

    private void aPolicyOfAnEarlierReleaseIsSavedOnceMore() {
        JsonNode policy = elastic.get("/_ilm/policy/own").at("/own/policy");
        policy.withObject("/_meta").retain("shardwright_owner");
        deployerWith("shardwright_operator").send("PUT", "/_ilm/policy/own", "{\"policy\": " + policy + "}");
        if (!ElasticsearchImage.hasRealModules()) {
            assertThat(elastic.refusal("POST", "/_test/ilm/own/rollover", ALIAS))
                    .contains("unauthorized");
        }

        Waiting.until("the third version", LIMIT, () -> "" + version("own"), () -> version("own") == 3);
        assertRuns("own");
    }

    private void anExternalUserNeedsThePrivilege(TestNamespace namespace) {
        deployerWith("shardwright_operator");
        elastic.send("PUT", "/_security/role/logs", """
                {"indices": [{"names": ["logs*"], "privileges": ["manage"]}]}""");
        String url = "https://single-http." + namespace.name() + ".svc:9200";
        namespace.applySecret(
                "deployer",
                Map.of(
                        "username",
                        "deployer",
                        "password",
                        PASSWORD,
                        "url",
                        url,
                        "ca.crt",
                        namespace.secret(Names.httpCertificates(cluster.name()), "ca.crt")));
        String spec =
                POLICY.formatted("outside") + "external: {url: \"" + url + "\", credentialsSecretName: deployer}\n";
        resources.apply("ClusterContent", "outside", spec + """
                indexTemplates:
                  outside: {index_patterns: ["logs-app-*"], template: {settings: {index.lifecycle.name: outside}}}
                """);
        assertThat(resources
                        .await(ClusterContent.class, "outside", "Ready", "False", "PrivilegeMissing", LIMIT)
                        .getMessage())
                .contains("manage", "logs-app-*");

        resources.apply("ClusterContent", "outside", spec);
        Waiting.until("the refusal of the policy", LIMIT, () -> "", () -> resources
                .state(ClusterContent.class, "outside", "Ready")
                .contains("user deployer: give that user the index privilege manage"));
        assertThat(elastic.get("/_ilm/policy").has("outside")).isFalse();

        deployerWith("shardwright_operator", "logs");
        resources.await(ClusterContent.class, "outside", "Ready", "True", "Applied", LIMIT);
        assertRuns("outside");
        resources.delete(ClusterContent.class, "outside", LIMIT);
    }

    private Elastic deployerWith(String... roles) {
        elastic.send(
                "PUT",
                "/_security/user/deployer",
                Serialization.asJson(Map.of("password", PASSWORD, "roles", List.of(roles))));
        return cluster.elasticAs("deployer", PASSWORD);
    }

    private int version(String policy) {
        return elastic.get("/_ilm/policy/" + policy)
                .path(policy)
                .path("version")
                .asInt();
    }

    private void assertRuns(String policy) {
        int indices = elastic.get("/_alias/logs").size();
        String last = "/logs-%06d".formatted(indices);
        if (ElasticsearchImage.hasRealModules()) {
            elastic.send("PUT", last + "/_settings", """
                    {"index.lifecycle.name": "%s", "index.lifecycle.rollover_alias": "logs"}""".formatted(policy));
            elastic.send("POST", "/logs/_doc?refresh", "{}");
            Waiting.until(
                    "the rollover",
                    LIMIT,
                    () -> elastic.get(last + "/_ilm/explain").toString(),
                    () -> elastic.get("/_alias/logs").size() > indices);
            // A policy that is in use cannot be deleted.
            elastic.send("POST", last + "/_ilm/remove", null);
        } else {
            elastic.send("POST", "/_test/ilm/" + policy + "/rollover", ALIAS);
        }
        assertThat(elastic.get("/_alias/logs")).hasSize(indices + 1);
    }
}
