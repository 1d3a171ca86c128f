package dev.shardwright.snapshot.repository;

import static dev.shardwright.snapshot.repository.Repositories.bucket;
import static dev.shardwright.snapshot.repository.Repositories.repo;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.snapshot.S3Credentials;
import dev.shardwright.base.connection.LinkState;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.connection.directory.IdentitySupport;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.snapshot.RepositoryInfo;
import dev.shardwright.fakes.FakeSnapshot;
import dev.shardwright.fakes.FakeWorkflowKubernetes;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.repository.plan.RepositoryStatusFactory;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class RepositoryWorkflowTest {
    private static final Duration VALIDITY = RepositoryStatusFactory.VERIFICATION_PERIOD;
    private static final Duration RETRY = Duration.ofSeconds(30);
    private static final Duration SHORT_RETRY = Duration.ofSeconds(10);

    private RepositoryWorld world = new RepositoryWorld(repo("r"));

    private static RepositoryInfo folder(String location) {
        return new RepositoryInfo("fs", Optional.of("uuid"), Map.of("location", location));
    }

    private void assertReady(String status, String reason, Duration pause) {
        assertThat(world.ready().getStatus() + " " + world.ready().getReason())
                .as(world.ready().getMessage())
                .isEqualTo(status + " " + reason);
        assertThat(world.ready().getMessage()).isNotBlank();
        assertThat(world.pause).isEqualTo(pause);
    }

    private void ready() {
        world.reconcile();
        assertReady("True", "Verified", VALIDITY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"s3", "gcs", "azure"})
    void missingPluginIsNamedWithTheWayToInstallIt(String type) {
        world.refused = "putReadOnly";
        world.refusal = "[r] repository type [" + type + "] does not exist";
        world.reconcile();
        assertReady("False", "MissingPlugin", RETRY);
        assertThat(world.ready().getMessage())
                .contains("install the plugin repository-" + type + " on every node", "spec.plugins")
                .doesNotContain("restarted");
        world.kubernetes.changing = Optional.of("nodes will be restarted or removed: es-1");
        world.reconcile();
        assertThat(world.ready().getMessage())
                .endsWith("If you have just added it, see ElasticCluster es: nodes will be restarted or removed: es-1");
    }

    @Test
    void repositoryIsRegisteredThenVerified() {
        ready();
        assertThat(world.written.stream().map(s -> s.conditions().getFirst().getReason()))
                .containsExactly(
                        "ReadingRegistration", "CheckingLocation", "Registering", "Verifying", "Verified", "Verified");
        assertThat(world.written.getLast().recoveryPoint()).isNotNull();
        assertThat(world.changes())
                .as("first read-only, to find out who has written there")
                .containsExactly("putReadOnly", "putRepository");
        assertThat(world.resource.getStatus().uuid()).isEqualTo("uuid");
        assertThat(world.resource.getStatus().verifiedNodes()).isEqualTo(2);
    }

    @Test
    @DisplayName("automatic snapshots: the repository of a domain is used as it is registered, and never changed")
    void anExistingRepositoryIsOnlyUsed() {
        world.resource = Repositories.existing("r");
        world.reconcile();
        assertReady("False", "RegistrationMissing", RETRY);
        world.registered.put("r", new RepositoryInfo("s3", Optional.empty(), Map.of("readonly", "true")));
        ready();
        assertThat(world.ready().getMessage()).contains("This resource did not register the repository");
        assertThat(world.changes()).isEmpty();
        assertThat(world.resource.getStatus().ownRegistrations()).isEmpty();
    }

    @Test
    void withNothingToDoNoRequestIsSentAndNoStatusIsWritten() {
        ready();
        world.written.clear();
        world.reconcileAfter(Duration.ofSeconds(599));
        assertThat(world.requests).isEmpty();
        assertThat(world.written).isEmpty();
        assertThat(world.pause).isEqualTo(Duration.ofSeconds(1));
    }

    @ParameterizedTest
    @EnumSource(FailureKind.class)
    void failedRequestIsRetriedSoonAndTheReasonIsReported(FailureKind problem) {
        world.silent = "repository";
        world.problem = problem;
        world.reconcile();
        assertReady("Unknown", TargetCluster.reason(problem).name(), SHORT_RETRY);
        assertThat(world.changes()).isEmpty();
    }

    /** Each write would also reconcile everything that uses the repository. */
    @ParameterizedTest
    @ValueSource(strings = {"repository", "listSnapshots", "verifyRepository", "a node"})
    void waitingStatusIsWrittenOnce(String missing) {
        world.silent = missing;
        world.verifyingNodes = missing.equals("a node") ? Set.of("es-1") : null;
        world.reconcile();
        assertThat(world.ready().getStatus()).isEqualTo("Unknown");
        world.written.clear();
        world.reconcileAfter(SHORT_RETRY);
        assertThat(world.requests).isNotEmpty();
        assertThat(world.written).isEmpty();
        world.silent = "";
        world.verifyingNodes = null;
        ready();
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource({
        "putReadOnly, putReadOnly",
        "listSnapshots, putReadOnly",
        "putRepository, putReadOnly putRepository",
        "verifyRepository, putReadOnly putRepository"
    })
    void requestWithoutAnswerNeverCountsAsSuccess(String request, String changes) {
        world.silent = request;
        world.reconcile();
        assertReady("Unknown", "Unreachable", SHORT_RETRY);
        assertThat(String.join(" ", world.changes())).isEqualTo(changes);
        world.silent = "";
        world.refused = request;
        world.registered.clear();
        world.reconcile();
        assertReady("False", "NotVerified", RETRY);
        assertThat(String.join(" ", world.changes())).isEqualTo(changes);
        world.written.clear();
        world.reconcile();
        assertThat(world.written).as("the status does not change").isEmpty();
        world.refused = "";
        ready();
    }

    /** The first repository with keys restarts all nodes. Before the restart, no node has its S3 client. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "Unknown s3 client name [r],    Unknown, ClusterChanging,",
        "InvalidAccessKeyId,            False,   WrongKey,        InvalidAccessKeyId",
        "NoSuchBucket,                  False,   BucketMissing,",
    })
    void nodesThatMustRestartMayNotHaveTheCredentialsYet(String refusal, String status, String reason, String cause) {
        world.refused = "putReadOnly";
        world.refusal = refusal;
        world.kubernetes.changing = Optional.of("nodes will be restarted or removed: es-1");
        world.reconcile();
        assertReady(status, reason, status.equals("False") ? RETRY : SHORT_RETRY);
        if (reason.equals("BucketMissing")) {
            assertThat(world.ready().getMessage()).doesNotContain("restart");
        } else {
            assertThat(world.ready().getMessage())
                    .contains("See ElasticCluster es: nodes will be restarted or removed: es-1")
                    .contains(cause == null ? "" : cause);
        }
        world.kubernetes.changing = Optional.empty();
        world.reconcile();
        assertThat(world.ready().getStatus()).isEqualTo("False");
        assertThat(world.ready().getMessage()).doesNotContain("ElasticCluster es");
    }

    @ParameterizedTest
    @CsvSource({"'', ': es-1, es-2'", "es-1, ': es-2'", "'es-3,es-1', ': es-2'"})
    void everyNodeMustVerify(String verifyingNodes, String words) {
        world.verifyingNodes = verifyingNodes.isEmpty() ? Set.of() : Set.of(verifyingNodes.split(","));
        world.reconcile();
        assertReady("Unknown", "NotVerifiedByAllNodes", SHORT_RETRY);
        assertThat(world.ready().getMessage()).contains(words);
    }

    @Test
    void verificationByZeroNodesDoesNotCount() {
        world.kubernetes.members = Set.of();
        world.reconcile();
        assertReady("Unknown", "NotVerifiedByAllNodes", SHORT_RETRY);
    }

    @Test
    void verificationOfAnotherRegistrationDoesNotCount() {
        world.duringVerification = () -> world.registered.remove("r");
        world.reconcile();
        assertReady("Unknown", "NotRegistered", SHORT_RETRY);
        world.duringVerification = () -> world.registered.put("r", folder("/else"));
        world.reconcile();
        assertReady("False", "NameTaken", RETRY);
    }

    @Test
    void verificationIsRepeatedAfterTenMinutesAndTheEarlierResultStaysMeanwhile() {
        ready();
        world.written.clear();
        world.reconcileAfter(VALIDITY);
        assertReady("True", "Verified", VALIDITY);
        assertThat(world.requests).contains("verifyRepository").doesNotContain("putRepository");
        assertThat(world.written).as("only the new time").hasSize(1);
    }

    @Test
    void anExpiredVerificationDoesNotCount() {
        ready();
        world.silent = "repository";
        world.reconcileAfter(VALIDITY);
        assertReady("Unknown", "Unreachable", SHORT_RETRY);
    }

    /** With many clusters, the first check comes minutes after the start. After a long outage, nothing is known. */
    @ParameterizedTest
    @CsvSource({"15, true", "25, false"})
    void aVerificationThatIsLateAfterARestartKeepsTheRepositoryReady(int minutes, boolean staysReady) {
        ready();
        world.restartOperator();
        world.written.clear();

        world.reconcileAfter(Duration.ofMinutes(minutes));

        assertReady("True", "Verified", VALIDITY);
        assertThat(world.written.stream()
                        .allMatch(status ->
                                status.conditions().getFirst().getStatus().equals("True")))
                .isEqualTo(staysReady);
    }

    @Test
    void restartedOperatorOnlyReads() {
        ready();
        world.restartOperator();
        world.written.clear();
        Set<String> members = world.kubernetes.members;
        world.kubernetes.members = Set.of(); // not known yet
        world.reconcileAfter(Duration.ofMinutes(1));
        assertReady("True", "Verified", Duration.ofMinutes(9));
        assertThat(world.requests).containsExactly("repository", "listSnapshots");
        assertThat(world.written).isEmpty();
        world.kubernetes.members = members;
        world.reconcile();
        assertThat(world.requests).isEmpty();
    }

    /** The cluster was created again in the meantime, for example. */
    @Test
    void registrationThatIsMissingAfterARestartIsCreatedAndVerified() {
        ready();
        world.restartOperator();
        world.registered.clear();
        world.reconcile();
        assertThat(world.requests).contains("putRepository", "verifyRepository");
    }

    @ParameterizedTest
    @CsvSource({
        "false, 2 nodes have written to it and read from it",
        "true, '2 nodes have read from it. The directory has no snapshot, or does not exist'",
    })
    void messageSaysWhatTheNodesDid(boolean readOnly, String message) {
        world = new RepositoryWorld(repo("r").readOnly(readOnly));
        ready();
        assertThat(world.ready().getMessage()).isEqualTo(message);
    }

    @Test
    void newNodeMustVerifyAndALostOneChangesNothing() {
        ready();
        world.kubernetes.members.add("es-3");
        world.reconcile();
        assertThat(world.requests).contains("verifyRepository");
        assertThat(world.resource.getStatus().verifiedNodes()).isEqualTo(3);
        world.kubernetes.members.remove("es-1");
        world.reconcile();
        assertThat(world.requests).isEmpty();
        world.kubernetes.members.remove("es-2");
        world.kubernetes.members.add("es-4");
        world.reconcile();
        assertThat(world.requests).as("as many as before, but another one").contains("verifyRepository");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void newCredentialsAreVerifiedAtOnce(boolean whileTheOperatorIsDown) {
        world = new RepositoryWorld(
                repo("r").s3(bucket(null, null, null, new S3Credentials(S3Credentials.Type.Static, "k", null))));
        Map<String, String> keys = new TreeMap<>(Map.of("access_key", "YQ==", "secret_key", "YQ=="));
        Secret credentials = world.kubernetes.add(new SecretBuilder()
                .withNewMetadata()
                .withNamespace("ns")
                .withName("k")
                .endMetadata()
                .withData(keys)
                .build());
        ready();
        keys.put("secret_key", "Yg==");
        credentials.setData(Map.copyOf(keys));
        if (whileTheOperatorIsDown) {
            world.restartOperator();
        }
        world.reconcile();
        assertThat(world.requests).contains("verifyRepository");
        world.reconcile();
        assertThat(world.requests).isEmpty();
        credentials.setData(Map.of("access_key", "YQ=="));
        world.reconcile();
        assertReady("False", "SecretMissing", RETRY);
        assertThat(world.ready().getMessage())
                .isEqualTo("s3.credentials.secretName: Secret k needs the keys access_key and secret_key, both with a"
                        + " value");
    }

    /** The verification after a change of the Secret still uses the keys that the nodes have loaded before. */
    @Test
    void keysAreVerifiedAgainWhenTheNodesHaveRestarted() {
        world = new RepositoryWorld(
                repo("r").s3(bucket(null, null, null, new S3Credentials(S3Credentials.Type.Static, "k", null))));
        world.kubernetes.add(new SecretBuilder()
                .withNewMetadata()
                .withNamespace("ns")
                .withName("k")
                .endMetadata()
                .withData(Map.of("access_key", "YQ==", "secret_key", "YQ=="))
                .build());
        ready();
        world.kubernetes.changing = Optional.of("nodes will be restarted or removed: es-2");
        world.pods = List.of(
                new PodBuilder().withNewMetadata().withUid("new").endMetadata().build());
        world.reconcile();
        assertThat(world.requests).isEmpty();

        world.kubernetes.changing = Optional.empty();
        world.reconcile();
        assertThat(world.requests).contains("verifyRepository");
        world.reconcile();
        assertThat(world.requests).isEmpty();
    }

    @Test
    void ownRegistrationFollowsTheSpec() {
        world.registered.put("r", folder("/snap"));
        ready();
        assertThat(world.changes()).isEmpty();
        world.registered.clear();
        world.restartOperator();
        ready();
        world.spec(repo("r").settings(Map.of("compress", "true")));
        ready();
        assertThat(world.changes())
                .as("it may already write there: it does not become read-only")
                .containsExactly("putRepository");
        world.spec(repo("r"));
        ready();
        assertThat(world.registered).containsEntry("r", folder("/snap"));
    }

    @Test
    void registrationThatTheServerDoesNotStoreIsNotRepeatedForever() {
        world.server = sent -> folder("/snap/else");
        world.reconcile();
        assertReady("False", "NameTaken", RETRY);
        world = new RepositoryWorld(repo("r").settings(Map.of("compress", "true")));
        world.server = sent -> new RepositoryInfo(
                "fs", Optional.empty(), Map.of("location", "/snap", "readonly", "true", "compress", "true"));
        world.reconcile();
        assertReady("False", "NotRegistered", RETRY);
        world.written.clear();
        world.reconcile();
        assertThat(world.written)
                .as("the status does not change during retries")
                .isEmpty();
    }

    /** The rows are registrations of another client under the same name. The resource wants the directory /snap. */
    @ParameterizedTest(name = "{0} {1} {2}, wanted read-only: {3}: {4}")
    @CsvSource({
        "fs, /snap, '',              false, used",
        "fs, /snap, compress=true,   false, used",
        "fs, /snap, readonly=false,  false, used",
        "fs, /snap, readonly=true,   false, NameTaken",
        "fs, /snap, readonly=true,   true,  used",
        "fs, /snap, '',              true,  NameTaken",
        "fs, //snap/, '',            false, used",
        "fs, snap, '',               false, NameTaken",
        "fs, /else, '',              false, NameTaken",
        "url, /snap, '',             false, NameTaken",
    })
    void registrationOfAnotherClientIsUsedOrRefusedButNeverChanged(
            String type, String location, String setting, boolean readOnly, String expected) {
        world = new RepositoryWorld(repo("r").readOnly(readOnly));
        Map<String, String> settings = new HashMap<>(Map.of("location", location));
        if (!setting.isEmpty()) {
            String[] parts = setting.split("=", 2);
            settings.put(parts[0], parts[1]);
        }
        RepositoryInfo theirs = new RepositoryInfo(type, Optional.of("uuid"), settings);
        world.registered.put("r", theirs);
        world.reconcile();
        if (expected.equals("NameTaken")) {
            assertReady("False", "NameTaken", RETRY);
        } else {
            assertReady("True", "Verified", VALIDITY);
            assertThat(world.ready().getMessage()).contains("does not change or remove it");
        }
        assertThat(world.changes()).isEmpty();
        assertThat(world.resource.getStatus().ownRegistrations()).isEmpty();
        assertThat(world.registered).containsEntry("r", theirs);
    }

    @Test
    void registrationThatAnotherClientReplacedIsNotChanged() {
        ready();
        world.registered.put("r", folder("/else"));
        world.reconcileAfter(VALIDITY);
        assertReady("False", "NameTaken", RETRY);
        assertThat(world.changes()).isEmpty();
    }

    /** The registration is not sent repeatedly to a server that adds or omits settings in its answer. */
    @ParameterizedTest
    @ValueSource(strings = {"adds", "leaves out"})
    void registrationThatTheServerShowsInAnotherFormIsUsed(String what) {
        world = new RepositoryWorld(repo("r").settings(Map.of("compress", "true")));
        world.kubernetes.clusterUuid = Optional.empty(); // an external cluster
        world.server = sent -> {
            Map<String, String> settings = new HashMap<>(sent.settings());
            if (what.equals("adds")) {
                settings.put("uuid", "x");
            } else {
                settings.remove("compress");
            }
            return new RepositoryInfo("fs", Optional.empty(), settings);
        };
        ready();
        for (int i = 0; i < 3; i++) {
            world.reconcileAfter(VALIDITY);
            assertReady("True", "Verified", VALIDITY);
            assertThat(world.changes()).isEmpty();
        }
    }

    @Test
    void registrationThatAnotherClientMakesInTheMeantimeIsNotItsOwn() {
        RepositoryInfo theirs =
                new RepositoryInfo("fs", Optional.of("uuid"), Map.of("location", "/snap", "compress", "true"));
        world.operator.before("listSnapshots", () -> world.registered.put("r", theirs));
        world.reconcile();
        assertReady("False", "NameTaken", RETRY);
        ready();
        assertThat(world.ready().getMessage()).contains("does not change or remove it");
        assertThat(world.delete()).isTrue();
        assertThat(world.registered).containsEntry("r", theirs);
    }

    /** A user removes it, for example, because the administrator of the external cluster registers it from now on. */
    @Test
    void registrationStaysWhenItIsRemovedFromTheSpec() {
        world = new RepositoryWorld(repo("r").outside(true));
        ready();
        world.resource.setSpec(Repositories.existing("r").getSpec());
        world.resource.getMetadata().setGeneration(2L);
        ready();
        assertThat(world.changes()).isEmpty();
    }

    /** A copy of the status, restored with another UID, proves nothing. */
    @Test
    void ownRegistrationsAreThoseOfOneResource() {
        ready();
        world.spec(repo("r").settings(Map.of("compress", "true")));
        world.resource.getMetadata().setUid("another");
        world.restartOperator();
        world.reconcile();
        assertThat(world.changes()).isEmpty();
        assertThat(world.ready().getMessage()).contains("does not change or remove it");
    }

    @ParameterizedTest
    @CsvSource({"false, True, Verified", "true, False, SecondWriter"})
    void clusterWritesAgainAfterAHandoverUnlessTheOtherSiteHas(boolean hasOtherWriter, String status, String reason) {
        ready();
        world.kubernetes.link = new LinkState.Unusable(ConnectionReason.ClusterHandedOver, "handed over");
        world.reconcile();
        if (hasOtherWriter) {
            world.cluster.snapshots.put(
                    "s",
                    new FakeSnapshot("s", Map.of(SnapshotMetadata.CLUSTER, "you"), world.instant(), world.instant()));
        }

        world.kubernetes.link = FakeWorkflowKubernetes.FOUND;
        world.reconcile();

        assertThat(List.of(world.ready().getStatus(), world.ready().getReason()))
                .containsExactly(status, reason);
    }

    @Test
    void clusterDoesNotWriteWhereAnotherOneHasWritten() {
        world.cluster.snapshots.put(
                "s", new FakeSnapshot("s", Map.of(SnapshotMetadata.CLUSTER, "you"), world.instant(), world.instant()));
        world.reconcile();
        assertReady("False", "SecondWriter", VALIDITY);
        assertThat(world.changes()).containsExactly("putReadOnly");
    }

    @ParameterizedTest
    @CsvSource({
        "flaw,     InvalidSpec",
        "namesake, NameTaken",
        "role,     RoleConflict",
        "version,  InvalidSpec",
        "keys,     SecretMissing",
        "site,     ClusterNotFormed",
        "other,    SecondWriter"
    })
    void noRequestIsSentWhileAPreconditionFails(String what, String reason) {
        ready();
        S3Credentials role = new S3Credentials(S3Credentials.Type.WebIdentity, null, "mine");
        switch (what) {
            case "flaw" -> world.spec(repo("r").settings(Map.of("location", "x")));
            case "namesake" ->
                world.others.add(repo("other").called("r").age(60).build());
            case "role" -> {
                world.spec(repo("r").s3(bucket(null, null, null, role)));
                S3Credentials theirs = new S3Credentials(S3Credentials.Type.WebIdentity, null, "theirs");
                world.others.add(repo("other")
                        .s3(bucket(null, "a", null, theirs))
                        .age(60)
                        .build());
            }
            case "version" -> {
                world.spec(repo("r").s3(bucket(null, null, null, role)));
                world.kubernetes.identities = new IdentitySupport("7.17.29", false);
            }
            case "keys" ->
                world.spec(repo("r")
                        .s3(bucket(null, null, null, new S3Credentials(S3Credentials.Type.Static, "k", null))));
            case "site" -> world.kubernetes.link = new LinkState.Unusable(ConnectionReason.ClusterNotFormed, "not yet");
            default -> {
                world.spec(repo("r").s3(bucket(null, null, null, null)));
                world.others.add(
                        repo("other").s3(bucket(null, null, null, null)).age(60).build());
            }
        }
        world.reconcile();
        assertReady("False", reason, RETRY);
        assertThat(world.requests).isEmpty();
    }

    @Test
    void deletionRemovesTheOwnRegistrationAndNoOther() {
        ready();
        assertThat(world.delete()).isTrue();
        assertThat(world.registered).isEmpty();
        world.registered.put("r", folder("/theirs"));
        assertThat(world.delete()).isTrue();
        assertThat(world.registered).containsEntry("r", folder("/theirs"));
        assertThat(world.events).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"repository, 20", "deleteRepository, 20", "'', 0"})
    void deletionIsNotBlockedByACluster(String silent, int seconds) {
        ready();
        world.silent = silent;
        if (silent.isEmpty()) {
            world.kubernetes.link = new LinkState.Unusable(ConnectionReason.ClusterMissing, "it does not exist");
        }
        assertThat(world.delete()).isTrue();
        assertThat(world.instant()).isEqualTo(Repositories.NOON.plusSeconds(seconds));
        assertThat(world.events)
                .singleElement()
                .asString()
                .startsWith("the repository r may still be registered on es: ");
    }
}
