package dev.shardwright.snapshot;

import dev.shardwright.connection.ClusterEndpoint;
import dev.shardwright.connection.LinkState;
import dev.shardwright.connection.TargetCluster;
import dev.shardwright.connection.TargetClusters;
import dev.shardwright.elasticsearch.target.Authentication;
import dev.shardwright.elasticsearch.target.BaseUrl;
import dev.shardwright.elasticsearch.target.Target;
import dev.shardwright.elasticsearch.target.Trust;
import dev.shardwright.fakes.FakeElasticsearch;
import java.util.stream.Stream;

/** Connects the readers of marks to a fake cluster. */
public final class FakeMarks {
    private static final ClusterEndpoint ENDPOINT = new ClusterEndpoint(
            "ns/es",
            Target.outside(BaseUrl.of("https://search.example.org"), new Authentication.None(), new Trust.Public()));

    private FakeMarks() {}

    public static TargetCluster in(FakeElasticsearch cluster) {
        return new TargetClusters(where -> cluster).at(() -> new LinkState.Usable(ENDPOINT), () -> {});
    }

    /** Texts that are no mark of any kind. */
    public static Stream<String> junk() {
        return Stream.of(
                "junk",
                "{",
                "{}",
                "{\"snapshot\":[]}",
                StoredSamples.text("restore.record.compressed").substring(0, 200));
    }
}
