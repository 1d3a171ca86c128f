package dev.shardwright.server.content;

import static org.junit.jupiter.api.Assertions.assertAll;

import dev.shardwright.content.generated.GeneratedSteps;
import dev.shardwright.server.ServerTest;
import dev.shardwright.server.Site;
import dev.shardwright.server.WholeCluster;
import dev.shardwright.times.SuiteShare;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The workflow of a ClusterContent runs in this JVM against the real server. The variable
 * CONTENT_STEPS makes the run longer. CONTENT_SEED is the seed of the first story, and repeats that of a failure.
 */
@ServerTest
@WholeCluster
@Tag(SuiteShare.FULL)
@Tag(ServerTest.EACH_MAJOR)
@DisplayName("The rules of a ClusterContent")
class ContentPropertiesTest {
    private static final long SEED = Long.parseLong(System.getenv().getOrDefault("CONTENT_SEED", "1"));
    private static final int STEPS = Integer.parseInt(System.getenv().getOrDefault("CONTENT_STEPS", "150"));

    @Test
    void holdForKnownInputs(Site site) {
        try (RealServer server = new RealServer(site.elastic())) {
            assertAll(new KnownInputs(server).all());
        }
    }

    @Test
    void holdForGeneratedSteps(Site site) {
        try (RealServer server = new RealServer(site.elastic())) {
            Map<String, Integer> results = new GeneratedSteps(server).run(SEED, STEPS);
            System.out.printf(
                    "%d steps from the seed %d on Elasticsearch %s: %s%n", STEPS, SEED, site.version(), results);
        }
    }
}
