package dev.shardwright.e2e.users;

import static dev.shardwright.e2e.harness.ElasticsearchVersions.AVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.user.ElasticUser;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.EachMajorVersion;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Exec;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Permissions;
import dev.shardwright.e2e.harness.Pods;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.elasticsearch.target.Authentication;
import dev.shardwright.kubernetes.Names;
import dev.shardwright.kubernetes.secrets.NamedSecrets;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;

/** The life of the logins of applications, on one node of each major version. */
@EndToEnd
@Tag("full")
@DisplayName("ElasticUser")
class ElasticUserTest {
    private static final Duration SOON = Duration.ofMinutes(5);
    private static final Duration END_OF_ACCESS = Duration.ofMinutes(2);
    private static final String ROLES = """
            apiVersion: v1
            kind: Secret
            metadata: {name: roles}
            stringData:
              roles.yml: |
                orders-writer:
                  cluster: [manage_own_api_key]
                  indices: [{names: [orders], privileges: [create_index, create_doc]}]
                misspelled:
                  clutser: [monitor]
            """;
    private static final String USER = "clusterRef: {name: single}\nroles: [orders-writer]\n";
    private static final String KEY = USER + "credential: ApiKey\n";

    private ClusterManifest manifest;
    private Cluster cluster;
    private TestNamespace home;
    private Resources users;

    @Execution(ExecutionMode.CONCURRENT)
    @ParameterizedTest(name = "version {0}: no 401 and no TLS error through rotations, and access ends in two minutes")
    @EachMajorVersion
    @DisplayName("An application on")
    void fromTheFirstApplyToTheDeletion(int major, TestNamespaces namespaces, Operator operator) {
        manifest = ClusterManifest.load("single")
                .withVersion(AVAILABLE.major(major))
                .put("/auth", "{roles: [{secretName: roles}]}");
        operator.awaitReady();
        home = namespaces.open("users-" + major);
        home.apply(ROLES);
        users = new Resources(home).apply("ElasticUser", "by-password", USER).apply("ElasticUser", "by-key", KEY);
        cluster = home.apply(manifest).awaitGreen();
        awaitReady(users, "by-password", "by-key");
        cluster.elastic().send("PUT", "/orders", "{\"settings\": {\"number_of_replicas\": 0}}");
        List<Application> applications =
                List.of(Application.start(home, "by-password"), Application.start(home, "by-key"));
        applications.forEach(application -> application.assertWritesWith(1));
        assertThat(status(login(home, "by-key"), "/orders/_search"))
                .as("a request outside of the role")
                .isEqualTo("403");

        rolesThatDoNotExistAreNamed();
        everythingIsReplaced();
        applications.forEach(application -> application.assertWritesWith(2));
        anotherNamespaceNeedsAGrant(namespaces.open("tenant-" + major));
        new Permissions(operator, home).grant("adopt-orphans");
        aUserThatComesBackKeepsItsPassword();
        deletionEndsAllAccess();
    }

    private void rolesThatDoNotExistAreNamed() {
        users.apply("ElasticUser", "early", "clusterRef: {name: single}\nroles: [later]\ncredential: ApiKey")
                .apply("ElasticUser", "dropped", "clusterRef: {name: single}\nroles: [misspelled]");
        assertThat(users.await(ElasticUser.class, "early", "Ready", "False", "RoleMissing", SOON)
                        .getMessage())
                .contains("later");
        assertThat(users.await(ElasticUser.class, "dropped", "Ready", "False", "RoleMissing", SOON)
                        .getMessage())
                .contains("misspelled");

        cluster.elastic().send("PUT", "/_security/role/later", "{\"cluster\": [\"monitor\"]}");
        awaitReady(users, "early");
        String first = login(home, "early");
        assertThat(status(first, "/_cluster/health")).isEqualTo("200");

        cluster.elastic().send("PUT", "/_security/role/later", "{\"cluster\": [\"manage_own_api_key\"]}");
        Waiting.until("a key for the new definition", SOON, () -> "", () -> !login(home, "early")
                .equals(first));
        assertThat(status(login(home, "early"), "/_cluster/health")).isEqualTo("403");
    }

