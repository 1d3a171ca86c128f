package dev.shardwright.apiserver.kinds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.user.ElasticUser;
import dev.shardwright.apiserver.ApiServer;
import dev.shardwright.apiserver.Controllers;
import dev.shardwright.apiserver.RawResources;
import dev.shardwright.apiserver.operator.OperatorTest;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Ownership;
import dev.shardwright.base.kubernetes.secrets.NamedSecrets;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.times.SuiteShare;
import dev.shardwright.user.RestoredSecret;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** ElasticUsers with a real API server and the permissions of an operator for one namespace. No node runs. */
@Controllers({ElasticCluster.class, ElasticUser.class})
class ElasticUserApiServerTest extends OperatorTest {
    private static final String SERVICE_ACCOUNT = "shardwright-operator";
    private static final String USER = "{clusterRef: {name: es}, roles: [viewer]}";
    private static final String ACCOUNTS = "es-application-users";

    @Override
    @BeforeEach
    public void start() {
        namespace = server.newNamespace();
        server.kubectl("apply", "-n", namespace, "-k", "deploy/namespaced");
        server.awaitRight(ApiServer.user(namespace, SERVICE_ACCOUNT), "list", ElasticUser.class, namespace);
        startOperator();
    }

    @Override
    public KubernetesClient operatorClient() {
        return server.clientAs(namespace, SERVICE_ACCOUNT, AGENT + "/" + namespace);
    }

