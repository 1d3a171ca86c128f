package dev.shardwright.user;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.RecoveryStatus;
import dev.shardwright.api.user.ElasticUser;
import dev.shardwright.base.certificates.CertificateAuthority.IssuedCertificate;
import dev.shardwright.base.connection.directory.Realms.Realm;
import dev.shardwright.base.elasticsearch.role.RoleState;
import dev.shardwright.base.elasticsearch.target.Authentication;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Ownership;
import dev.shardwright.base.kubernetes.secrets.NamedSecrets;
import dev.shardwright.base.kubernetes.secrets.Passwords;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.users.plan.Accounts;
import dev.shardwright.fakes.StoredMessages;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One cluster with three nodes, its ElasticUsers and the real rounds of the operator, in virtual time. */
public final class UserWorld {
    static final String HOME = "data";
    static final String ACCOUNTS = HOME + "/es-application-users";
    static final Duration KUBELET = Duration.ofSeconds(90);
    static final Duration TWO_MINUTES = Duration.ofMinutes(2);
    private static final ResourceID CLUSTER = new ResourceID("es", HOME);

    Instant now = Fixtures.NOW;
    final FakeUserObjects objects = new FakeUserObjects(this::write);
    final FakeSecurity security = new FakeSecurity(() -> now, this::write);
    final Map<String, String> fileRoles = new TreeMap<>(Map.of("shardwright_operator", "manage"));
    final Map<String, Optional<RoleState>> roleStates = new HashMap<>();
    List<String> authorities = List.of(pem("first"));
    Optional<IssuedCertificate> clientCertificate = Optional.empty();
    Optional<String> certificate = Optional.empty();
    boolean tls = true;
    boolean paused;
    boolean limitsClients;
    boolean hasOtherNodes;

    /** Each write has two points: before it is made, and before its answer arrives. */
    int points;

    int killAt = -1;

    private final Map<String, NavigableMap<Instant, Authentication>> mounts = new HashMap<>();
    private ClusterUsers operator;
    private Optional<Realm> realm = Optional.empty();
    private Instant due = now;
    private long generation;
    private int uids;

    private static final class Killed extends Error {
        private static final long serialVersionUID = 1;
    }

    UserWorld() {
        grants("[]");
        restartOperator();
    }

    static String pem(String name) {
        return "-----BEGIN CERTIFICATE-----\n" + name + "\n-----END CERTIFICATE-----\n";
    }

    public static ElasticCluster cluster(String grants) {
        ElasticCluster cluster = Fixtures.clusterWith("auth: {grants: " + grants + "}");
        cluster.getMetadata().setNamespace(HOME);
        return cluster;
    }

    /** @param key namespace/name */
    public static ElasticUser user(String key, String spec) {
        String[] parts = key.split("/", -1);
        return Serialization.unmarshal(
                ("---\n{metadata: {namespace: %s, name: %s, uid: uid, generation: 1, creationTimestamp: '%s'},"
                                + " spec: {clusterRef: {name: es, namespace: %s}, %s}}")
                        .formatted(parts[0], parts[1], Fixtures.NOW, HOME, spec),
                ElasticUser.class);
    }

    void grants(String grants) {
        ElasticCluster cluster = cluster(grants);
        cluster.getMetadata().setGeneration(++generation);
        objects.cluster = Optional.of(cluster);
        due = now;
    }

    void apply(String key, String spec) {
        ElasticUser user = user(key, spec);
        Optional<ElasticUser> before = Optional.ofNullable(objects.users.put(key, user));
        user.getMetadata().setUid("uid" + uids++);
        user.getMetadata().setCreationTimestamp(now.toString());
        before.ifPresent(earlier -> {
            user.setMetadata(earlier.getMetadata().toBuilder()
                    .withGeneration(earlier.getMetadata().getGeneration() + 1)
                    .build());
            user.setStatus(earlier.getStatus());
        });
        due = now;
    }

    /** Applies a user, and returns its login when it is ready. */
    Authentication ready(String key, String spec) {
        apply(key, spec);
        pass(TWO_MINUTES);
        assertThat(state(key, "Ready")).isEqualTo("True Available");
        return login(key);
    }

    void delete(String key) {
        objects.delete(key);
        mounts.remove(key);
        due = now;
    }