    private void everythingIsReplaced() {
        String authority = home.secret("by-key", "ca.crt");
        users.apply("ElasticUser", "by-password", USER + "rotationTrigger: now")
                .apply("ElasticUser", "by-key", KEY + "rotationTrigger: now");
        manifest = manifest.put("/certificates", "{rotationTrigger: now}");
        home.apply(manifest);
        Waiting.until(
                "only the new authority in the Secret", Duration.ofMinutes(10), cluster::progress, () -> !home.secret(
                                "by-key", "ca.crt")
                        .contains(authority));
    }

    private void anotherNamespaceNeedsAGrant(TestNamespace tenant) {
        String spec = "clusterRef: {name: single, namespace: " + home.name() + "}\nroles: [orders-writer]\n";
        Resources guests = new Resources(tenant)
                .apply("ElasticUser", "a", spec)
                .apply("ElasticUser", "b", spec + "credential: ApiKey");
        guests.await(ElasticUser.class, "a", "Stalled", "True", "NotGranted", SOON);
        assertThat(tenant.client()
                        .secrets()
                        .inNamespace(tenant.name())
                        .withName("a")
                        .get())
                .isNull();

        home.apply(manifest.put("/auth/grants", "[{namespace: " + tenant.name() + ", roles: [orders-writer]}]"));
        awaitReady(guests, "a", "b");
        List<String> logins = List.of(login(tenant, "a"), login(tenant, "b"));
        assertThat(logins)
                .allMatch(login -> status(login, "/_security/_authenticate").equals("200"));

        home.apply(manifest.put("/auth/grants", "[]"));
        awaitRefused(logins);
        guests.await(ElasticUser.class, "b", "Stalled", "True", "NotGranted", SOON);
    }

    /**
     * The user comes back as after a restore: the Secret has no owner, and the resource has a new UID and no status.
     */
    private void aUserThatComesBackKeepsItsPassword() {
        String before = login(home, "by-password");
        home.client()
                .resource(users.get(ElasticUser.class, "by-password"))
                .withPropagationPolicy(DeletionPropagation.ORPHAN)
                .delete();
        Waiting.until("the user gone", SOON, () -> "", () -> users.find(ElasticUser.class, "by-password")
                .isEmpty());
        awaitRefused(List.of(before));

        users.apply("ElasticUser", "by-password", USER + "rotationTrigger: now");
        awaitReady(users, "by-password");

        assertThat(login(home, "by-password")).isEqualTo(before);
    }

    /** With a new user, because the keys of one that has just come back end without a deletion. */
    private void deletionEndsAllAccess() {
        awaitReady(users.apply("ElasticUser", "leaving", USER), "leaving");
        String password = login(home, "leaving");
        String created = curl(
                password,
                "--header Content-Type:application/json --data '{\"name\": \"own\"}'",
                "/_security/api_key?filter_path=encoded");
        List<String> logins = List.of(password, login(home, "by-key"), "ApiKey " + created.split("\"", -1)[3]);
        assertThat(logins)
                .allMatch(login -> status(login, "/_security/_authenticate").equals("200"));

        users.delete(ElasticUser.class, "leaving", SOON);
        users.delete(ElasticUser.class, "by-key", SOON);

        awaitRefused(logins);
    }

    private static void awaitReady(Resources resources, String... names) {
        for (String name : names) {
            resources.await(ElasticUser.class, name, "Ready", "True", "Available", SOON);
        }
    }

    private void awaitRefused(List<String> logins) {
        Waiting.until("the end of access", END_OF_ACCESS, () -> "", () -> logins.stream()
                .allMatch(login -> status(login, "/_security/_authenticate").equals("401")));
    }

    /** The Authorization header for what the Secret has now. */
    private static String login(TestNamespace namespace, String secret) {
        Map<String, String> texts = NamedSecrets.text(namespace
                .client()
                .secrets()
                .inNamespace(namespace.name())
                .withName(secret)
                .require());
        Authentication login = texts.containsKey("api-key")
                ? new Authentication.ApiKey(texts.get("api-key"))
                : new Authentication.Basic(texts.get("username"), texts.get("password"));
        return login.header().orElseThrow();
    }

    private String status(String login, String path) {
        return curl(login, "--output /dev/null --write-out '%{http_code}'", path);
    }

    private String curl(String login, String options, String path) {
        return Exec.shell(
                home.client(),
                home.name(),
                Pods.name(cluster.pods().getFirst()),
                Names.CONTAINER,
                "curl --silent --insecure --header 'Authorization: %s' %s 'https://localhost:9200%s'"
                        .formatted(login, options, path));
    }
}
