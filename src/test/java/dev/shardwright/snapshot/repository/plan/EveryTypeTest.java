package dev.shardwright.snapshot.repository.plan;

import static dev.shardwright.snapshot.repository.Repositories.repo;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotRepositorySpec;
import dev.shardwright.api.snapshot.SnapshotRepositoryStatus;
import dev.shardwright.api.snapshot.SnapshotRepositoryStatusBuilder;
import dev.shardwright.base.elasticsearch.snapshot.RepositoryInfo;
import dev.shardwright.base.integrity.RepositoryReadiness;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.fakes.FakeElasticsearch;
import dev.shardwright.fakes.FakeSnapshot;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.repository.RepositoryRemoval;
import dev.shardwright.snapshot.repository.RepositoryWorld;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each guard of a SnapshotRepository, for each type. */
class EveryTypeTest {
    private static final Duration PERIOD = RepositoryStatusFactory.VERIFICATION_PERIOD;
    private static final String ES = "clusterRef: {name: es}\n";
    private static final String EXTERNAL = "external: {url: 'https://search.example.org'}\n";

    enum Type {
        S3("s3: {bucket: b, basePath: '%s'}"),
        GCS("gcs: {bucket: b, basePath: '%s'}"),
        AZURE("azure: {container: b, basePath: '%s'}"),
        FS("fs: {location: '/snap/%s'}"),
        /** A bucket that another client has registered. */
        EXISTING("");

        private final String field;

        Type(String field) {
            this.field = field;
        }

        String at(String path) {
            return this == EXISTING ? EXTERNAL : ES + field.formatted(path) + "\n";
        }
    }

    private RepositoryWorld world;

    private static SnapshotRepository resource(String name, int age, String spec) {
        SnapshotRepository resource = repo(name).age(age).build();
        resource.setSpec(Serialization.unmarshal(spec, SnapshotRepositorySpec.class));
        return resource;
    }

    private static RepositoryInfo registration(Type type, String path, boolean readOnly) {
        Registration wanted = Registration.of(resource("r", 0, (type == Type.EXISTING ? Type.S3 : type).at(path)));
        return new RepositoryInfo(wanted.type(), Optional.empty(), (readOnly ? wanted.readOnly() : wanted).settings());
    }

    private static RepositoryWorld world(String name, int age, Type type, String path, String more) {
        RepositoryWorld world = new RepositoryWorld(repo(name));
        world.resource = resource(name, age, type.at(path) + more);
        // An empty repository has no UUID yet.
        world.server = sent -> new RepositoryInfo(sent.type(), Optional.empty(), sent.settings());
        if (type == Type.EXISTING) {
            world.registered.put(name, registration(type, path, more.contains("readOnly")));
            world.kubernetes.clusterUuid = Optional.empty();
        }
        return world;
    }

    private void ready(Type type, String more) {
        world = world("r", 0, type, "p", more);
        snapshot("first", FakeElasticsearch.UUID);
        assertThat(after(Duration.ZERO)).isEqualTo("True Verified");
    }

    private void snapshot(String name, String cluster) {
        world.cluster.snapshots.put(
                name,
                new FakeSnapshot(name, Map.of(SnapshotMetadata.CLUSTER, cluster), world.instant(), world.instant()));
    }

    private String after(Duration time) {
        world.reconcileAfter(time);
        return world.ready().getStatus() + " " + world.ready().getReason();
    }

    private static SnapshotRepository older(Type type, String path, String more) {
        RepositoryWorld other = world("older", 60, type, path, more);
        other.reconcile();
        assertThat(other.ready().getStatus()).isEqualTo("True");
        return other.resource;
    }

    // ---- Ready means that it can be read now

    @ParameterizedTest
    @EnumSource
    void withdrawnCredentialsAndAMissingBucketAreNoticed(Type type) {
        for (String access : new String[] {"", "readOnly: true"}) {
            ready(type, access);
            world.refused = "verifyRepository";
            world.refusal = "InvalidAccessKeyId";
            assertThat(after(PERIOD)).isEqualTo("False WrongKey");
            assertThat(Conditions.isTrue(world.resource, "Stalled")).isTrue();
            world.refusal = "ContainerNotFound";
            assertThat(after(world.pause)).isEqualTo("False BucketMissing");
            world.refused = "";
            assertThat(after(world.pause)).isEqualTo("True Verified");
            assertThat(Conditions.isTrue(world.resource, "Stalled")).isFalse();
        }
    }