    void editSecret(String key, String field, String text) {
        objects.put(new SecretBuilder(secret(key))
                .addToData(field, Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)))
                .build());
        due = now;
    }

    void restartOperator() {
        realm = Optional.empty();
        operator = new ClusterUsers(
                CLUSTER,
                new ClusterUsers.Dependencies(
                        objects, id -> realm, target -> security, () -> now, Passwords::generate));
        due = now;
    }

    /** From now on, an application mounts this Secret, and the test fails if a node refuses what it reads. */
    void runApplication(String key) {
        mounts.put(key, new TreeMap<>());
    }

    void pass(Duration time) {
        realm.flatMap(known -> objects.cluster).ifPresent(this::reconcileCluster);
        for (Instant end = now.plus(time); now.isBefore(end); now = now.plusSeconds(1)) {
            work();
            mounts.forEach(this::sendRequests);
        }
    }

    private void work() {
        try {
            if (!now.isBefore(due)) {
                due = operator.round().map(now::plus).orElse(Instant.MAX);
                objects.cluster.ifPresent(this::reconcileCluster);
            }
        } catch (Killed e) {
            restartOperator();
        }
    }

    private void reconcileCluster(ElasticCluster cluster) {
        Optional<Secret> stored =
                Optional.ofNullable(objects.secrets.get(ACCOUNTS)).filter(secret -> Ownership.isOurs(cluster, secret));
        Optional<Realm> next = Optional.of(new Realm(
                cluster.getMetadata().getUid(),
                target(),
                certificate,
                Set.of(Labels.selector("es", "data")),
                limitsClients,
                hasOtherNodes,
                fileRoles.entrySet().stream()
                        .map(role -> role.getKey() + ": {cluster: [" + role.getValue() + "]}\n")
                        .collect(Collectors.joining()),
                Map.copyOf(roleStates),
                stored.map(secret -> secret.getMetadata().getResourceVersion())));
        if (next.equals(realm)) {
            return;
        }
        due = now;
        if (!paused) {
            security.store(
                    stored.flatMap(Accounts::in)
                            .map(accounts -> accounts.logins(cluster))
                            .orElse(List.of()),
                    fileRoles);
        }
        realm = next;
    }

    private void sendRequests(String key, NavigableMap<Instant, Authentication> versions) {
        if (objects.secrets.containsKey(key)) {
            versions.put(now, login(key));
        }
        // One pod has just started, and the kubelet of another one is as slow as it can be.
        Stream.of(versions.lastEntry(), versions.floorEntry(now.minus(KUBELET)))
                .filter(Objects::nonNull)
                .filter(read -> acceptingNodes(read.getValue()) < security.nodes.size())
                .forEach(read -> fail("at %s, a node refuses what the Secret %s had at %s", now, key, read.getKey()));
    }

    private void write(Runnable change) {
        if (points++ == killAt) {
            throw new Killed();
        }
        StoredMessages.request(now);
        change.run();
        if (points++ == killAt) {
            throw new Killed();
        }
    }

    Target target() {
        return new Target(
                        security.nodes.stream().map(node -> node.endpoint).toList(),
                        tls,
                        "operator",
                        "secret",
                        authorities,
                        certificate)
                .presenting(clientCertificate);
    }

    Accounts accounts() {
        return Accounts.in(secret(ACCOUNTS)).orElseThrow();
    }

    Secret secret(String key) {
        return objects.secrets.get(key);
    }

    Map<String, String> texts(String key) {
        return NamedSecrets.text(secret(key));
    }

    Authentication login(String key) {
        Map<String, String> texts = texts(key);
        return texts.containsKey("api-key")
                ? new Authentication.ApiKey(texts.get("api-key"))
                : new Authentication.Basic(texts.get("username"), texts.get("password"));
    }

    long acceptingNodes(Authentication login) {
        return security.nodes.stream()
                .filter(node -> security.privileges(node, login).isPresent())
                .count();
    }

    Set<String> privileges(Authentication login) {
        return security.privileges(security.nodes.getLast(), login).orElseThrow();
    }

    Condition condition(String key, String type) {
        return Conditions.find(objects.users.get(key), type).orElseThrow();
    }

    String state(String key, String type) {
        return condition(key, type).getStatus() + " " + condition(key, type).getReason();
    }

    void recovery(RecoveryStatus.State state) {
        objects.cluster
                .orElseThrow()
                .setStatus(Serialization.unmarshal("recovery: {state: " + state + "}", ElasticClusterStatus.class));
        due = now;
    }
}
