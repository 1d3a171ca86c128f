package dev.shardwright.snapshot.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.cluster.ClusterFeatures;
import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.snapshot.NewRestore;
import dev.shardwright.base.elasticsearch.snapshot.RepositoryInfo;
import dev.shardwright.fakes.FakeElasticsearch;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.fakes.FakeSnapshot;
import dev.shardwright.snapshot.HiddenData;
import dev.shardwright.snapshot.SnapshotMetadata;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a Snapshot of the whole cluster saves, and what its metadata says about that. */
class DefaultSnapshotTest {
    private static final String HIDDEN = "shardwright.dev/hidden";

    private final FakeElasticsearch cluster = new FakeElasticsearch();

    @BeforeEach
    void fill() {
        cluster.repositories.put("repo", new RepositoryInfo("fs", Optional.empty(), Map.of()));
        add("test-results");
        add(".items-1");
        add("team").hidden = true;
        stream(".alerts", ".ds-.alerts-000001");
        stream("ilm-history-7", ".ds-ilm-history-7-000001");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "[] | .*,tea*",
                "['*', -cache-*] | .*,tea*",
                "['*', '.*', -.ds-*] | tea*",
                "['*', team, .items-*] | .a*",
                "['*', '.*', -.ds-*, team] |"
            })
    void hiddenDataIsSavedAndRecordedUnlessTheSpecNamesIt(String indices, String recorded) {
        add("test-orders").settings.put(NewRestore.COPY_OF, "uid");
        FakeSnapshot taken = take(new SnapshotWorld(cluster, 1, "indices: " + indices));
        assertThat(taken.indices).containsOnlyKeys("test-results", ".items-1", "team", ".ds-.alerts-000001");
        assertThat(taken.metadata.get(HIDDEN)).isEqualTo(recorded);
    }

    @ParameterizedTest
    @ValueSource(strings = {"[]", "[test-*]"})
    void anIndexThatALifecycleHasReopenedIsSavedLikeAVisibleOne(String indices) {
        FakeIndex old = add("test-old");
        old.hidden = true;
        old.settings.put(IndexDetails.REOPENED, "true");
        FakeSnapshot taken = take(new SnapshotWorld(cluster, 1, "indices: " + indices));
        assertThat(taken.indices).containsKey("test-old");
        assertThat(HiddenData.in(taken.metadata).has("test-old")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"[]", "[test-*]"})
    void aMigrationCopiesOnlyTheIndicesThatItBlocks(String indices) {
        add("shrink-abcd-test-old");
        SnapshotWorld world = new SnapshotWorld(cluster, 1, "includeGlobalState: false", "indices: " + indices);
        world.resource
                .getMetadata()
                .setOwnerReferences(List.of(new OwnerReferenceBuilder()
                        .withApiVersion("shardwright.dev/v1alpha1")
                        .withKind("Migration")
                        .withName("move")
                        .build()));
        assertThat(take(world).indices).containsOnlyKeys("test-results", "shrink-abcd-test-old");
    }

    @ParameterizedTest
    @CsvSource({"team, *x", "team, other", "*, some"})
    void anAnnotationDoesNotChangeTheSelection(String index, String claimed) {
        SnapshotWorld world = new SnapshotWorld(cluster, 1, "indices: ['" + index + "']");
        world.resource.getMetadata().setAnnotations(new HashMap<>(Map.of(SnapshotMetadata.SELECTION, claimed)));
        assertThat(take(world).metadata)
                .containsEntry(SnapshotMetadata.SELECTION, SnapshotMetadata.selection(List.of(index)));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 190, 201})
    void metadataFitsWithManyHiddenIndices(int lengthOfMembers) {
        List.of("a", "b", "c").forEach(name -> stream(name + "s", name.repeat(lengthOfMembers)));
        for (int i = 0; i < 100; i++) {
            add("büro-" + i);
            add("büro-" + i + "-audit").hidden = true;
        }
        Map<String, String> metadata = take(new SnapshotWorld(cluster, 1, "indices: ['*', -cache]")).metadata;
        assertThat(metadata).containsKey(SnapshotMetadata.MEMBERS);
        assertThat(metadata.get(HIDDEN)).startsWith(".*,").endsWith(",?");
        assertThat(Serialization.asJson(metadata).getBytes(StandardCharsets.UTF_8))
                .hasSizeLessThanOrEqualTo(1024);
    }

    private FakeSnapshot take(SnapshotWorld world) {
        assertThat(world.run()).isTrue();
        return cluster.snapshots.get(SnapshotWorld.NAME);
    }

    private FakeIndex add(String name) {
        return cluster.add(new FakeIndex(name, name, 1, Map.of()));
    }

    private void stream(String name, String member) {
        add(member).hidden = true;
        cluster.streams.add(new DataStreamInfo(name, List.of(member), List.of(), true, false));
    }

    @Test
    void pluginsAreRequestedAgainAfterATimeOut() {
        AtomicInteger requests = new AtomicInteger();
        FakeElasticsearch slow = new FakeElasticsearch() {
            @Override
            public Reply<ClusterFeatures> featuresOfNodes() {
                requests.incrementAndGet();
                return Reply.failure(FailureKind.TIMED_OUT, "no answer");
            }
        };
        slow.repositories.putAll(cluster.repositories);
        slow.indices.put("team", cluster.indices.get("team"));
        new SnapshotWorld(slow, 1).run();
        assertThat(slow.snapshots).as("a backup does not wait for ever").hasSize(1);
        assertThat(requests).hasValueGreaterThan(1);
    }
}
