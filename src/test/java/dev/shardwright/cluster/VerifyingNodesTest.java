package dev.shardwright.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The nodes that a repository waits for are those that Elasticsearch lets verify it. */
class VerifyingNodesTest {
    @ParameterizedTest
    @CsvSource({
        "master, true",
        "master ingest, true",
        "data, true",
        "data_content, true",
        "data_hot, true",
        "data_warm, true",
        "data_cold, true",
        "data_frozen, true",
        "master voting_only data, true",
        "master voting_only data_frozen, true",
        "master voting_only, false",
        "master voting_only ingest ml, false",
        "ingest ml transform remote_cluster_client, false",
        "'', false"
    })
    void onlyNodesThatHoldShardsOrCanBeElected(String roles, boolean verifies) {
        assertThat(ClusterWatches.usesRepositories(List.of(roles.split(" ", -1))))
                .isEqualTo(verifies);
    }
}
