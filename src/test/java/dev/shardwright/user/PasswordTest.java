package dev.shardwright.user;

import static dev.shardwright.user.UserWorld.TWO_MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.user.ElasticUserStatus;
import dev.shardwright.base.elasticsearch.role.RoleState;
import dev.shardwright.base.elasticsearch.target.Authentication;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Ownership;
import dev.shardwright.base.kubernetes.secrets.Passwords;
import dev.shardwright.base.kubernetes.secrets.SecretData;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.users.ApplicationTrust;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The password of an application, and its Secret. */
class PasswordTest {
    private static final String SHOP = "data/shop";
    private static final String WRITER = "roles: [writer]";

    private final UserWorld world = new UserWorld();

    @Test
    void theSecretAppearsWhenEveryNodeAcceptsItsLogin() {
        world.apply(SHOP, WRITER);
        world.runApplication(SHOP);
        world.pass(Duration.ofSeconds(60));
        assertThat(world.state(SHOP, "Ready")).isEqualTo("False WaitingForNodes");
        assertThat(world.secret(SHOP)).isNull();

        world.pass(Duration.ofSeconds(30));

        assertThat(world.state(SHOP, "Ready")).isEqualTo("True Available");
        assertThat(world.texts(SHOP))
                .containsOnlyKeys("url", "username", "password", "ca.crt")
                .containsEntry("url", "https://es-http.data.svc:9200")
                .containsEntry("username", "shardwright-user-data_shop_1")
                .containsEntry("ca.crt", UserWorld.pem("first"));
        assertThat(world.privileges(world.login(SHOP))).containsExactly("write");
    }

    @Test
    void theFirstSecretOfAMigrationsJobAppearsAtOnceAndIsReadyLater() {
        world.apply(SHOP, WRITER);
        world.objects
                .users
                .get(SHOP)
                .getMetadata()
                .setOwnerReferences(List.of(new OwnerReferenceBuilder()
                        .withApiVersion("shardwright.dev/v1alpha1")
                        .withKind("Migration")
                        .withName("move")
                        .build()));

        world.pass(Duration.ofSeconds(3));
        Authentication first = world.login(SHOP);
        assertThat(world.objects.users.get(SHOP).getStatus().secretName()).isNotNull();
        assertThat(world.state(SHOP, "Ready")).isEqualTo("False WaitingForNodes");

        world.pass(Duration.ofSeconds(90));
        assertThat(world.state(SHOP, "Ready")).isEqualTo("True Available");
        assertThat(world.acceptingNodes(first)).isEqualTo(3);

        world.apply(SHOP, WRITER + ", rotationTrigger: a");
        world.pass(Duration.ofSeconds(10));
        assertThat(world.login(SHOP)).isEqualTo(first);
    }

    @Test
    void theEarlierPasswordStaysValidForTenMinutesAfterTheSecretHasChanged() {
        Authentication first = world.ready(SHOP, WRITER);
        world.runApplication(SHOP);

        assertThat(world.ready(SHOP, WRITER + ", rotationTrigger: a")).isNotEqualTo(first);
        world.pass(Duration.ofMinutes(9));
        assertThat(world.acceptingNodes(first)).isEqualTo(3);
        world.pass(Duration.ofMinutes(3));

        assertThat(world.acceptingNodes(first)).isZero();
        assertThat(world.objects.users.get(SHOP).getStatus().earlierValidUntil())
                .isNull();
    }

    @Test
    void aSecondRotationWaitsUntilTheFirstPasswordHasEnded() {
        world.ready(SHOP, WRITER);
        world.runApplication(SHOP);
        Authentication second = world.ready(SHOP, WRITER + ", rotationTrigger: a");

        assertThat(world.ready(SHOP, WRITER + ", rotationTrigger: b")).isEqualTo(second);
        assertThat(world.state(SHOP, "Reconciling")).isEqualTo("True Rotating");
        world.pass(Duration.ofMinutes(10));

        assertThat(world.login(SHOP)).isNotEqualTo(second);
        assertThat(world.state(SHOP, "Reconciling")).isEqualTo("False Done");
    }

