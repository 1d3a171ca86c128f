package dev.shardwright.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Cutover;
import dev.shardwright.api.snapshot.MigrationStatus.LeftBehind;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.base.elasticsearch.inventory.InventoryApi;
import dev.shardwright.base.elasticsearch.inventory.InventoryApi.Stored;
import dev.shardwright.base.elasticsearch.snapshot.ServerIdentity.Distribution;
import dev.shardwright.fakes.FakeIndex;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a Migration finds before its first change, and its dry run. */
class MigrationPreflightTest {
    private static final String CUTOVER = "cutover: {move: Proceed, service: {name: search}}";
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration LONG = Duration.ofMinutes(30);

    private ControlledMigration migration = new ControlledMigration(CUTOVER);

    private void assertNothingChanged() {
        assertThat(migration.status().startedAt())
                .as("the spec can still change")
                .isNull();
        assertThat(migration.children.repositories).isEmpty();
        assertThat(migration.service).isEmpty();
        assertThat(migration.targetDefinitions.created).isEmpty();
        assertThat(List.of(migration.source, migration.target)).allSatisfy(cluster -> {
            assertThat(cluster.changes).isEmpty();
            assertThat(cluster.marks).isEmpty();
        });
    }

    /** The only obstacle. */
    private String refusal(String reason) {
        assertThat(migration.run(MINUTE).result()).isEqualTo("Unknown " + reason);
        assertNothingChanged();
        assertThat(migration.status().checks().obstacles()).hasSize(1);
        return migration.status().checks().obstacles().getFirst();
    }

    private void assertSwitchesWith(String... spec) {
        migration.change(Migrations.withSpec(migration.resource, spec));
        assertThat(migration.run(LONG).result()).isEqualTo("True Switched");
        assertThat(migration.status().checks().obstacles()).isEmpty();
    }

    private FakeIndex onTarget(String name) {
        return migration.target.add(new FakeIndex(name, "theirs-" + name, 1, Map.of()));
    }

    @ParameterizedTest
    @CsvSource({
        "OPENSEARCH, 3.6.0, 137277827, 9.5.3, runs OpenSearch",
        "OPENSEARCH, 1.3.20, 135249527, 8.19.21, runs OpenSearch",
        "ELASTICSEARCH, 7.10.2, 136407827, 8.19.21, runs OpenSearch", // its compatibility mode
        "ELASTICSEARCH, 7.17.29, 7172999, 9.5.3, too old",
        "ELASTICSEARCH, 7.10.2, 7100299, 9.5.3, too old",
        "ELASTICSEARCH, 7.7.1, 7070199, 8.19.21, write block of 7.9",
        "ELASTICSEARCH, 9.5.3, 9060000, 8.19.21, earlier version",
        "ELASTICSEARCH, 7.17.29, 7172999, 7.17.1, earlier version"
    })
    void aSourceThatSnapshotsCannotCopyIsSentToTheOtherMethod(
            Distribution product, String version, int created, String target, String why) {
        migration.source.distribution = product;
        migration.source.version = version;
        migration.source.indices.values().forEach(index -> index.createdVersion = created);
        migration.target.version = target;
        assertThat(refusal("VersionIncompatible")).contains(why, "method: Documents");
    }

    @ParameterizedTest
    @CsvSource({
        "ELASTICSEARCH, 7.10.2, 7100299, ELASTICSEARCH, 8.19.21",
        "ELASTICSEARCH, 7.9.3, 6082399, ELASTICSEARCH, 7.17.29",
        "ELASTICSEARCH, 8.19.21, 8537000, ELASTICSEARCH, 8.19.0",
        "ELASTICSEARCH, 8.19.21, 8000099, ELASTICSEARCH, 9.5.3",
        "ELASTICSEARCH, 7.10.2, 7100299, OPENSEARCH, 2.19.1",
        "OPENSEARCH, 2.19.1, 136407927, OPENSEARCH, 3.6.0"
    })
    void versionsThatWorkAreNotRefused(Distribution from, String source, int created, Distribution to, String target) {
        migration.source.distribution = from;
        migration.source.version = source;
        migration.source.indices.values().forEach(index -> index.createdVersion = created);
        migration.target.distribution = to;
        migration.target.version = target;
        assertThat(migration.run(LONG).result()).isEqualTo("True Switched");
    }