    @ParameterizedTest
    @EnumSource
    void lostFilesAreNoticedAlthoughTheVerificationSucceeds(Type type) {
        ready(type, "");
        world.cluster.snapshots.clear();
        world.refused = "listSnapshots";
        world.refusal = "[r:first/x] is missing";
        assertThat(after(PERIOD)).isEqualTo("False NotVerified");
        assertThat(world.ready().getMessage()).contains("cannot be read", "is missing", "DELETE /_snapshot/r");
        world.refused = "";
        assertThat(after(world.pause)).isEqualTo("True Verified");
    }

    @ParameterizedTest
    @EnumSource
    void aCheckReadsTheSameSnapshotUntilItIsGone(Type type) {
        ready(type, "");
        snapshot("second", FakeElasticsearch.UUID);
        world.restartOperator();
        assertThat(after(PERIOD)).isEqualTo("True Verified");
        assertThat(world.requests)
                .startsWith("repository", "verifyRepository", "repository", "snapshot")
                .as("for the last writer, and for the recovery point")
                .filteredOn("listSnapshots"::equals)
                .hasSize(type == Type.EXISTING ? 0 : 2);
        assertThat(after(PERIOD)).isEqualTo("True Verified");
        assertThat(world.requests)
                .as("for the recovery point")
                .filteredOn("listSnapshots"::equals)
                .hasSize(type == Type.EXISTING ? 0 : 1);
        assertThat(world.resource.getStatus().readSnapshot()).isEqualTo("first");
        world.cluster.snapshots.remove("first");
        assertThat(after(PERIOD)).isEqualTo("True Verified");
        assertThat(world.resource.getStatus().readSnapshot()).isEqualTo("second");
        world.silent = "snapshot";
        assertThat(after(PERIOD)).isEqualTo("Unknown Unreachable");
    }

    /** Other services report a missing bucket as an error. */
    @ParameterizedTest
    @EnumSource
    void aReadOnlyDirectoryThatHasLostAllSnapshotsIsNotReady(Type type) {
        ready(type, "readOnly: true");
        world.cluster.snapshots.clear();
        world.restartOperator();
        String expected = type == Type.FS ? "False NotVerified" : "True Verified";
        assertThat(after(PERIOD)).isEqualTo(expected);
        assertThat(after(world.pause)).isEqualTo(expected);
        world.resource.setSpec(
                resource("r", 0, type.at("new") + "readOnly: true").getSpec());
        assertThat(after(Duration.ZERO)).isEqualTo("True Verified");
    }

    @ParameterizedTest
    @EnumSource
    void aRemovedRegistrationIsMadeAgainOrReported(Type type) {
        ready(type, "");
        world.registered.clear();
        assertThat(after(PERIOD)).isEqualTo(type == Type.EXISTING ? "False RegistrationMissing" : "True Verified");
        assertThat(world.registered).hasSize(type == Type.EXISTING ? 0 : 1);
    }

    @ParameterizedTest
    @EnumSource
    void aRegistrationThatAnotherClientHasChangedIsNeverOverwrittenOrRemoved(Type type) {
        for (RepositoryInfo theirs :
                new RepositoryInfo[] {registration(type, "q", false), registration(type, "q", true)}) {
            ready(type, "deletionPolicy: Deregister");
            world.registered.put("r", theirs);
            assertThat(after(PERIOD)).isEqualTo(type == Type.EXISTING ? "True Verified" : "False NameTaken");
            if (theirs.settings().containsKey("readonly")) {
                assertThat(world.ready().getMessage()).doesNotContain("written to it");
            }
            assertThat(world.delete()).isTrue();
            assertThat(world.registered).containsEntry("r", theirs);
        }
    }

    @ParameterizedTest
    @EnumSource(names = "EXISTING", mode = EnumSource.Mode.EXCLUDE)
    void aClusterOnEmptyVolumesIsNoticedAtOnceAndWritesOnlyWithConsent(Type type) {
        ready(type, "");
        world.registered.clear();
        world.kubernetes.clusterUuid = Optional.of("new cluster");
        assertThat(after(Duration.ofSeconds(1))).isEqualTo("False SecondWriter");
        assertThat(world.changes()).containsExactly("putReadOnly");
        world.resource.setSpec(resource(
                        "r",
                        0,
                        type.at("p") + "succeeds: "
                                + world.resource.getStatus().earlier().writer())
                .getSpec());
        assertThat(after(Duration.ZERO)).isEqualTo("True Verified");
    }