    @Test
    void removingTheTriggerReplacesNothing() {
        Authentication first = world.ready(SHOP, WRITER + ", rotationTrigger: a");

        assertThat(world.ready(SHOP, WRITER)).isEqualTo(first);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Password", "ApiKey"})
    void isReplacedAtTheAgeInTheSpec(String type) {
        Set<Authentication> seen =
                new HashSet<>(Set.of(world.ready(SHOP, WRITER + ", rotateEvery: 1h, credential: " + type)));
        world.runApplication(SHOP);
        for (int halfHours = 0; halfHours < 5; halfHours++) {
            world.pass(Duration.ofMinutes(30));
            seen.add(world.login(SHOP));
        }

        assertThat(seen).hasSize(3);
    }

    @Test
    void aNodeThatDoesNotAnswerDelaysANewPasswordButTheUserStaysReady() {
        Authentication first = world.ready(SHOP, WRITER);
        world.security.nodes.get(1).answers = false;

        assertThat(world.ready(SHOP, WRITER + ", rotationTrigger: a")).isEqualTo(first);
        assertThat(world.state(SHOP, "Reconciling")).isEqualTo("True WaitingForCluster");
    }

    @Test
    void aNodeThatStartsGetsTimeToLoadANewPassword() {
        world.hasOtherNodes = true;
        world.apply(SHOP, WRITER);
        world.pass(Duration.ofSeconds(115));
        assertThat(world.secret(SHOP)).isNull();

        world.pass(Duration.ofSeconds(10));

        assertThat(world.state(SHOP, "Ready")).isEqualTo("True Available");
    }

    @Test
    void isNotReadyWithoutNodes() {
        world.ready(SHOP, WRITER);
        world.security.nodes.clear();
        world.pass(Duration.ofSeconds(5));

        assertThat(world.state(SHOP, "Ready")).isEqualTo("Unknown WaitingForCluster");
    }

    @Test
    void aPausedClusterIsNoSilentWait() {
        world.paused = true;
        ElasticCluster cluster = world.objects.cluster.orElseThrow();
        cluster.setSpec(Fixtures.clusterWith("paused: true\nauth: {grants: [{namespace: shop, roles: [writer]}]}")
                .getSpec());
        world.apply(SHOP, WRITER);
        world.pass(Duration.ofMinutes(1));
        assertThat(world.condition(SHOP, "Ready").getMessage()).contains("is paused");
        world.pass(Duration.ofMinutes(10));

        assertThat(world.state(SHOP, "Stalled")).isEqualTo("True NotAccepted");
    }

    @ParameterizedTest
    @CsvSource({
        "username, elastic",
        "password, weak",
        "password, pässwörd",
        "password, 'a\nelastic:b'",
        "url, http://other"
    })
    void anEditOfTheSecretIsUndoneAndNeverReachesTheCluster(String field, String text) {
        world.ready(SHOP, WRITER);
        Map<String, String> before = world.texts(SHOP);
        int realmWrites = world.security.realmWrites();

        world.editSecret(SHOP, field, text);
        world.pass(Duration.ofSeconds(5));

        assertThat(world.texts(SHOP)).isEqualTo(before);
        assertThat(world.security.realmWrites()).isEqualTo(realmWrites);
    }

    @Test
    void anEarlierVersionOfTheSecretDoesNotBringItsPasswordBack() {
        Authentication first = world.ready(SHOP, WRITER);
        Secret earlier = world.secret(SHOP);
        Authentication second = world.ready(SHOP, WRITER + ", rotationTrigger: a");
        world.pass(Duration.ofMinutes(12));

        world.objects.put(earlier);
        world.pass(TWO_MINUTES);

        assertThat(world.login(SHOP)).isEqualTo(second);
        assertThat(world.acceptingNodes(first)).isZero();
    }

    @Test
    void aSecretOfSomebodyElseIsNeverChanged() {
        Secret other = world.objects.put(prepared(Map.of()));
        world.apply(SHOP, WRITER);
        world.pass(TWO_MINUTES);
        assertThat(world.state(SHOP, "Stalled")).isEqualTo("True NameTaken");
        assertThat(world.secret(SHOP)).isEqualTo(other);

        world.objects.secrets.remove(SHOP);
        world.pass(TWO_MINUTES);

        assertThat(world.state(SHOP, "Ready")).isEqualTo("True Available");
    }

    @Test
    void twoUsersCannotShareASecret() {
        Authentication first = world.ready(SHOP, WRITER);
        world.apply("data/other", "roles: [superuser], secretName: shop");
        world.pass(TWO_MINUTES);

        assertThat(world.state("data/other", "Stalled")).isEqualTo("True NameTaken");
        assertThat(world.login(SHOP)).isEqualTo(first);
    }

    @Test
    void aPreparedPasswordIsNeverUsed() {
        world.objects.put(prepared(Map.of(Labels.USER, "shop")));
        Authentication prepared = world.login(SHOP);

        assertThat(world.ready(SHOP, WRITER)).isNotEqualTo(prepared);
        assertThat(world.acceptingNodes(prepared)).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 600})
    void staysAfterARestoreWithNewUids(int secondsWithoutUser) {
        Authentication first = world.ready(SHOP, WRITER + ", rotationTrigger: a");
        Secret backup = new SecretBuilder(world.secret(SHOP))
                .editMetadata()
                .withOwnerReferences()
                .endMetadata()
                .build();
        world.delete(SHOP);
        world.pass(Duration.ofSeconds(secondsWithoutUser));

        world.objects.put(backup);

        assertThat(world.ready(SHOP, WRITER + ", rotationTrigger: a")).isEqualTo(first);
        assertThat(Ownership.by(world.objects.users.get(SHOP), world.secret(SHOP)))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Password", "ApiKey"})
    void staysWhenTheStatusIsLostAndTheOperatorStartsAgain(String type) {
        world.ready(SHOP, WRITER + ", rotateEvery: 24h, credential: " + type);
        ElasticUserStatus before = world.objects.users.get(SHOP).getStatus();
        world.objects.users.get(SHOP).setStatus(null);
        world.objects.written.clear();

        world.restartOperator();
        world.pass(TWO_MINUTES);

        assertThat(world.objects.written).containsExactly("status of " + SHOP);
        assertThat(world.objects.users.get(SHOP).getStatus().nextRotation()).isEqualTo(before.nextRotation());
    }

    @Test
    void theClusterWaitsUntilApplicationsCanHaveReadTheNextAuthority() {
        world.ready(SHOP, WRITER);
        world.ready("data/locked", WRITER);
        world.objects.refused.add("data/locked");
        world.authorities = List.of(UserWorld.pem("first") + UserWorld.pem("next"));
        assertThat(isDistributed()).isFalse();

        world.pass(UserWorld.KUBELET);
        assertThat(world.texts(SHOP).get("ca.crt")).isEqualTo(world.authorities.getFirst());
        assertThat(isDistributed()).isFalse();
        world.pass(Duration.ofSeconds(40));

        assertThat(isDistributed())
                .as("a Secret that is refused does not stop the cluster")
                .isTrue();
        assertThat(world.state("data/locked", "Stalled")).isEqualTo("True Rejected");
        world.authorities = List.of(UserWorld.pem("next") + UserWorld.pem("first"));
        assertThat(isDistributed()).as("another order needs no new wait").isTrue();
    }

    @Test
    void aRoleThatElasticsearchHasDroppedIsNamedAlsoAfterARestartOfTheOperator() {
        world.fileRoles.put("shop", "monitr");
        world.roleStates.put("shop", Optional.empty());
        world.apply(SHOP, "roles: [writer, shop]");
        world.pass(TWO_MINUTES);
        assertThat(world.state(SHOP, "Ready")).isEqualTo("False WaitingForNodes");
        assertThat(world.acceptingNodes(world.login(SHOP))).isEqualTo(3);

        world.roleStates.put("shop", Optional.of(new RoleState.Absent()));
        world.pass(Duration.ofMinutes(3));
        assertThat(world.condition(SHOP, "Stalled").getMessage()).contains("does not have shop.");
        world.roleStates.put("shop", Optional.empty());
        world.restartOperator();
        world.pass(Duration.ofSeconds(30));
        assertThat(world.state(SHOP, "Stalled")).isEqualTo("True RoleMissing");

        world.roleStates.put("shop", Optional.of(new RoleState.Effective()));
        world.pass(Duration.ofSeconds(30));

        assertThat(world.state(SHOP, "Ready")).isEqualTo("True Available");
    }

    private boolean isDistributed() {
        return ApplicationTrust.isDistributed(world.accounts(), world.target(), world.now);
    }

    private static Secret prepared(Map<String, String> labels) {
        Secret secret = SecretData.of(
                UserWorld.user(SHOP, WRITER),
                "shop",
                Map.of("username", "shardwright-user-data_shop_1", "password", Passwords.generate()));
        return new SecretBuilder(secret)
                .editMetadata()
                .withOwnerReferences()
                .withLabels(labels)
                .addToAnnotations(Labels.SEAL, "2026-05-01T12:00:00Z///" + "0".repeat(64))
                .endMetadata()
                .build();
    }
}