    @Test
    void anOldIndexIsNamedWithoutTheAdviceToBlockTheSource() {
        migration.target.version = "9.5.3";
        migration.source.indices.get("orders").createdVersion = 7_172_999;
        assertThat(refusal("IndexTooOld"))
                .contains("copy: orders.", "method: Documents")
                .doesNotContainIgnoringCase("block");
    }

    @Test
    void anOldIndexThatIsReadOnlyCanBeCopiedOnce() {
        migration = new ControlledMigration();
        migration.target.version = "9.5.3";
        migration.source.indices.get("orders").createdVersion = 7_172_999;
        migration.source.indices.get("orders").block(true);
        assertThat(migration.run(LONG).result()).isEqualTo("True Verified");
    }

    @Test
    void aTakenNameIsReportedWithAdviceThatWorks() {
        onTarget("orders");
        assertThat(refusal("IndexConflict"))
                .contains("spec.rename", "DELETE /orders")
                .doesNotContain("spec.conflict");
        assertSwitchesWith(CUTOVER, "rename: {pattern: orders, replacement: orders-2}");
    }

    @Test
    void aNameCanAlsoBeTakenByAnAliasADataStreamOrAnotherCopy() {
        onTarget("other").aliases.put("orders", false);
        migration.target.streams.add(new DataStreamInfo("logs", List.of(".ds-logs-1")));
        assertThat(migration.run(MINUTE).status().checks().obstacles())
                .hasSize(2)
                .anyMatch(text -> text.contains("DELETE /_data_stream/logs"))
                .anyMatch(text -> text.contains("aliases with the names of selected indices: orders"));
        migration = new ControlledMigration("rename: {pattern: '.+', replacement: all}");
        assertThat(refusal("InvalidSpec")).contains("the same name: all");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            indices: [logs, ordres]                           | IndexMissing  | ordres
            indices: ['nothing-*']                            | NothingToTake | spec.indices
            cutover: {aliases: [{alias: a, index: moved}]}    | AliasConflict | no index moved
            cutover: {aliases: [{alias: orders, index: logs}]}| AliasConflict | orders is the name of an index
            definitions: {include: [Pipeline/upload]}         | TargetNotPrepared | Pipeline/upload
            """)
    void aMistakeInTheSpecIsFoundWhileItCanBeCorrected(String spec, String reason, String text) {
        migration = new ControlledMigration(spec);
        assertThat(refusal(reason)).contains(text);
    }

    @Test
    void allObstaclesAreReportedTogether() {
        migration.resource =
                Migrations.between(migration.resource, "https://old.example.org", "https://new.example.org:9200");
        migration.source.distribution = Distribution.OPENSEARCH;
        migration.source.streams.add(new DataStreamInfo("metrics", List.of(".ds-metrics-1")));
        migration.source.indices.get("logs").open = false;
        migration.source.indices.get("orders").shards.set(0, FakeIndex.Shard.LOST);
        migration.targetDefinitions.put("Pipeline/inner", "{processors: [{drop: {}}]}");
        onTarget("orders");
        migration.run(MINUTE);
        assertNothingChanged();
        assertThat(migration.status().checks().obstacles())
                .satisfiesExactly(
                        text -> assertThat(text).contains("OpenSearch"),
                        text -> assertThat(text).contains("data streams", "metrics"),
                        text -> assertThat(text).contains("already has", "orders"),
                        text -> assertThat(text).contains("closed", "logs"),
                        text -> assertThat(text).contains("Pipeline/inner differs"),
                        text -> assertThat(text).contains("primary shards", "orders"),
                        text -> assertThat(text).contains("search:443", "search:9200"));
        assertThat(migration.condition("Stalled").getMessage()).startsWith("7 obstacles, listed in status.checks");
        int writes = migration.written.size();
        assertThat(migration.run(LONG).written).hasSize(writes);
    }

    @ParameterizedTest
    @CsvSource({
        "https://old.example.org, https://new.example.org:9200, https://search:443",
        "http://old.example.org:9200, https://new.example.org:9200, http://search:9200",
        "https://old.example.org/es, https://new.example.org, https://search:443/es"
    })
    void aServiceCannotChangeThePortTheSchemeOrThePath(String from, String to, String named) {
        migration.resource = Migrations.between(migration.resource, from, to);
        assertThat(refusal("InvalidSpec")).contains(named + " for the source", "Remove spec.cutover.service");
    }

    @Test
    void aDefaultPortMayBeWrittenOut() {
        migration.resource =
                Migrations.between(migration.resource, "https://old.example.org/", "https://new.example.org:443");
        assertThat(migration.run(LONG).result()).isEqualTo("True Switched");
    }

    @Test
    void aServiceThatWasAddedLaterIsCheckedBeforeTheBlock() {
        migration = new ControlledMigration("cutover: {move: Wait}").run(LONG);
        migration.change(Migrations.between(
                Migrations.withSpec(migration.resource, CUTOVER),
                "http://old.example.org",
                "http://new.example.org:9200"));
        assertThat(migration.run(LONG).result()).isEqualTo("Unknown InvalidSpec");
        assertThat(migration.status().waitingFor()).contains("Set spec.cutover.move to RollBack");
        assertThat(migration.blocked()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            indices:admin/block/add indices:admin/refresh | index privileges [manage] for logs, orders
            indices:data/read/search indices:monitor/stats | index privileges [monitor, read]
            cluster:admin/repository/put                  | cluster privilege manage
            """)
    void aMissingPrivilegeIsNamed(String denied, String text) {
        migration.sourceDefinitions.deniedActions = Optional.of(Set.of(denied.split(" ")));
        assertThat(refusal("Unauthorized")).contains(text);
    }

