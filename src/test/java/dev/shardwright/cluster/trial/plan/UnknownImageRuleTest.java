package dev.shardwright.cluster.trial.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.NodePool;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.World;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which changes of the image need their trial. The nodes run 8.19.21. */
class UnknownImageRuleTest {
    @ParameterizedTest
    @CsvSource({
        "search:build-41, search:build-42",
        ", search:build-42",
        "search:8.19.21, search:latest",
        "search:1.4.2, search:1.4.3",
        "search@sha256:aa, search@sha256:bb",
        "search:stable@sha256:aa, search:stable@sha256:bb",
        "search:stable, mirror/search:stable"
    })
    void nameThatDoesNotShowTheVersionIsUnknown(String before, String after) {
        assertThat(change(cluster("8.19.21", before), cluster("8.19.21", after)))
                .contains(after);
    }

    @ParameterizedTest
    @CsvSource({
        "search:build-41, 8.19.21, search:build-41",
        "search:build-41, 8.19.21, search:8.19.21-icu",
        "search:build-41, 8.19.21, ",
        "search:build-41, 8.19.22, search:build-42",
        "search:a@sha256:aa, 8.19.21, mirror/search@sha256:aa"
    })
    void sameImageTagWithTheVersionAndUpgradeAreKnown(String before, String version, String after) {
        assertThat(change(cluster("8.19.21", before), cluster(version, after))).isEmpty();
    }

    @Test
    void imageInAPodTemplateCountsToo() {
        String template = "podTemplate: {spec: {containers: [{name: elasticsearch, image: '%s'}]}}";
        assertThat(change(
                        Fixtures.clusterOfPool(template.formatted("search:build-41")),
                        Fixtures.clusterOfPool(template.formatted("search:build-42"))))
                .contains("search:build-42");
    }

    private static ElasticCluster cluster(String version, String image) {
        return Fixtures.cluster(
                Fixtures.SPEC.replace("8.19.21", version) + (image == null ? "" : "image: " + image + "\n"));
    }

    private static Optional<String> change(ElasticCluster before, ElasticCluster after) {
        ElasticClusterSpec spec = after.getSpec();
        NodePool pool = spec.nodePools().getLast();
        return UnknownImageRule.of(
                spec,
                pool,
                World.settled(Fixtures.formed(before))
                        .observe()
                        .statefulSet(pool.name())
                        .orElseThrow()
                        .getSpec()
                        .getTemplate());
    }
}
