package dev.shardwright.apiserver.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.shardwright.api.RedIndices;
import dev.shardwright.api.RedIndices.Index;
import dev.shardwright.api.RedIndices.Source;
import dev.shardwright.api.RedIndicesBuilder;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.api.snapshot.Verification;
import dev.shardwright.apiserver.ApiServer;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How {@code why} prints status.redIndices. The user needs no access to Elasticsearch for it. */
class PrintedRestoresTest {
    private final Path folder;
    private final PluginUser user;

    PrintedRestoresTest(@TempDir Path folder) {
        this.folder = folder;
        this.user = new PluginUser(folder);
    }

    @Test
    void eachSnapshotGetsOneRestore() {
        String why = why(found(6).restores(List.of(
                        source("s2", true, List.of(new Index("broken", null, "snapshot s3 has only a part of it"))),
                        source("s3", false, List.of(index("007"))),
                        source(
                                "s4",
                                true,
                                List.of(new Index(".a", "security", null), new Index(".b", "security", null)))))
                .lacking(List.of(new Index("again", null, "an earlier index"), index("unsaved")))
                .build());

        assertThat(run(why))
                .extracting(
                        RestoreSpec::snapshot,
                        RestoreSpec::indices,
                        RestoreSpec::featureStates,
                        RestoreSpec::verification)
                .containsExactly(
                        tuple("s2", List.of("broken"), List.of(), Verification.Counts),
                        tuple("s3", List.of("007"), List.of(), Verification.None),
                        tuple("s4", List.of("-*"), List.of("security"), Verification.Counts));
        assertThat(why)
                .contains(
                        "s2 of 2026-01-02T00:00:00Z. All later writes", "For broken, snapshot s3 has only a part of it")
                .contains("red at 2026-01-09T00:00:00Z", "No usable snapshot has")
                .doesNotContain("not listed")
                .endsWith("\n  again: an earlier index\n  unsaved\n");
    }

    @Test
    void whatIsNotKnownComesBeforeTheOverwrite() {
        String why = why(found(1002)
                .restores(List.of(source("s2", true, List.of(index("orders")))))
                .lacking(List.of(index("unsaved")))
                .unsearched(List.of("s3 cannot be read"))
                .warnings(List.of("a read has failed"))
                .build());

        assertThat(why)
                .containsSubsequence(
                        "s3 cannot be read\n", "a read has failed\n", "1000 more red indices", "conflict: Overwrite")
                .contains("It is not known whether a snapshot has")
                .doesNotContain("No usable snapshot");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void operatorSaysWhyThereIsNoChoice() {
        assertThat(why(RedIndicesBuilder.builder()
                        .message("The shards may be intact")
                        .build()))
                .contains("1. Bring each missing node back")
                .endsWith("There is no Restore for step 4 now. The shards may be intact.\n");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void noRefusedShardNeedsNoRestore() {
        assertThat(why(found(0).build())).endsWith("so there is nothing to restore.\n");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void statusWithoutAChoiceLeadsToTheManual() {
        assertThat(why(null))
                .contains("4. Restore the index", "To write the Restore yourself")
                .doesNotContain("No usable snapshot", "nothing to restore");
    }

    @Test
    void namesArriveAsTheyAre() {
        String snapshot = "x\u2028{kind: ConfigMap}\u0085\nEND\n\"'\\ #|$(id)!!";
        List<String> names = List.of(
                "a\u0080b",
                "a\u2028b",
                "a\u2029b",
                "a\u007fb",
                "a\u001b[2Kb",
                "a\tb",
                "a\u0007\u000bb",
                "a\nEND",
                "a\nlacking",
                "a\ufeffb",
                "a\uffffb",
                "a\u202eb",
                "주문",
                "é",
                "a😀",
                "a'b",
                "a\\u0041",
                "a\\x41",
                "1e3",
                "1000",
                "null",
                "$(id)`id`",
                "{a}[b]&!%@");
        String why = why(found(names.size() + 1)
                .restores(List.of(source(
                        snapshot,
                        true,
                        names.stream()
                                .map(name -> new Index(name, null, snapshot))
                                .toList())))
                .lacking(List.of(new Index(snapshot, null, snapshot)))
                .warnings(List.of(snapshot))
                .build());

        assertThat(why)
                .doesNotContainPattern("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}&&[^\n]]")
                .containsOnlyOnce("\nEND");
        assertThat(command(why)).matches("[ -~\n]*").doesNotContainPattern("#.*ConfigMap|[$!`]");
        assertThat(run(why)).singleElement().satisfies(restore -> {
            assertThat(restore.snapshot()).isEqualTo(snapshot);
            assertThat(restore.indices()).containsExactlyElementsOf(names);
        });
    }

    private static RedIndicesBuilder found(int count) {
        return RedIndicesBuilder.builder().observedAt("2026-01-09T00:00:00Z").count(count);
    }

    private static Source source(String snapshot, boolean counted, List<Index> indices) {
        return new Source("b", snapshot, "2026-01-02T00:00:00Z", counted, indices);
    }

    private static Index index(String name) {
        return new Index(name, null, null);
    }

    private String why(RedIndices choice) {
        user.withStatus("ElasticCluster", "es", PluginUser.CLUSTER_SPEC, """
                conditions:
                - {type: Ready, status: "False", reason: HealthRed, message: red, lastTransitionTime: "2026-01-01T00:00:00Z"}
                - {type: Stalled, status: "True", reason: ShardsNotAllocated, message: lost, lastTransitionTime: "2026-01-01T00:00:00Z"}
                """);
        if (choice != null) {
            // An argument may not keep characters beyond ASCII.
            StringBuilder patch = new StringBuilder();
            Serialization.asJson(Map.of("status", Map.of("redIndices", choice)))
                    .chars()
                    .forEach(c -> patch.append(c < 127 ? Character.toString(c) : "\\u%04x".formatted(c)));
            user.kubectl("patch", "esc/es", "--subresource=status", "--type=merge", "-p", patch.toString());
        }
        var result = user.run("why", "es");
        assertThat(result.exitCode()).as(result.output()).isZero();
        return result.output();
    }

    private static String command(String why) {
        assertThat(why).contains("\nEND\n");
        return why.substring(why.indexOf("\nkubectl -n "), why.indexOf("\nEND\n") + 5);
    }

    /** Gives the printed command to a shell. */
    private List<RestoreSpec> run(String why) {
        user.standIn("kubectl-printed", command(why));
        ApiServer server = ApiServer.shared();
        assertThat(server.plugin(folder, "printed").output()).endsWith("created\n");
        return server.client().resources(Restore.class).inNamespace(user.namespace()).list().getItems().stream()
                .map(Restore::getSpec)
                .toList();
    }
}
