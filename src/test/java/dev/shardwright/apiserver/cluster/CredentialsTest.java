package dev.shardwright.apiserver.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.shardwright.api.External;
import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.api.snapshot.FsLocation;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotRepositorySpec;
import dev.shardwright.apiserver.operator.OperatorTest;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The attacker can create SnapshotRepositories and Migrations and runs a server, but cannot read Secrets. The operator
 * can read Secrets, and must not send their content to the attacker.
 */
class CredentialsTest extends OperatorTest {
    private static final String PASSWORD = "correct-horse";
    private static final String REFUSED = "False CredentialsRefused";

    private final List<Listener> listeners = new ArrayList<>();
    private Listener attacker;
    private Listener owner;
    private int number;

    /** A server that returns a fixed response, for example 401 or a redirect, and records requests and credentials. */
    private static final class Listener {
        final List<String> requests = new CopyOnWriteArrayList<>();
        final List<String> credentials = new CopyOnWriteArrayList<>();
        final HttpServer server;

        Listener(int status, Map<String, String> headers, String body) throws IOException {
            server = HttpServer.create(new InetSocketAddress(0), 0);
            server.createContext("/", exchange -> {
                try (exchange) {
                    requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI());
                    credentials.addAll(exchange.getRequestHeaders().getOrDefault("Authorization", List.of()));
                    headers.forEach(exchange.getResponseHeaders()::add);
                    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
                    exchange.sendResponseHeaders(status, bytes.length);
                    exchange.getResponseBody().write(bytes);
                }
            });
            server.start();
        }

