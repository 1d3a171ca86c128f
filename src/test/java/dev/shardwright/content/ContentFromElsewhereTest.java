package dev.shardwright.content;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.content.ContentKind;
import dev.shardwright.fakes.FakeContent;
import dev.shardwright.fakes.FakeElasticsearch;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Records and objects from another Kubernetes cluster, from a snapshot, or from Elasticsearch itself. */
class ContentFromElsewhereTest {
    private static final String EXTERNAL = "external: {url: 'https://es:9200'}\n";
    private static final String OURS = "clusterSettings: {s: 1}\ningestPipelines: {ours: {}}\n";
    private static final String THEIRS = "existing: Adopt\ndeletionPolicy: Delete\ningestPipelines: {theirs: {}}\n";

    @ParameterizedTest
    @ValueSource(strings = {"", EXTERNAL})
    void aNamesakeInAnotherKubernetesIsRefusedAndItsDeletionChangesNothing(String cluster) {
        ContentWorld first = new ContentWorld(cluster + OURS);
        first.settle();
        Map<String, String> marks = Map.copyOf(first.cluster.marks);

        ContentWorld namesake = first.namesake(EXTERNAL + THEIRS);
        assertThat(namesake.settle()).isEmpty();
        assertThat(namesake.state())
                .startsWith("Ready=False Stalled NameTaken")
                .contains("another Kubernetes cluster", "shardwright-content-ns.first");
        assertThat(namesake.delete()).isZero();

        assertThat(first.content.writes).hasSize(2);
        assertThat(first.cluster.marks).isEqualTo(marks);
        first.assertIdle();
    }

    @Test
    void aNamesakeRemovesNothingThatADeletedResourceHasLeft() {
        ContentWorld first = new ContentWorld(OURS);
        first.settle();
        first.delete();
        assertThat(first.namesake(EXTERNAL + THEIRS).settle()).containsExactly("put Pipeline theirs");
    }

    @Test
    void aClusterThatMovesToAnotherKubernetesKeepsItsRecord() {
        ContentWorld first = new ContentWorld(OURS);
        first.settle();
        ContentWorld moved = first.namesake("ingestPipelines: {ours: {}}");
        moved.settle();
        assertThat(moved.state()).startsWith("Ready=True");
        assertThat(moved.content.persistent).isEmpty();
    }

    @Test
    void aNewAuthorityOfTheApiServerIsNoOtherKubernetes() {
        ContentWorld world = new ContentWorld(EXTERNAL + OURS);
        world.settle();
        world.kubernetes.identity = "rotated";
        world.settle();
        assertThat(world.comeBack().settle()).isEmpty();
        assertThat(world.state()).startsWith("Ready=True");
        world.assertIdle();
    }

    @Test
    void aRestoredRecordOfAnotherClusterTakesNoName() {
        ContentWorld production = new ContentWorld("ingestPipelines: {theirs: {}}");
        production.settle();
        asIfRestored(production);

        ContentWorld staging = production.sibling("staging", THEIRS);
        assertThat(staging.settle()).containsExactly("put Pipeline theirs");
        staging.assertIdle();
    }

    @Test
    void aRestoredRecordOfANamesakeRemovesNothing() {
        ContentWorld world = new ContentWorld(OURS);
        world.settle();
        asIfRestored(world);

        ContentWorld namesake = world.namesake(EXTERNAL + THEIRS);
        assertThat(namesake.settle()).containsExactly("put Pipeline theirs");
        namesake.assertIdle();
    }

    @Test
    void aResourceOfTheSameNameContinuesInACopyInAnotherNamespace() {
        String spec = OURS + "indices: {i: {}}";
        ContentWorld production = new ContentWorld(spec);
        production.settle();
        asIfRestored(production);

        ContentWorld staging = production.namesakeIn("staging", spec);
        staging.settle();
        assertThat(staging.state()).startsWith("Ready=True");
        staging.assertIdle();
    }

    private static void asIfRestored(ContentWorld world) {
        world.cluster.marks.replaceAll((name, text) -> text.replace(FakeElasticsearch.UUID, "another-cluster"));
    }

    @Test
    void anIndexThatIsRestoredIntoANewClusterDoesNotGetItsPolicyBack() {
        ContentWorld world = new ContentWorld("indices: {i: {settings: {lifecycle.name: deletes}}}");
        world.settle();
        world.cluster.marks.clear();
        world.content.indices.get("i").settings.remove("index.lifecycle.name");

        assertThat(world.comeBack().settle()).isEmpty();
        assertThat(world.warnings()).containsExactly("LeftAlone indices/i");
        world.assertIdle();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Refuse", "Adopt"})
    void aTemplateThatElasticsearchWouldWriteAgainIsRefused(String existing) {
        String spec = "existing: " + existing + "\nindexTemplates: {logs: {index_patterns: ['logs-*']%s}}";
        ContentWorld world = new ContentWorld(spec.formatted(""));
        world.content
                .of(ContentKind.IndexTemplate)
                .put("logs", FakeContent.json("{index_patterns: ['logs-*-*'], version: 14, _meta: {managed: true}}"));

        assertThat(world.settle()).isEmpty();
        assertThat(world.state())
                .startsWith("Ready=False Stalled NameTaken: indexTemplates/logs")
                .contains("choose another name", "higher priority")
                .doesNotContain("Adopt");
        assertThat(world.edit(spec.formatted(", version: 14")).settle()).hasSize(existing.equals("Adopt") ? 1 : 0);
    }
}