    @ParameterizedTest
    @EnumSource
    void aClusterThatDoesNotAnswerForFifteenMinutesIsStalled(Type type) {
        ready(type, "");
        world.silent = "repository";
        assertThat(after(PERIOD)).isEqualTo("Unknown Unreachable");
        after(Duration.ofMinutes(14));
        assertThat(Conditions.isTrue(world.resource, "Stalled")).isFalse();
        after(Duration.ofMinutes(1));
        assertThat(Conditions.isTrue(world.resource, "Stalled")).isTrue();
        world.written.clear();
        after(world.pause);
        assertThat(world.written).isEmpty();
    }

    // ---- one writer

    @ParameterizedTest
    @EnumSource
    void aSecondWriterIsRefusedInEverySpelling(Type type) {
        Map<String, Boolean> paths = new HashMap<>();
        for (String path : new String[] {"a/b", "a/b/", "/a//b", "a/./b", "a/b/indices", "a/b/indices/x"}) {
            paths.put(path, true);
        }
        for (String path : new String[] {"a/B", "a/bc", "a/b/c", "a", "a/b/indices2"}) {
            paths.put(path, false);
        }
        paths.forEach((path, conflicts) -> {
            for (boolean swap : new boolean[] {false, true}) {
                world = world("r", 0, type, swap ? "a/b" : path, "");
                world.others.add(older(type, swap ? path : "a/b", ""));
                assertThat(after(Duration.ZERO)).as(path).isEqualTo(conflicts ? "False SecondWriter" : "True Verified");
                assertThat(world.requests.contains("verifyRepository")).isEqualTo(!conflicts);
            }
        });
    }

    @ParameterizedTest
    @EnumSource
    void readersAreNotRefused(Type type) {
        for (String[] pair : new String[][] {{"readOnly: true", ""}, {"", "readOnly: true"}}) {
            world = world("r", 0, type, "p", pair[0]);
            world.others.add(older(type, "p", pair[1]));
            assertThat(after(Duration.ZERO)).isEqualTo("True Verified");
        }
    }

    @ParameterizedTest
    @EnumSource
    void aConflictByUuidEndsWhenTheLocationIsCorrected(Type type) {
        SnapshotRepository older = older(type, "other-name", "");
        older.setStatus(withUuid(older.getStatus()));
        ready(type, "");
        world.others.add(older);
        world.resource.setStatus(withUuid(world.resource.getStatus()));
        world.registered.replaceAll((name, info) -> new RepositoryInfo(info.type(), Optional.of("u"), info.settings()));
        assertThat(after(PERIOD)).isEqualTo("False SecondWriter");
        world.resource.setSpec(resource("r", 0, type.at("q")).getSpec());
        if (type == Type.EXISTING) {
            world.registered.put("r", registration(type, "q", false));
        }
        assertThat(after(world.pause)).isEqualTo("True Verified");
    }

    private static SnapshotRepositoryStatus withUuid(SnapshotRepositoryStatus status) {
        return SnapshotRepositoryStatusBuilder.builder(status).uuid("u").build();
    }

