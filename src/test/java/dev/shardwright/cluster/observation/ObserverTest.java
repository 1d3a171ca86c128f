package dev.shardwright.cluster.observation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.base.kubernetes.cache.Children;
import dev.shardwright.cli.preview.live.ElasticsearchReading;
import dev.shardwright.cli.preview.live.ReadState;
import dev.shardwright.cluster.Fixtures;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ObserverTest {
    private static final ExternalState NOTHING =
            new ReadState(Map.of(), Map.of(), new ElasticsearchReading(ElasticsearchFacts.NONE, Optional.empty()));

    /** Otherwise the operator would replace the next lost volume too. */
    @Test
    void aDeletedClaimIsTerminatingBeforeTheCacheShowsIt() {
        PersistentVolumeClaim deleted = claim("data-es-data-0");
        PersistentVolumeClaim kept = claim("data-es-data-1");
        PendingDeletions deletions = new PendingDeletions();
        deletions.deleted(deleted);

        Observation seen =
                new Observer(new Cache(List.of(deleted, kept)), NOTHING, deletions).observe(Fixtures.cluster());

        assertThat(seen.claims()).containsExactly(kept);
        assertThat(seen.terminatingClaims())
                .extracting(claim -> claim.getMetadata().getName())
                .containsExactly("data-es-data-0");
    }

    private static PersistentVolumeClaim claim(String name) {
        return new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withName(name)
                .withUid("uid-of-" + name)
                .withCreationTimestamp(Fixtures.NOW.toString())
                .endMetadata()
                .build();
    }

    private record Cache(List<HasMetadata> objects) implements Children {
        @Override
        public <T extends HasMetadata> List<T> list(Class<T> kind, ElasticCluster cluster) {
            return objects.stream().filter(kind::isInstance).map(kind::cast).toList();
        }

        @Override
        public <T extends HasMetadata> Optional<T> get(Class<T> kind, String namespace, String name) {
            throw new UnsupportedOperationException("an observation only lists");
        }

        @Override
        public <T extends HasMetadata> void remember(Class<T> kind, T written, Optional<T> before) {
            throw new UnsupportedOperationException("an observation only lists");
        }
    }
}
