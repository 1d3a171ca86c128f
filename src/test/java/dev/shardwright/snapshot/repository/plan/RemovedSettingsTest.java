package dev.shardwright.snapshot.repository.plan;

import static dev.shardwright.snapshot.repository.Repositories.bucket;
import static dev.shardwright.snapshot.repository.Repositories.repo;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.External;
import dev.shardwright.api.External.Flavor;
import dev.shardwright.api.snapshot.SnapshotRepositorySpec;
import dev.shardwright.base.elasticsearch.snapshot.RepositoryInfo;
import dev.shardwright.snapshot.repository.Repositories;
import dev.shardwright.snapshot.repository.RepositoryWorld;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A setting that is removed from a SnapshotRepository is also removed from its registration. */
class RemovedSettingsTest {
    private static final String SPEED = "max_snapshot_bytes_per_sec";
    private static final Repositories PLAIN = repo("r").s3(bucket(null, null, null, null));
    private static final Repositories LIMITED = PLAIN.settings(Map.of(SPEED, "1mb"));

    private final RepositoryWorld world = new RepositoryWorld(PLAIN.outside(true));

    static Stream<Repositories> withOneMoreSetting() {
        return Stream.of(LIMITED, PLAIN.readOnly(true), PLAIN.s3(bucket(null, "old", null, null)));
    }

    @ParameterizedTest
    @MethodSource("withOneMoreSetting")
    void openSearchDoesNotKeepIt(Repositories before) {
        apply(Flavor.OpenSearch, before);
        apply(Flavor.OpenSearch, PLAIN);

        assertRegisteredAsInTheSpec();
    }

    @Test
    void aRepositoryInUseIsChangedLater() {
        apply(Flavor.OpenSearch, LIMITED);
        world.refused = "deleteRepository";
        world.refusal = "trying to modify or unregister repository that is currently used";
        apply(Flavor.OpenSearch, PLAIN);
        assertThat(world.ready().getReason()).isEqualTo("InUse");

        world.refused = "";
        world.reconcileAfter(Duration.ofMinutes(1));
        assertRegisteredAsInTheSpec();
    }

    @Test
    void aRegistrationThatGetsNoAnswerIsSentAgain() {
        apply(Flavor.OpenSearch, LIMITED);
        world.silent = "putRepository";
        apply(Flavor.OpenSearch, PLAIN);
        assertThat(world.ready().getStatus()).isEqualTo("Unknown");

        world.silent = "";
        world.reconcileAfter(Duration.ofMinutes(1));
        assertRegisteredAsInTheSpec();
    }

    @Test
    void anotherValueIsSentWithoutRemovingTheRegistration() {
        apply(Flavor.OpenSearch, LIMITED);
        apply(Flavor.OpenSearch, PLAIN.settings(Map.of(SPEED, "2mb")));

        assertRegisteredAsInTheSpec();
        assertThat(world.requests).doesNotContain("deleteRepository");
    }

    @Test
    void elasticsearchKeepsItsRegistrationMeanwhile() {
        apply(Flavor.Elasticsearch, LIMITED);
        apply(Flavor.Elasticsearch, PLAIN);

        assertRegisteredAsInTheSpec();
        assertThat(world.requests).doesNotContain("deleteRepository");
    }

    @Test
    void theRegistrationOfAnotherClientIsNotRemoved() {
        Map<String, String> settings =
                Registration.of(LIMITED.outside(true).build()).settings();
        RepositoryInfo theirs = new RepositoryInfo("s3", Optional.of("uuid"), settings);
        world.registered.put("r", theirs);
        apply(Flavor.OpenSearch, PLAIN);

        assertThat(world.registered).containsEntry("r", theirs);
    }

    private void assertRegisteredAsInTheSpec() {
        assertThat(world.ready().getReason()).as(world.ready().getMessage()).isEqualTo("Verified");
        assertThat(world.registered.get("r").settings())
                .isEqualTo(Registration.of(world.resource).settings());
    }

    private void apply(Flavor flavor, Repositories wanted) {
        world.kubernetes.clusterUuid = Optional.empty();
        world.server = flavor == Flavor.OpenSearch ? this::asOpenSearch : sent -> sent;
        world.resource.getMetadata().setGeneration(world.resource.getMetadata().getGeneration() + 1);
        world.resource.setSpec(new SnapshotRepositorySpec(
                null,
                new External("https://search.example.org", null, null, flavor),
                null,
                wanted.s3(),
                null,
                wanted.readOnly(),
                wanted.settings(),
                null));
        world.reconcile();
    }

    /** If a request has new values only for speed limits, or none, OpenSearch 3 keeps the settings that it lacks. */
    private RepositoryInfo asOpenSearch(RepositoryInfo sent) {
        RepositoryInfo before = world.registered.get("r");
        if (before == null
                || !sent.settings().entrySet().stream()
                        .allMatch(setting -> setting.getKey().equals(SPEED)
                                || before.settings().entrySet().contains(setting))) {
            return sent;
        }
        Map<String, String> merged = new HashMap<>(before.settings());
        merged.putAll(sent.settings());
        return new RepositoryInfo(sent.type(), Optional.of("uuid"), merged);
    }
}