    @ParameterizedTest(name = "{0} and {1}: {2}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            s3: {bucket: b, endpoint: 'https://minio:443//'}   | s3: {bucket: B, endpoint: MINIO.}       | true
            s3: {bucket: b, endpoint: 'http://minio:80'}       | s3: {bucket: b, endpoint: minio}        | true
            s3: {bucket: b, basePath: ''}                      | s3: {bucket: b}                         | true
            s3: {bucket: b, endpoint: storage.googleapis.com}  | gcs: {bucket: b}                        | true
            s3: {bucket: b}                                    | gcs: {bucket: b}                        | false
            s3: {bucket: b}                                    | s3: {bucket: b, basePath: indices}      | true
            azure: {container: b, credentialsSecretName: one}  | azure: {container: b, credentialsSecretName: ONE} | true
            azure: {container: b, credentialsSecretName: one}  | azure: {container: b, credentialsSecretName: two} | false
            azure: {container: b}                              | azure: {container: b}                   | false
            fs: {location: /snap}                              | fs: {location: /snap}                   | false
            """)
    void twoClustersAreComparedByWhatIsTheSameForBoth(String one, String other, boolean conflicts) {
        SnapshotRepository older = resource("older", 60, "clusterRef: {name: other}\n" + other);
        SnapshotRepository mine = resource("r", 0, ES + one);
        assertThat(RepositoryConflicts.other(
                                mine,
                                WriteLocation.of(mine, EveryTypeTest::account).orElseThrow(),
                                List.of(older),
                                EveryTypeTest::account)
                        .isPresent())
                .isEqualTo(conflicts);
    }

    /** A Secret whose account is its name. */
    private static Optional<Secret> account(SnapshotRepository resource) {
        return Optional.ofNullable(resource.getSpec().azure().credentialsSecretName())
                .map(name -> new SecretBuilder()
                        .addToData("account", Base64.getEncoder().encodeToString(name.getBytes(StandardCharsets.UTF_8)))
                        .build());
    }

    @Test
    void anExistingRegistrationAndOneOfTheOperatorConflictInBothDirections() {
        for (Type[] pair : new Type[][] {{Type.S3, Type.EXISTING}, {Type.EXISTING, Type.S3}}) {
            world = world("r", 0, pair[0], "p", "");
            world.others.add(older(pair[1], "p", ""));
            assertThat(after(Duration.ZERO)).isEqualTo("False SecondWriter");
        }
    }

    // ---- prerequisites and removal

    @ParameterizedTest
    @EnumSource
    void oneNameHasOneResource(Type type) {
        world = world("r", 0, type, "p", "");
        String sameCluster = type.at("q").replace("search.example.org", "Search.example.org:443/");
        world.others.add(resource("older", 60, sameCluster + "name: r"));
        assertThat(after(Duration.ZERO)).isEqualTo("False NameTaken");
        assertThat(world.requests).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void settingsCannotReplaceAField(Type type) {
        world = world("r", 0, type, "p", "settings: {readonly: 'false'}");
        assertThat(after(Duration.ZERO)).isEqualTo("False InvalidSpec");
        assertThat(world.requests).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "s3: {bucket: b, credentials: {type: Static, secretName: k}}",
                "gcs: {bucket: b, credentialsSecretName: k}",
                "azure: {container: b, credentialsSecretName: k}"
            })
    void aMissingOrEmptySecretStopsEveryTypeWithCredentials(String place) {
        world = world("r", 0, Type.S3, "p", "");
        world.resource = resource("r", 0, ES + place);
        assertThat(after(Duration.ZERO)).isEqualTo("False SecretMissing");
        world.kubernetes.add(new SecretBuilder()
                .withNewMetadata()
                .withNamespace("ns")
                .withName("k")
                .endMetadata()
                .addToData("other", "YQ==")
                .build());
        assertThat(after(Duration.ZERO)).isEqualTo("False SecretMissing");
        assertThat(world.requests).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void deletionRemovesOnlyTheOwnRegistrationAndNoSnapshot(Type type) {
        ready(type, "");
        assertThat(RepositoryRemoval.isNeeded(world.resource)).as("Retain").isFalse();
        ready(type, "deletionPolicy: Deregister");
        assertThat(RepositoryRemoval.isNeeded(world.resource)).isEqualTo(type != Type.EXISTING);
        world.delete();
        assertThat(world.registered).hasSize(type == Type.EXISTING ? 1 : 0);
        assertThat(world.cluster.snapshots).containsOnlyKeys("first");
        world.resource.setSpec(
                resource("r", 0, EXTERNAL + "deletionPolicy: Deregister").getSpec());
        assertThat(RepositoryRemoval.isNeeded(world.resource))
                .as("handed over to another client")
                .isFalse();
    }

    // ---- put back without status and UID

    @ParameterizedTest
    @EnumSource
    void aResourceThatIsPutBackIsReadyAndChangesNothing(Type type) {
        for (String status : new String[] {null, "observedGeneration: -1"}) {
            ready(type, "deletionPolicy: Deregister");
            Map<String, RepositoryInfo> before = Map.copyOf(world.registered);
            world.resource.getMetadata().setUid("another");
            world.resource.setStatus(
                    status == null ? null : Serialization.unmarshal(status, SnapshotRepositoryStatus.class));
            world.restartOperator();
            assertThat(RepositoryReadiness.blocker(world.resource)).isPresent();
            assertThat(RepositoryRemoval.isNeeded(world.resource)).isFalse();
            assertThat(after(Duration.ZERO)).isEqualTo("True Verified");
            assertThat(world.changes()).isEmpty();
            assertThat(world.registered).isEqualTo(before);
            assertThat(world.cluster.snapshots).containsOnlyKeys("first");
        }
    }

    /** Resources that are put back have new ages. */
    @ParameterizedTest
    @EnumSource(names = "EXISTING", mode = EnumSource.Mode.EXCLUDE)
    void anOlderResourceThatMayNotWriteDoesNotStopTheWriter(Type type) {
        world = world("refused", 60, type, "p", "");
        snapshot("first", "the cluster of r");
        assertThat(after(Duration.ZERO)).isEqualTo("False SecondWriter");
        SnapshotRepository refused = world.resource;
        world = world("r", 0, type, "p", "");
        world.others.add(refused);
        assertThat(after(Duration.ZERO)).isEqualTo("True Verified");
    }
}