    @Test
    void aUserWhoSeesOnlySomeFieldsCannotCopyDocuments() {
        DocumentWorld world = new DocumentWorld(1);
        world.change(Migrations.withSecret(world.copy()));
        world.sourceDefinitions.grants = List.of(new InventoryApi.Grant(List.of("*"), List.of("all"), false, true));
        assertThat(world.run(5).result())
                .contains("Unauthorized", "sees only some documents or fields of logs, orders");

        world.sourceDefinitions.grants = List.of();
        assertThat(world.run(60).result()).startsWith("True Verified");
        assertThat(world.status().checks().remarks()).anyMatch(text -> text.contains("query or field_security"));
    }

    @Test
    void aCopyWithoutACutoverNeedsNoPrivilegeToBlock() {
        migration = new ControlledMigration();
        migration.sourceDefinitions.deniedActions = Optional.of(Set.of("indices:admin/block/add"));
        assertThat(migration.run(LONG).result()).isEqualTo("True Verified");
    }

    @Test
    void whereTheServerDoesNotTellThePrivilegesReadsAreTried() {
        migration.sourceDefinitions.deniedActions = Optional.empty();
        migration.source.indices.get("orders").problem = Optional.of(FailureKind.FORBIDDEN);
        assertThat(refusal("Unauthorized")).contains("may not read the statistics");
        migration.source.indices.get("orders").problem = Optional.empty();
        assertSwitchesWith(CUTOVER);
        assertThat(migration.status().checks().remarks()).anyMatch(text -> text.contains("indices:admin/block/add"));
    }