    @Test
    void aLoginIsInTheFileRealmAsLongAsItsResourceExists() {
        apply("shop", USER);
        apply("keys", "{clusterRef: {name: es}, roles: [viewer], credential: ApiKey}");
        apply("greedy", "{clusterRef: {name: es}, roles: [shardwright_operator]}");
        apply("guest", "{clusterRef: {name: es, namespace: not-watched}, roles: [viewer]}");
        becomes("shop", "Ready", "False ClusterMissing");
        becomes("guest", "Stalled", "True NotGranted");

        create("es", SMALL);
        patiently().untilAsserted(() -> assertThat(realm("users_roles"))
                .contains("viewer:" + username("keys_keys") + "," + username("shop_1") + "\n", "shardwright_api_keys:")
                .doesNotContain("greedy", "guest"));
        becomes("shop", "Ready", "Unknown WaitingForCluster");
        becomes("greedy", "Stalled", "True InvalidSpec");
        assertThat(secret("shop")).as("no node has accepted the password").isNull();

        settle();
        long mark = server.auditLog().mark();
        stop();
        startOperator();
        touch(user("shop"), 1);
        settle();
        assertThat(writes(mark)).isEmpty();

        stop();
        client.resource(user("shop")).delete();
        startOperator();
        patiently().untilAsserted(() -> assertThat(realm("users"))
                .contains(username("keys_keys"))
                .doesNotContain("shop"));
        assertThat(secret(ACCOUNTS).getData()).containsKey(namespace + "_keys").doesNotContainKey(namespace + "_shop");
        assertThat(requests(mark)).noneMatch(call -> call.code() == 403);
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aLoginEndsWhileTheClusterIsPausedAndNoneBegins() {
        create("es", SMALL);
        apply("shop", USER);
        apply("stays", USER);
        patiently().untilAsserted(() -> assertThat(realm("users")).contains(username("shop_1"), username("stays_1")));
        server.kubectl("patch", "-n", namespace, "esc", "es", "--type=merge", "-p", "{\"spec\": {\"paused\": true}}");
        settle();
        apply("later", USER);
        patiently().until(() -> secret(ACCOUNTS).getData().containsKey(namespace + "_later"));

        client.resource(user("shop")).delete();

        patiently().untilAsserted(() -> assertThat(realm("users") + realm("users_roles"))
                .contains(username("stays_1"))
                .doesNotContain("shop", "later"));
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aRestoredSecretGetsItsOwnerAndTheAuthorityAndKeepsItsPassword() {
        create("es", SMALL);
        apply("shop", USER);
        patiently().until(() -> realm("users").contains(username("shop_1")));
        Secret restored = client.resource(RestoredSecret.of(user("shop"), secret(ACCOUNTS)))
                .create();

        becomes("shop", "Stalled", "True Rejected"); // this API server has the rule of OpenShift for owners
        assertThat(Conditions.find(user("shop"), "Stalled").orElseThrow().getMessage())
                .contains("deploy/namespaced/adopt-orphans");
        server.kubectl("apply", "-n", namespace, "-k", "deploy/namespaced/adopt-orphans");
        server.awaitRight(ApiServer.user(namespace, SERVICE_ACCOUNT), "delete", Secret.class, namespace);
        stop();
        startOperator();

        patiently().until(() -> Ownership.by(user("shop"), secret("shop")));

        assertThat(NamedSecrets.text(secret("shop")))
                .containsEntry("url", "https://es-http." + namespace + ".svc:9200")
                .containsEntry(
                        "ca.crt", NamedSecrets.text(secret("es-http-certs")).get("ca.crt"))
                .containsEntry("password", NamedSecrets.text(restored).get("password"));
        edit(secret("shop"), stored -> new SecretBuilder(stored)
                .addToData(Map.of("password", "d2Vhaw==", "api-key", "d2Vhaw==", "own", "a2VwdA=="))
                .editMetadata()
                .removeFromLabels(Labels.USER)
                .endMetadata()
                .build());
        patiently().untilAsserted(() -> assertThat(secret("shop").getData())
                .containsOnlyKeys("url", "username", "password", "ca.crt", "own")
                .containsEntry("password", restored.getData().get("password")));
        assertThat(secret("shop").getMetadata().getLabels()).containsEntry(Labels.USER, "shop");
    }

    @Test
    void theApiServerRefusesWhatCannotWork() {
        RawResources raw = new RawResources(client, namespace);
        Map.of(
                        "roles: []", "at least 1",
                        "roles: ['a:b']", "a role name must",
                        "roles: [\"a\\n\"]", "a role name must",
                        "roles: [a], credential: Token", "Unsupported value",
                        "roles: [a], secretName: ../a", "not a valid name",
                        "roles: [a], url: search.example.org", "url must be",
                        "roles: [a], url: 'https://me:secret@search'", "url must be",
                        "roles: [a], url: 'https://search?a=b'", "url must be",
                        "roles: [a], rotateEvery: 90d", "write 2160h",
                        "roles: [a], rotateEvery: 14m", "at least 15m")
                .forEach((spec, message) -> assertThat(
                                raw.create("ElasticUser", "a", "{clusterRef: {name: es}, " + spec + "}")
                                        .body())
                        .contains(message));
        assertThat(raw.create("ElasticUser", "a".repeat(64), USER).body()).contains("at most 63");
        apply("a.b", "{clusterRef: {name: es}, roles: ['my role', a-b_c.d], rotateEvery: 1h30m}");
        apply("c", "{clusterRef: {name: es}, roles: [a], url: 'https://[::1]:9200/search'}");
    }

    private void apply(String name, String spec) {
        assertThat(new RawResources(client, namespace).create("ElasticUser", name, spec))
                .matches(RawResources.Answer::isAccepted);
    }

    private ElasticUser user(String name) {
        return client.resources(ElasticUser.class)
                .inNamespace(namespace)
                .withName(name)
                .get();
    }

    private String username(String end) {
        return "shardwright-user-" + namespace + "_" + end;
    }

    private String realm(String file) {
        return NamedSecrets.text(secret("es-file-realm")).get(file);
    }

    private void becomes(String name, String type, String state) {
        patiently().untilAsserted(() -> {
            Condition condition = Conditions.find(user(name), type).orElseThrow();
            assertThat(condition.getStatus() + " " + condition.getReason()).isEqualTo(state);
        });
    }
}
