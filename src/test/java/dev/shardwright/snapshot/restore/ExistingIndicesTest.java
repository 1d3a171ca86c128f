package dev.shardwright.snapshot.restore;

import static dev.shardwright.snapshot.restore.ReplaceWorld.REPLACE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.RepositoryRef;
import dev.shardwright.api.snapshot.RestoreSpecBuilder;
import dev.shardwright.base.elasticsearch.index.IndexApi;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.restore.plan.preflight.CheckedCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A Restore whose indices exist is refused before the first change, with the ways that work. */
class ExistingIndicesTest {
    private static final String ONLY_A = "indices: [a]";
    private static final String REPLACE_A = ": kubectl shardwright restore es a --snapshot s --replace -n ns";
    private static final String BESIDE_A = ": kubectl shardwright restore es a --snapshot s --to restored-a -n ns";

    private static String refusal(ReplaceWorld world) {
        String message = world.endsWith("IndexConflict");
        assertThat(world.cluster.changes).isEmpty();
        return message;
    }

    @ParameterizedTest
    @ValueSource(strings = {"Fail", "Overwrite"})
    void withOtherShardsItAdvisesToReplaceAndNotToOverwrite(String conflict) {
        assertThat(refusal(new ReplaceWorld(ONLY_A, "conflict: " + conflict)))
                .contains(REPLACE_A, BESIDE_A)
                .doesNotContain("Overwrite");
    }

