package dev.shardwright.cluster.security.realm;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.secrets.SecretData;
import dev.shardwright.cluster.security.Store;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The logins and the roles of the operator that resources of other kinds add to the file realm. */
class RealmAdditionsTest {
    private static final String REALM = "es-file-realm";

    private final Store store = new Store();

    private static RealmLogin login(String name, String password, String... roles) {
        return RealmLogin.of("secret", name, password, List.of(roles), true);
    }

    @Test
    void onlyRandomPasswordsAreHashedFast() {
        store.logins =
                List.of(login("a", "password-a", "reader"), RealmLogin.of("s", "b", "password-b", List.of(), false));
        store.reconcile();
        assertThat(store.hash("a").orElseThrow()).startsWith("$2a$04$");
        assertThat(store.hash("b").orElseThrow()).startsWith("$2a$10$");
        assertThat(store.accepts("a", "password-a")).isTrue();
        assertThat(store.text(REALM, "users_roles").orElseThrow()).contains("reader:a\n");
    }

    static Stream<RealmLogin> invalid() {
        return Stream.of(
                login("a:b", "password"),
                login("elastic", "password"),
                login(RealmNames.PROBE_USER, "password"),
                login("a", ""),
                login("a", "password\n"),
                login("a", "p".repeat(73)),
                login("a", "password", "reader\nsuperuser"),
                login("a", "password", "shardwright_content"),
                login("good", "another", "superuser"),
                RealmLogin.kept("secret", "unknown", List.of("reader")));
    }

    @ParameterizedTest
    @MethodSource("invalid")
    void invalidLoginAffectsNothing(RealmLogin invalid) {
        store.logins = List.of(login("good", "password", "reader"));
        store.reconcile();
        Secret before = store.own.get(REALM);
        store.logins = List.of(store.logins.getFirst(), invalid);
        assertThat(store.reconcile().problems()).isEmpty();
        assertThat(store.own.get(REALM)).isEqualTo(before);
    }

    @Test
    void changeOfOneLoginKeepsTheHashesOfTheOthers() {
        store.logins = new ArrayList<>(IntStream.range(0, 500)
                .mapToObj(i -> login("u" + i, "password" + i))
                .toList());
        store.reconcile();
        List<String> before = store.text(REALM, "users").orElseThrow().lines().toList();
        store.logins.set(7, login("u7", "changed"));
        store.reconcile();
        assertThat(store.text(REALM, "users").orElseThrow().lines().filter(line -> !before.contains(line)))
                .singleElement()
                .asString()
                .startsWith("u7:");
        assertThat(store.accepts("u7", "changed")).isTrue();
    }

    /** bcrypt would refuse this hash. */
    @Test
    void hashWithADigestIsNotVerifiedAgain() {
        String hash = PasswordHash.hashOfRandom("another");
        KeyedDigest digest = new KeyedDigest("key");
        String digests = digest.of(hash + ":password").substring(0, 32);
        assertThat(new RealmHashes("a:" + hash, digests, digest).current("a", "password"))
                .contains(hash);
        assertThat(new RealmHashes("a:" + hash, "", digest).current("a", "password"))
                .isEmpty();
        RealmHashes first = new RealmHashes("a:" + hash, "", digest);
        first.current("a", "another");
        assertThat(first.digests()).isEqualTo(digest.of(hash + ":another").substring(0, 32) + "\n");
    }

    @Test
    void keptLoginHasItsPasswordAndItsNewRoles() {
        store.logins = List.of(login("a", "password", "writer"));
        store.reconcile();
        for (String role : List.of("writer", "reader")) {
            store.logins = List.of(RealmLogin.kept("secret", "a", List.of(role)));
            store.reconcile();
            assertThat(store.accepts("a", "password")).isTrue();
            assertThat(store.text(REALM, "users_roles").orElseThrow()).contains(role + ":a\n");
        }
    }

    @ParameterizedTest
    @EnumSource(OperatorRole.class)
    void operatorHasARoleOnlyWhileItIsNeeded(OperatorRole role) {
        Secret before = store.own.get(REALM);
        store.operatorRoles = Set.of(role);
        store.reconcile();
        assertThat(store.text(REALM, "users_roles").orElseThrow())
                .contains(role.roleName() + ":shardwright-operator\n");
        assertThat(store.text(REALM, "roles.yml").orElseThrow()).contains(role.roleName() + ":\n");
        store.operatorRoles = Set.of();
        store.reconcile();
        assertThat(store.own.get(REALM)).isEqualTo(before);
    }

    @Test
    void roleForSnapshotsMayOnlyDeleteOneRestrictedName() {
        JsonNode roles = Serialization.unmarshal(store.text(REALM, "roles.yml").orElseThrow(), JsonNode.class);

        assertThat(roles.at("/shardwright_snapshots/indices"))
                .filteredOn(grant -> grant.path("allow_restricted_indices").asBoolean())
                .singleElement()
                .satisfies(grant -> {
                    assertThat(grant.path("names")).hasToString("[\".workflows-execution-data-stream-logs\"]");
                    assertThat(grant.path("privileges")).hasToString("[\"delete_index\"]");
                });
    }

    /** ILM looks up the roles of a policy's writer at each step, also in a cluster to which a snapshot has brought it. */
    @Test
    void rolesThatRunPoliciesAreDefinedAlthoughNobodyHasThem() {
        assertThat(store.text(REALM, "roles.yml").orElseThrow())
                .contains("shardwright_content:\n", "shardwright_snapshots:\n");
        assertThat(store.text(REALM, "users_roles").orElseThrow())
                .doesNotContain("shardwright_content", "shardwright_snapshots");
    }

    @Test
    void realmOfAnEarlierReleaseGetsTheRoleForPoliciesOnceAndKeepsItsUsers() {
        String elastic = store.text("es-elastic-user", "password").orElseThrow();
        String operator = store.text("es-operator-user", "password").orElseThrow();
        Map<String, String> files = new TreeMap<>();
        List.of("users", "users_roles", "roles.yml")
                .forEach(key -> files.put(key, store.text(REALM, key).orElseThrow()));
        String roles = files.get("roles.yml");
        files.put("roles.yml", roles.substring(roles.indexOf("shardwright_operator:")));
        KeyedDigest digest = new KeyedDigest(operator);
        String sources = "[User[secret=es-elastic-user, name=elastic, password=" + elastic + ", roles=[superuser]], "
                + "User[secret=es-operator-user, name=shardwright-operator, password=" + operator
                + ", roles=[shardwright_operator]]]\n[]";
        Secret earlier = SecretData.of(store.cluster, REALM, files);
        earlier.getMetadata()
                .getAnnotations()
                .put(Labels.SOURCES, digest.of(sources) + "." + digest.of(files.toString()));
        store.write(List.of(earlier));
        store.reconcile();
        Secret written = store.own.get(REALM);
        assertThat(store.text(REALM, "roles.yml").orElseThrow()).contains("shardwright_content:\n");
        assertThat(store.text(REALM, "users")).contains(files.get("users"));
        assertThat(store.text(REALM, "users_roles")).contains(files.get("users_roles"));
        store.reconcile();
        assertThat(store.own.get(REALM)).isEqualTo(written);
    }
}