    @ParameterizedTest
    @ValueSource(strings = {CUTOVER, "verification: Counts"})
    void aDryRunChangesNothingAndStartsWhenTheFieldIsRemoved(String spec) {
        migration = new ControlledMigration(spec, "dryRun: true").run(LONG);
        assertThat(migration.result()).isEqualTo("Unknown DryRun");
        assertThat(migration.status().waitingFor()).contains("remove spec.dryRun", "2 indices (logs, orders)");
        assertThat(migration.status().conditions()).noneMatch(c -> c.getType().equals("Stalled"));
        assertThat(migration.attempts).isOne();
        assertNothingChanged();
        migration.change(Migrations.withSpec(migration.resource, spec));
        assertThat(migration.run(LONG).result()).startsWith("True");
    }

    @Test
    void aMistypedPatternAndWhatOnlyTheTargetHasAreNamed() {
        migration = new ControlledMigration(CUTOVER, "dryRun: true", "indices: ['log*', 'odrers*', '-tmp*']");
        onTarget("logs-deleted");
        onTarget("unrelated");

        assertThat(migration.run(MINUTE).status().checks().remarks())
                .anySatisfy(text -> assertThat(text).endsWith("select nothing on the source: odrers*"))
                .anySatisfy(text -> assertThat(text).contains("the source does not have: logs-deleted."));
        assertThat(migration.status().checks().obstacles()).isEmpty();
    }

    @Test
    void aDryRunWithAnObstacleIsNotStalledAndSeesItsEnd() {
        migration = new ControlledMigration(CUTOVER, "dryRun: true");
        onTarget("orders");
        assertThat(refusal("DryRun")).isEqualTo(migration.status().waitingFor()).contains("already has");
        assertThat(migration.run(LONG).status().conditions())
                .noneMatch(c -> c.getType().equals("Stalled"));
        migration.clock.after(MINUTE, () -> migration.target.indices.clear());
        assertThat(migration.run(MINUTE.multipliedBy(2)).status().waitingFor()).startsWith("remove spec.dryRun");
    }

    @Test
    void aDryRunDoesNotRollBack() {
        migration = new ControlledMigration("cutover: {move: RollBack}", "dryRun: true").run(LONG);
        assertThat(migration.result()).isEqualTo("Unknown DryRun");
        assertNothingChanged();
    }