    @Test
    void theAdviceAsksForNoAliasesIfTheRestoreDoesNot() {
        assertThat(refusal(new ReplaceWorld(ONLY_A, "includeAliases: false"))).contains("--replace --no-aliases");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Fail", "Replace"})
    void aRedIndexIsOverwrittenOnlyIfItsShardsFit(String conflict) {
        ReplaceWorld other = new ReplaceWorld(ONLY_A, "conflict: " + conflict);
        other.a.shards.set(0, FakeIndex.Shard.LOST);
        ReplaceWorld same = new ReplaceWorld(ONLY_A, "conflict: " + conflict);
        same.a.shards.add(FakeIndex.Shard.LOST);

        assertThat(refusal(other))
                .contains("a is red", BESIDE_A, ": kubectl shardwright es es DELETE /a -n ns")
                .doesNotContain("Overwrite", "--replace");
        assertThat(refusal(same)).contains("spec.conflict: Overwrite").doesNotContain("DELETE", "--replace");
    }

    @ParameterizedTest
    @ValueSource(strings = {"metadata", "read_only", "read_only_allow_delete", "read"})
    void aBlockIsLiftedAndTheIndexIsOpenedFirst(String block) {
        ReplaceWorld world = new ReplaceWorld(ONLY_A, REPLACE);
        world.a.settings.put("index.blocks." + block, "true");
        world.a.open = false;

        assertThat(refusal(world))
                .containsSubsequence(
                        "PUT /a/_settings '{\"index.blocks." + block + "\":null}'", "POST /a/_open", REPLACE_A);
    }

    @Test
    void indicesThatDoNotExistGetTheirOwnCommand() {
        ReplaceWorld world = new ReplaceWorld(REPLACE);
        world.cluster.indices.remove("b");

        assertThat(refusal(world)).contains(REPLACE_A, ": kubectl shardwright restore es b --snapshot s -n ns");
    }

    @ParameterizedTest
    @ValueSource(strings = {"verification: None", "lifecyclePolicies: Keep"})
    void anUnsuitableOptionIsNamedAlsoInADryRun(String option) {
        assertThat(refusal(new ReplaceWorld(ONLY_A, REPLACE, option, "dryRun: true")))
                .contains("spec." + option.replace(": ", " is "), REPLACE_A);
    }

    @Test
    void withoutCountsNoCommandOfThePluginWorks() {
        ReplaceWorld world = new ReplaceWorld(ONLY_A, REPLACE);
        world.counts = Optional.empty();

        assertThat(refusal(world))
                .contains("a has no document count", "spec.rename", "spec.verification to None")
                .doesNotContain("kubectl");
    }

    @Test
    void whatCannotBeClonedIsRefused() {
        Map<String, Consumer<ReplaceWorld>> causes = Map.of(
                "a is mounted", world -> world.a.settings.put("index.store.type", "snapshot"),
                "a is managed by Elasticsearch", world -> world.a.system = true,
                "needs Elasticsearch 7.11", world -> world.cluster.version = "7.10.2",
                "cluster.max_shards_per_node", world -> world.a.settings.put("index.number_of_replicas", "2000"),
                "spec.conflict: Overwrite",
                        world -> world.cluster.streams.add(new IndexApi.DataStreamInfo("logs", List.of("a"))));

        causes.forEach((cause, change) -> {
            ReplaceWorld world = new ReplaceWorld(ONLY_A, REPLACE);
            change.accept(world);
            assertThat(refusal(world)).contains(cause).doesNotContain("--replace");
        });
    }

    @Test
    void atTheLimitOfShardsNoIndexNeedsToBeLost() {
        ReplaceWorld world = new ReplaceWorld(ONLY_A, REPLACE);
        world.a.settings.put("index.number_of_replicas", "2000");

        assertThat(refusal(world)).contains("Raise that setting").doesNotContain("DELETE", "Overwrite");
    }

    private static ReplaceWorld fromRepository(String snapshot) {
        ReplaceWorld world = new ReplaceWorld(ONLY_A);
        world.resource.setSpec(RestoreSpecBuilder.builder(world.resource.getSpec())
                .snapshotRef(null)
                .snapshot(snapshot)
                .repositoryRef(new RepositoryRef("r"))
                .build());
        world.snapshot.orElseThrow().getMetadata().setName(SnapshotMetadata.resourceName(CheckedCluster.SNAPSHOT));
        return world;
    }

    @Test
    void anAliasInPlaceOfItsIndexIsExplained() {
        assertThat(new ReplaceWorld("indices: [shop, other]").endsWith("IndexMissing"))
                .contains("does not contain shop (an alias, so name a in its place), other:");
    }

    @Test
    void commandsNameTheRepositoryOfTheRestore() {
        ReplaceWorld world = fromRepository("s");

        assertThat(refusal(world)).contains("restore es a --snapshot s --repository r --replace -n ns");
    }

    /** Without the name of a snapshot, the plugin asks if the newest one has lost documents. */
    @Test
    void commandsAfterARestoreOfTheLatestSnapshotChooseAgain() {
        ReplaceWorld world = fromRepository("_latest");

        assertThat(refusal(world))
                .contains("restore es a --repository r --replace -n ns")
                .doesNotContain("--snapshot");
    }

    @Test
    void anAliasOfThatNameIsNotReplaced() {
        ReplaceWorld world = new ReplaceWorld(ONLY_A, REPLACE);
        world.cluster.indices.remove("a");
        world.b.aliases.put("a", true);

        assertThat(refusal(world)).startsWith("these aliases already exist: a");
    }

    @Test
    void theNameBesideIsFree() {
        ReplaceWorld world = new ReplaceWorld(ONLY_A);
        world.cluster.add(new FakeIndex("restored-a", "r", 1, Map.of()));

        assertThat(refusal(world)).contains("--to restored-a-2 ");
    }

    @Test
    void theStatusHasTheCauseAloneAndEachWayAsWords() {
        ReplaceWorld world = new ReplaceWorld(ONLY_A);
        world.a.open = false;

        refusal(world);

        assertThat(world.status().refusal().cause()).isEqualTo("these indices already exist: a");
        assertThat(world.status().refusal().remedies())
                .map(remedy -> String.join("|", remedy.command()))
                .containsExactly(
                        "kubectl|shardwright|es|es|POST|/a/_open|-n|ns",
                        "kubectl|shardwright|restore|es|a|--snapshot|s|--replace|-n|ns",
                        "kubectl|shardwright|restore|es|a|--snapshot|s|--to|restored-a|-n|ns");
    }

    @Test
    void forARedIndexTheFirstRemedyIsTheOneThatLosesNothing() {
        ReplaceWorld world = new ReplaceWorld(ONLY_A, REPLACE);
        world.a.shards.set(0, FakeIndex.Shard.LOST);

        refusal(world);

        assertThat(world.status().refusal().remedies().getFirst().command()).containsSequence("why", "es");
    }
}