        /** Replaces %d in the URL with the port of this server. */
        String at(String url) {
            return url.formatted(server.getAddress().getPort());
        }
    }

    @BeforeEach
    void listen() throws IOException {
        attacker = listener(401, Map.of("WWW-Authenticate", "Basic realm=\"elasticsearch\""), "{}");
        owner = listener(401, Map.of(), "{}");
    }

    @AfterEach
    void close() {
        stop();
        listeners.forEach(l -> l.server.stop(0));
    }

    private Listener listener(int status, Map<String, String> headers, String body) throws IOException {
        Listener listener = new Listener(status, headers, body);
        listeners.add(listener);
        return listener;
    }

    @Test
    @DisplayName("passwords go only to the addresses listed in their Secret, whatever a resource specifies")
    void passwordsAreSentOnlyToTheAddressesInTheSecret() throws IOException {
        String home = owner.at("http://localhost:%d");
        Listener redirecting = listener(307, Map.of("Location", attacker.at("http://127.0.0.1:%d/")), "");
        create("es", SMALL);
        patiently().until(() -> secret(Names.elasticUser("es")) != null);
        Secret made = edit(Names.elasticUser("es"), Map.of("url", attacker.at("http://127.0.0.1:%d")));
        Secret copied = new SecretBuilder(made)
                .withNewMetadata()
                .withName("without-labels")
                .withNamespace(namespace)
                .withOwnerReferences(made.getMetadata().getOwnerReferences())
                .endMetadata()
                .build();
        client.resource(copied).create();

        Map<String, String> expected = new TreeMap<>();
        expected.put(repositoryAt(attacker.at("http://127.0.0.1:%d"), login(home)), REFUSED); // another host
        expected.put(repositoryAt(attacker.at("http://localhost:%d"), login(home)), REFUSED); // another port
        expected.put(
                repositoryAt(attacker.at("http://localhost:%d"), login(attacker.at("https://localhost:%d"))), REFUSED);
        expected.put(
                repositoryAt(attacker.at("http://localhost.:%d"), login(attacker.at("http://localhost:%d"))), REFUSED);
        expected.put(repositoryAt(attacker.at("http://[::1]:%d"), login(attacker.at("http://127.0.0.1:%d"))), REFUSED);
        expected.put(repositoryAt(attacker.at("http://localhost:%d/" + home), login(home)), "False InvalidSpec");
        expected.put(
                repositoryAt(attacker.at("http://localhost:%d"), login(attacker.at("http://localhost:%d@" + home))),
                REFUSED);
        expected.put(repositoryAt(attacker.at("http://localhost:%d"), login("http://*\nlocalhost")), REFUSED);
        expected.put(repositoryAt(attacker.at("http://127.0.0.1:%d"), Names.elasticUser("es")), REFUSED);
        expected.put(repositoryAt(attacker.at("http://127.0.0.1:%d"), "without-labels"), REFUSED);
        expected.put(
                repositoryAt(attacker.at("http://ⓛocalhost:%d"), login(attacker.at("http://localhost:%d"))),
                "False InvalidSpec");
        expected.put(repositoryAt(owner.at("http://LOCALHOST:%d/a|b"), login(home)), "False InvalidSpec");
        String silent = repositoryAt(attacker.at("http://localhost:%d"), login(""));
        expected.put(silent, REFUSED);
        // The owner's own addresses: written in capitals, one of several, and one that redirects.
        expected.put(repositoryAt(owner.at("HTTP://LocalHost:%d"), login(home)), "Unknown Unauthorized");
        expected.put(
                repositoryAt(home, login("https://other.example.org\n " + home + "/path ")), "Unknown Unauthorized");
        expected.put(
                repositoryAt(redirecting.at("http://localhost:%d"), login(redirecting.at("http://localhost:%d"))),
                "Unknown UnexpectedAnswer");
        assertThatThrownBy(() -> repositoryAt(attacker.at("http://localhost:9200@127.0.0.1:%d"), login(home)))
                .isInstanceOf(KubernetesClientException.class)
                .hasMessageContaining("without user name");
        client.resource("""
                apiVersion: shardwright.dev/v1alpha1
                kind: Migration
                metadata: {name: stolen, namespace: %s}
                spec:
                  source: {external: {url: "%s", credentialsSecretName: %s}}
                  target: {clusterRef: {name: es}}
                  repository: {fs: {location: /snap}}
                """.formatted(namespace, attacker.at("http://localhost:%d"), login(home)))
                .create();

        client.resource("""
                apiVersion: shardwright.dev/v1alpha1
                kind: IndexLifecycle
                metadata: {name: stolen, namespace: %s}
                spec:
                  external: {url: "%s", credentialsSecretName: %s}
                  indices: ["*"]
                  rules: {deleteAfter: 1h}
                  allowDeletionWithoutSnapshot: true
                """.formatted(namespace, attacker.at("http://localhost:%d"), login(home)))
                .create();

        patiently().untilAsserted(() -> assertThat(states(expected)).isEqualTo(expected));
        patiently().until(() -> client.resources(IndexLifecycle.class)
                .inNamespace(namespace)
                .withName("stolen")
                .get()
                .getStatus()
                .conditions()
                .toString()
                .contains("CredentialsRefused"));
        patiently().until(() -> client.resources(Migration.class)
                .inNamespace(namespace)
                .withName("stolen")
                .get()
                .getStatus()
                .conditions()
                .toString()
                .contains("CredentialsRefused"));
        assertThat(attacker.credentials).isEmpty();
        assertThat(attacker.requests).as("redirects are not followed").isEmpty();
        String basic =
                "Basic " + Base64.getEncoder().encodeToString(("me:" + PASSWORD).getBytes(StandardCharsets.UTF_8));
        assertThat(owner.credentials).isNotEmpty().containsOnly(basic);
        assertThat(redirecting.credentials).isNotEmpty().containsOnly(basic);
        assertThat(ready(silent).getMessage())
                .contains(
                        "kubectl patch secret login-",
                        "-n " + namespace,
                        attacker.at("'{\"stringData\":{\"url\":\"http://localhost:%d\"}}'"));
        expected.keySet()
                .forEach(name -> assertThat(ready(name).getMessage()).doesNotContain(PASSWORD, "other.example"));
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("no password is sent after the Secret or the resource changes to another address")
    void changesAreCheckedAgain() {
        String login = login(owner.at("http://localhost:%d"));
        String repository = repositoryAt(owner.at("http://localhost:%d"), login);
        becomes(repository, "Unknown Unauthorized");
        edit(login, Map.of("url", "https://moved.example.org"));
        becomes(repository, REFUSED);
        int sent = owner.credentials.size();

        edit(login, Map.of("url", owner.at("http://localhost:%d")));
        becomes(repository, "Unknown Unauthorized");
        assertThat(owner.credentials).hasSizeGreaterThan(sent);
        // Recreates it at once with the same name. The operator must not reuse the check of the first resource.
        delete(repository);
        create(repository, attacker.at("http://localhost:%d"), login);
        becomes(repository, REFUSED);
        stop();
        startOperator();
        settle();
        assertThat(attacker.requests).isEmpty();
    }

    /** Otherwise a user could read internal services that only the operator can reach. */
    @Test
    @DisplayName("the status quotes no answer of a server that is not Elasticsearch")
    void responsesOfOtherServersAreNotQuoted() throws IOException {
        String internal = "{\"error\":{\"type\":\"internal\",\"reason\":\"top-secret\"},\"top-secret\":1}";
        for (int status : List.of(200, 400, 404, 409, 500, 503)) {
            repositoryAt(listener(status, Map.of(), internal).at("http://localhost:%d"), null);
        }
        patiently().untilAsserted(() -> assertThat(client.resources(SnapshotRepository.class)
                        .inNamespace(namespace)
                        .list()
                        .getItems())
                .hasSize(6)
                .allSatisfy(r ->
                        assertThat(ready(r.getMetadata().getName()).getReason()).isNotEqualTo("ReadingRegistration")));
        assertThat(client.resources(SnapshotRepository.class)
                        .inNamespace(namespace)
                        .list()
                        .getItems()
                        .toString())
                .doesNotContain("top-secret");
        assertThat(client.v1().events().inNamespace(namespace).list().getItems().toString())
                .doesNotContain("top-secret");
    }

    private String login(String addresses) {
        String name = "login-" + ++number;
        SecretBuilder secret = new SecretBuilder()
                .withNewMetadata()
                .withName(name)
                .withNamespace(namespace)
                .endMetadata()
                .withStringData(Map.of("username", "me", "password", PASSWORD));
        if (!addresses.isEmpty()) {
            secret.addToStringData("url", addresses);
        }
        client.resource(secret.build()).create();
        return name;
    }

    private Secret edit(String secret, Map<String, String> entries) {
        return edit(
                secret(secret),
                s -> new SecretBuilder(s).withStringData(entries).build());
    }

    /** Creates a SnapshotRepository for this URL and returns its name. */
    private String repositoryAt(String url, String secret) {
        String name = "r" + ++number;
        create(name, url, secret);
        return name;
    }

    private void delete(String repository) {
        Resource<SnapshotRepository> live = client.resources(SnapshotRepository.class)
                .inNamespace(namespace)
                .withName(repository);
        live.delete();
        patiently().until(() -> live.get() == null);
    }

    private void create(String name, String url, String secret) {
        SnapshotRepository repository = new SnapshotRepository();
        repository.getMetadata().setName(name);
        repository.getMetadata().setNamespace(namespace);
        repository.setSpec(new SnapshotRepositorySpec(
                null,
                new External(url, secret, null, null),
                null,
                null,
                new FsLocation("/snap/" + name),
                false,
                Map.of(),
                null));
        client.resource(repository).create();
    }

    private Map<String, String> states(Map<String, String> repositories) {
        Map<String, String> states = new TreeMap<>();
        repositories.keySet().forEach(name -> states.put(name, state(name)));
        return states;
    }

    private void becomes(String repository, String state) {
        patiently().untilAsserted(() -> assertThat(state(repository)).isEqualTo(state));
    }

    private String state(String repository) {
        Condition ready = ready(repository);
        return ready.getStatus() + " " + ready.getReason();
    }

    private Condition ready(String repository) {
        SnapshotRepository live = client.resources(SnapshotRepository.class)
                .inNamespace(namespace)
                .withName(repository)
                .get();
        return live.getStatus() == null
                ? new Condition()
                : Conditions.find(live.getStatus().conditions(), "Ready").orElseThrow();
    }
}