    @Test
    void aDryRunDoesNotTakeOverTheSuccessOfAnEarlierResource() {
        migration.run(LONG).service = Optional.empty();
        migration.change(Migrations.withSpec(Migrations.with(migration.resource, null), CUTOVER, "dryRun: true"));
        assertThat(migration.run(MINUTE).result()).startsWith("Unknown");
        assertThat(migration.status().checks().obstacles()).anyMatch(text -> text.contains("would copy nothing"));
        assertThat(migration.service).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [logs, 'invoices-*']        | IndexTemplate/invoices  | {index_patterns: ['invoices-*']}              | true
            []                          | LegacyTemplate/invoices | {index_patterns: ['invoices-*']}              | true
            [logs, 'invoices-2027*']    | IndexTemplate/invoices  | {index_patterns: [other, 'inv*']}             | true
            [logs, 'app-*']             | IndexTemplate/audit     | {index_patterns: ['*-audit']}                 | true
            ['*', '-metrics*']          | IndexTemplate/metrics   | {index_patterns: ['metrics*'], data_stream: {}} | true
            ['*', '-invoices-*']        | IndexTemplate/invoices  | {index_patterns: ['invoices-*']}              | false
            [logs, 'orders*']           | IndexTemplate/invoices  | {index_patterns: ['invoices-*']}              | false
            """)
    void aTemplateWithoutAnIndexIsCopiedOrListed(String indices, String name, String template, boolean isCopied) {
        migration = new ControlledMigration("cutover: {move: Wait}", "indices: " + indices);
        migration.sourceDefinitions.put(name, template);
        assertThat(migration.run(LONG).result()).isEqualTo("Unknown Waiting");
        assertThat(migration.targetDefinitions.created.contains(name)).isEqualTo(isCopied);
        assertThat(leftBehind()).isEqualTo(isCopied ? List.of() : List.of(name));
    }

    private List<String> leftBehind() {
        return migration.status().leftBehind().stream()
                .flatMap(left -> left.names().stream().map(name -> left.kind() + "/" + name))
                .toList();
    }

    @Test
    void whatAServerHasInstalledIsNeitherCopiedNorListed() {
        migration
                .sourceDefinitions
                .put("IndexTemplate/ilm-history", "{index_patterns: ['ilm-history-*'], _meta: {managed: true}}")
                .put("LegacyTemplate/kibana", "{index_patterns: ['.kibana*']}")
                .put("Pipeline/xpack_monitoring_7", "{processors: []}");
        migration.run(LONG);
        assertThat(migration.targetDefinitions.created).hasSize(5);
        assertThat(migration.status().leftBehind()).isEmpty();
    }

    @Test
    void theObjectsOfModulesAreListedOnlyIfAUserHasCreatedThem() {
        RecordedServer.install(migration.sourceDefinitions);
        Stream.of("EnrichPolicy", "Transform", "SlmPolicy")
                .forEach(kind -> migration.sourceDefinitions.names.put(Stored.valueOf(kind), Set.of("own")));
        migration.run(LONG);
        assertThat(leftBehind()).containsExactly("EnrichPolicy/own", "Transform/own", "SlmPolicy/own");
    }

    @Test
    void whatStaysBehindIsListedUntilTheTargetHasIt() {
        migration = new ControlledMigration("cutover: {move: Wait}", "indices: [logs, orders]");
        migration.sourceDefinitions.put("Pipeline/uploads", "{processors: []}");
        migration.sourceDefinitions.names.putAll(Map.of(
                Stored.User,
                Set.of("app", "both"),
                Stored.Role,
                Set.of("reader"),
                Stored.StoredScript,
                Set.of("rank")));
        migration.targetDefinitions.names.put(Stored.User, Set.of("both"));
        migration.source.persistentSettings.put("search.max_buckets", FakeDefinitions.json("'99999'"));
        migration.source.streams.add(new DataStreamInfo("metrics", List.of(".ds-metrics-1")));
        migration.run(LONG);
        assertThat(leftBehind())
                .containsExactly(
                        "DataStream/metrics",
                        "Pipeline/uploads",
                        "StoredScript/rank",
                        "User/app",
                        "Role/reader",
                        "Setting/search.max_buckets");
        assertThat(migration.status().waitingFor()).contains("status.leftBehind", "User (1)");
        assertThat(migration.status().checks().remarks()).anyMatch(text -> text.contains("creates a plain index"));

        migration.change(Migrations.withSpec(
                migration.resource,
                "cutover: {move: Wait}",
                "indices: [logs, orders]",
                "definitions: {include: [Pipeline/uploads]}"));
        migration.run(MINUTE);
        assertThat(leftBehind()).doesNotContain("Pipeline/uploads");
        migration.targetDefinitions.names.put(Stored.Role, Set.of("reader"));
        migration.move(Cutover.Move.Proceed).run(LONG);
        assertThat(migration.condition("Succeeded").getMessage())
                .contains("User (1)")
                .doesNotContain("Role");
    }

    @Test
    void aListThatCannotBeReadIsNotTakenForEmptyAndStopsNothing() {
        migration.sourceDefinitions.names.remove(Stored.User);
        migration.sourceDefinitions.names.put(Stored.Role, Set.of("reader", "migration-move-reader-1a2b3c4d"));
        migration.targetDefinitions.names.remove(Stored.Role);
        assertThat(migration.run(LONG).result()).isEqualTo("True Switched");
        assertThat(migration.status().leftBehind())
                .extracting(
                        LeftBehind::kind, LeftBehind::count, left -> left.note().contains("cannot be read"))
                .containsExactly(Tuple.tuple("User", null, true), Tuple.tuple("Role", 1, true));
    }
}
