package dev.shardwright.cluster.recovery.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.snapshot.RecoveryChoice;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.cluster.Fixtures;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReleasedVolumeRuleTest {
    private static final String NEWER = """
            metadata:
              name: pvc-1
              creationTimestamp: '2025-06-01T00:00:00Z'
              managedFields: [{subresource: status, time: '2026-01-01T01:00:00Z'}, {time: '2026-01-01T09:00:00Z'}]
            spec: {persistentVolumeReclaimPolicy: Retain, claimRef: {namespace: shop, name: data-es-all-0}}
            status: {phase: Released, lastPhaseTransitionTime: '2026-01-01T03:00:00Z'}
            """;

    private static final String OF_AN_ATTEMPT =
            NEWER.replace("pvc-1", "pvc-0").replace("2025-06-01T00:00", "2026-01-01T02:30");

    private static boolean stops(String volume) {
        return stop(volume).isPresent();
    }

    private static Optional<String> stop(String... volumes) {
        ElasticCluster cluster = Fixtures.cluster("""
                version: 8.19.21
                nodePools: [{name: all, replicas: 1, roles: [master, data], storage: {size: 1Gi}}]
                """);
        cluster.getMetadata().setNamespace("shop");
        RecoveryChoice backup =
                Serialization.unmarshal("snapshot: last\nstartedAt: '2026-01-01T02:00:00Z'", RecoveryChoice.class);
        return new ReleasedVolumeRule(cluster)
                .stop(
                        backup,
                        Stream.of(volumes)
                                .map(volume -> Serialization.unmarshal(volume, PersistentVolume.class))
                                .toList())
                .map(Message::text);
    }

    @ParameterizedTest
    @CsvSource({
        "pvc-1, pvc-2, true",
        "all-0, all-12, true",
        "T03:00, T02:00, true",
        "T03:00, T01:59, false",
        "Retain, Delete, false",
        "Released, Bound, false",
        "Released, Available, true",
        "shop, staging, false",
        "data-es-all, data-logs-all, false",
        "data-es-all, data-es2-all, false",
        "all-0, all-trial, false",
        "all-0, 0, false",
        "data-es-all, data-es-renamed, true",
        "data-es-all, data-es-all-two, true",
        "creationTimestamp, selfLink, true"
    })
    void stopsOnlyForARetainedVolumeOfThisClusterThatWasUsedSinceTheBackup(String from, String to, boolean stops) {
        assertThat(stops(NEWER.replace(from, to))).isEqualTo(stops);
    }

    @Test
    void volumesThatMayBeOfAnEarlierAttemptAreCalledSoAndComeLast() {
        assertThat(stop(OF_AN_ATTEMPT).orElseThrow()).contains("unfinished recovery");
        assertThat(stop(NEWER).orElseThrow()).doesNotContain("unfinished recovery");
        assertThat(stop(OF_AN_ATTEMPT, NEWER).orElseThrow()).containsSubsequence("pvc-1", "pvc-0");
    }

    @Test
    void advicePausesGitOpsFirstAndHasNoCommandThatDeletesData() {
        assertThat(stop(NEWER).orElseThrow())
                .containsSubsequence(
                        "pause Argo CD or Flux",
                        "docs/volumes.md#use-released-volumes-again",
                        "remove spec.restoreFrom.snapshot",
                        "{\"snapshot\":\"last\"}")
                .doesNotContain("kubectl delete", "also decides")
                .doesNotContain("pool");
    }

    @Test
    void adviceSaysThatAVolumeNeedsItsPool() {
        assertThat(stop(NEWER.replace("es-all", "es-hot")).orElseThrow()).contains("spec.nodePools lacks hot");
    }

    @ParameterizedTest
    @CsvSource({"T01:00, T01:30, false", "T01:00, T02:30, true", "'subresource: status', 'manager: other', true"})
    void withoutATimeOfTheReleaseTheLastWriteOfTheStatusCounts(String from, String to, boolean stops) {
        assertThat(stops(NEWER.replaceFirst(", lastPhase[^}]+", "").replace(from, to)))
                .isEqualTo(stops);
    }
}
