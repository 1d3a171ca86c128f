package dev.shardwright.cli.sizing;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.shardwright.cli.command.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class PlanCommandTest {
    private static final String LOGS = "--daily 100GB --retention 30d --node-disk 2TB";

    @Test
    @DisplayName("daily analytics: 100 GB a day for 30 days")
    void dailyAnalytics() throws IOException {
        JsonNode plan = json("--daily 100GB --retention 30d --replicas 1 --node-disk 2TB");

        assertThat(numbers(plan))
                .containsExactlyInAnyOrderEntriesOf(Map.ofEntries(
                        Map.entry("indexSize", "100 GB"),
                        Map.entry("indices", "30"),
                        Map.entry("requiredData", "6 TB"),
                        Map.entry("requiredDiskSpace", "7.5 TB"),
                        Map.entry("dataNodes", "5"),
                        Map.entry("dedicatedMasterNodes", "3"),
                        Map.entry("memoryPerMasterNode", "4 GB"),
                        Map.entry("replicas", "1"),
                        Map.entry("storedData", "6 TB"),
                        Map.entry("diskUsage", "60 %"),
                        Map.entry("diskUsageWithOneNodeLost", "75 %"),
                        Map.entry("primariesPerIndex", "10"),
                        Map.entry("shardSize", "10 GB"),
                        Map.entry("shards", "600"),
                        Map.entry("shardsPerNodeAndIndex", "4"),
                        Map.entry("shardsPerNode", "120"),
                        Map.entry("peakDays", "31"),
                        Map.entry("peakDiskSpace", "7.75 TB"),
                        Map.entry("peakStoredData", "6.2 TB"),
                        Map.entry("peakDiskUsage", "62 %"),
                        Map.entry("peakDiskUsageWithOneNodeLost", "77.5 %"),
                        Map.entry("peakShardsPerNodeWithOneNodeLost", "160"),
                        Map.entry("cpuPerNode", "3"),
                        Map.entry("heapPerNode", "6 GB"),
                        Map.entry("memoryPerNode", "12 GB")));
        assertThat(plan.at("/figures/storedData/value").asLong()).isEqualTo(6_000_000_000_000L);
        assertThat(plan.at("/figures/diskUsage/value").asDouble()).isEqualTo(60);
        assertThat(notes(plan)).contains("Shards of 10 GB are smaller", "--primaries-per-node 1");
    }

    @Test
    @DisplayName("long retention: a second replica fits, and 81 % with one node lost is above the rule")
    void longRetention() throws IOException {
        JsonNode plan = json("--daily 1GB --retention 36mo --index-period month --replicas 1 --node-disk 2TB");

        assertThat(numbers(plan))
                .containsExactlyInAnyOrderEntriesOf(Map.ofEntries(
                        Map.entry("indexSize", "30 GB"),
                        Map.entry("indices", "36"),
                        Map.entry("requiredData", "2.16 TB"),
                        Map.entry("requiredDiskSpace", "2.7 TB"),
                        Map.entry("dataNodes", "3"),
                        Map.entry("dedicatedMasterNodes", "0"),
                        Map.entry("replicas", "2"),
                        Map.entry("storedData", "3.24 TB"),
                        Map.entry("diskUsage", "54 %"),
                        Map.entry("diskUsageWithOneNodeLost", "81 %"),
                        Map.entry("primariesPerIndex", "6"),
                        Map.entry("shardSize", "5 GB"),
                        Map.entry("shards", "648"),
                        Map.entry("shardsPerNodeAndIndex", "6"),
                        Map.entry("shardsPerNode", "216"),
                        Map.entry("peakDays", "1128"),
                        Map.entry("peakDiskSpace", "2.82 TB"),
                        Map.entry("peakStoredData", "3.38 TB"),
                        Map.entry("peakDiskUsage", "56.4 %"),
                        Map.entry("peakDiskUsageWithOneNodeLost", "84.6 %"),
                        Map.entry("peakShardsPerNodeWithOneNodeLost", "351"),
                        Map.entry("cpuPerNode", "5.5"),
                        Map.entry("heapPerNode", "11 GB"),
                        Map.entry("memoryPerNode", "22 GB")));
        assertThat(plan.at("/figures/diskUsageWithOneNodeLost/reason").asText())
                .isEqualTo(
                        "Above the rule of 80 %, and below the 85 % at which Elasticsearch stops allocating shards.");
        assertThat(plan.at("/notes/0").asText())
                .contains("81 % full", "above the rule of 80 %", "--no-extra-replica, it is 54 %");
    }

    @Test
    @DisplayName("search engine: 500 GB in shards of 25 GB")
    void searchEngine() throws IOException {
        JsonNode plan = json("--search-size 500GB --shard-size 25GB --replicas 1 --node-memory 64GB --heap 30GB");

        assertThat(numbers(plan))
                .containsExactlyInAnyOrderEntriesOf(Map.ofEntries(
                        Map.entry("requiredPrimaries", "20"),
                        Map.entry("requiredData", "1 TB"),
                        Map.entry("requiredDiskSpace", "1.25 TB"),
                        Map.entry("dataNodes", "20"),
                        Map.entry("dedicatedMasterNodes", "3"),
                        Map.entry("memoryPerMasterNode", "4 GB"),
                        Map.entry("diskPerNode", "70 GB"),
                        Map.entry("replicas", "1"),
                        Map.entry("storedData", "1 TB"),
                        Map.entry("diskUsage", "71.4 %"),
                        Map.entry("diskUsageWithOneNodeLost", "75.2 %"),
                        Map.entry("primariesPerIndex", "20"),
                        Map.entry("shardSize", "25 GB"),
                        Map.entry("shards", "40"),
                        Map.entry("shardsPerNodeAndIndex", "2"),
                        Map.entry("shardsPerNode", "2"),
                        Map.entry("memoryPerNode", "64 GB"),
                        Map.entry("heapPerNode", "30 GB"),
                        Map.entry("peakDataOfOneNode", "75 GB"),
                        Map.entry("cpuPerNode", "16"),
                        Map.entry("heapOfAllNodes", "600 GB"),
                        Map.entry("fileSystemCacheOfAllNodes", "680 GB")));
        assertThat(plan.at("/figures/heapOfAllNodes/reason").asText()).isEqualTo("More than the 500 GB of the index.");
        assertThat(notes(plan)).contains("one more whole shard", "--node-disk 100GB");
        assertThat(json("--search-size 500GB --shard-size 25GB --node-memory 64GB --heap 30GB --node-disk 100GB")
                        .get("notes"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --daily 50MB --retention 30d --node-disk 50GB                       | primariesPerIndex | 1
            --daily 500MB --retention 14d --node-disk 50GB                      | memoryPerNode     | 4 GB
            --daily 14GB --retention 30d --node-disk 2TB                        | primariesPerIndex | 1
            --daily 15GB --retention 30d --node-disk 2TB                        | primariesPerIndex | 3
            --daily 100GB --retention 1y --node-disk 2TB                        | primariesPerIndex | 3
            --daily 1GB --retention 30d --node-disk 2TB --primaries-per-node 2  | primariesPerIndex | 6
            --daily 100GB --retention 7d --index-period week --node-disk 500GB  | dataNodes         | 8
            --daily 100GB --retention 8d --index-period week --node-disk 500GB  | peakDays          | 15
            --daily 1GB --retention 3mo --index-period month --node-disk 500GB  | peakDays          | 123
            --daily 1GB --retention 1y --index-period year --node-disk 2TB      | peakDays          | 731
            --daily 1GB --retention 600d --node-disk 2TB                        | replicas          | 2
            --daily 1GB --retention 700d --node-disk 2TB                        | replicas          | 1
            --daily 500GB --retention 1d --node-disk 2TB --no-extra-replica     | heapPerNode       | 12 GB
            --daily 20TB --retention 1d --node-disk 20TB                        | dataNodes         | 44
            --daily 100GB --retention 6mo --index-period month --node-disk 10TB --no-extra-replica | heapPerNode | 20 GB
            """)
    void figureFollowsTheData(String arguments, String figure, String expected) throws IOException {
        assertThat(numbers(json(arguments))).containsEntry(figure, expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--daily 100 GB --retention 30 d --node-disk 2 TB",
                "--daily=100g --retention=30days --node-disk=2t",
                "--node-disk 2TB --retention 30d --daily 0.1TB --index-period daily --replicas 1 -o text"
            })
    void notationDoesNotMatter(String arguments) {
        assertThat(plan(arguments)).isEqualTo(plan(LOGS));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                                     | --daily or --search-size is missing
            --daily 0GB --retention 30d --node-disk 2TB            | --daily: '0GB' must be more than 0
            --daily -5GB --retention 30d --node-disk 2TB           | --daily: '-5GB' must be more than 0
            --daily 100XB --retention 30d --node-disk 2TB          | --daily: '100XB' is not a size
            --daily 100GB --retention 30 --node-disk 2TB           | --retention: '30' is not a time
            --daily 100GB --retention 36m --node-disk 2TB          | write 36mo for months
            --daily 100GB --retention 0d --node-disk 2TB           | --retention: '0d' must be more than 0
            --daily 100GB --node-disk 2TB                          | --retention is missing, for example --retention 30d
            --daily 100GB --retention 30d                          | --node-disk is missing, for example --node-disk 2TB
            --daily --retention 30d                                | --daily needs a value, for example --daily 100GB
            --dayly 100GB                                          | unknown option --dayly: see plan --help
            100GB                                                  | unknown option 100GB
            --daily 1GB --daily 2GB                                | --daily is given twice
            --daily 1GB --retention 7d --node-disk 2TB --index-period month | a retention of 7 days is shorter than the index period, one month. It works with --index-period day
            --daily 1GB --retention 7d --node-disk 2TB --index-period hour  | --index-period: 'hour' is not a period
            --daily 1GB --retention 7d --node-disk 2TB --replicas -1        | --replicas: '-1' is not a whole number from 0 to 20
            --daily 1GB --retention 7d --node-disk 2TB --replicas 1.5       | --replicas: '1.5' is not a whole number
            --daily 1GB --retention 7d --node-disk 2TB --heap 4GB  | --node-memory is missing
            --daily 1GB --retention 7d --node-disk 2TB --node-memory 4GB --heap 4GB | --heap: a heap of 4 GB is more than half of 4 GB of memory
            --daily 1GB --retention 7d --node-disk 2TB --node-memory 64GB --heap 40GB | It works with --node-memory 80GB
            --daily 1GB --retention 7d --node-disk 2TB --node-memory 64GiB --heap 33GiB | It works with --node-memory 66GiB
            --daily 1GB --retention 3y --node-disk 2TB             | allows 2000 (cluster.max_shards_per_node). It works with --index-period week
            --daily 1GB --retention 1y --node-disk 2TB --primaries-per-node 2 | It works without --primaries-per-node
            --daily 2TB --retention 3mo --node-disk 5TB --index-period month | Elasticsearch allows 1024. It works with --index-period day
            --daily 20TB --retention 1y --node-disk 10TB           | It works as 4 clusters, each with --daily 5TB
            --search-size 20TB --shard-size 25GB --node-memory 64GB | 500 are possible. It works with --shard-size 40GB
            --daily 1GB --retention 7d --node-disk 2TB --shard-size 4GB     | --shard-size cannot be used together with --daily
            --daily 1GB --search-size 1GB                          | --search-size cannot be used together with --daily
            --daily 1GB --retention 7d --node-disk 2TB --no-extra-replica 1 | --no-extra-replica has no value: remove 1
            --daily 1GB --retention 7d --node-disk 2TB -o xml      | --output: 'xml' is not a format
            --daily 1GB --retention 7d --node-disk 2TB --prices absent.yaml | --prices: there is no file absent.yaml
            --daily 100TB --retention 1y --node-disk 2TB           | this needs 45876 data nodes, and 500 are possible
            --daily 9PB --retention 999999y --node-disk 2TB        | more data than one cluster can hold
            --search-size 500GB --node-memory 64GB                 | --shard-size is missing
            --search-size 500GB --shard-size 25GB                  | --node-memory is missing
            """)
    void badInputGetsOneClearLine(String arguments, String message) {
        CommandRun result = run(arguments);

        assertThat(result.errors())
                .startsWith("plan: ")
                .contains(message)
                .endsWith("\n")
                .hasLineCount(1);
        assertThat(result.output()).isEmpty();
        assertThat(result.exitCode()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --replicas 0 --no-extra-replica                    | the loss of one node loses data
            --retention 2y --daily 1GB                         | With --index-period month --primaries-per-node 1,
            --node-memory 4GB                                  | Leave out --node-memory
            --retention 2y --daily 100GB --index-period month --node-disk 20TB | Use a smaller --node-disk
            --node-memory 128GB --heap 40GB                    | Use --heap 31GB
            """)
    void notesExplainViolatedRules(String more, String note) throws IOException {
        String disk = more.contains("--node-disk") ? "" : " --node-disk 2TB";
        String rest = more.contains("--daily") ? disk : " " + LOGS;

        assertThat(notes(json(more + rest))).contains(note);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --daily 100GB --retention 30d --node-disk 2TB              | 4
            --search-size 100GB --shard-size 25GB --node-memory 2GB    | 2
            --search-size 500GB --shard-size 25GB --node-memory 64GB   | 4
            --search-size 525GB --shard-size 25GB --node-memory 64GB   | 6
            --daily 20TB --retention 30d --node-disk 10TB              | 32
            --daily 100GB --retention 30d --node-disk 50GB             | 32
            --search-size 10TB --shard-size 25GB --node-memory 64GB    | 62
            """)
    void masterNodesGrowWithTheDataNodes(String arguments, int memory) throws IOException {
        JsonNode master = pools(arguments).get(0);

        assertThat(master.at("/resources/limits/memory").asText()).isEqualTo(memory + "G");
        assertThat(master.get("heap").asText()).isEqualTo(memory / 2 + "G");
        assertThat(numbers(json(arguments))).containsEntry("memoryPerMasterNode", memory + " GB");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --daily 10MB --retention 365d --node-disk 100GB                     | 38 GB | 26 GB
            --daily 1GB --retention 36mo --index-period month --node-disk 2TB   | 22 GB | 16 GB
            --daily 1GB --retention 600d --node-disk 2TB                        | 60 GB | 40 GB
            """)
    void memoryForTheExtraReplicaIsNamed(String arguments, String with, String without) throws IOException {
        assertThat(notes(json(arguments)))
                .contains("a node needs " + with + " of memory. With --no-extra-replica, it needs " + without);
        assertThat(numbers(json(arguments + " --no-extra-replica"))).containsEntry("memoryPerNode", without);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--daily 10MB --retention 30d --node-disk 100GB",
                "--daily 10MB --retention 365d --node-disk 100GB --node-memory 64GB"
            })
    void extraReplicaThatNeedsNoMoreMemoryHasNoNote(String arguments) throws IOException {
        JsonNode plan = json(arguments);

        assertThat(numbers(plan)).containsEntry("replicas", "2");
        assertThat(notes(plan)).doesNotContain("--no-extra-replica");
    }

    @Test
    void memoryForTheSecondPrimaryIsNamed() throws IOException {
        assertThat(notes(json(LOGS))).containsPattern("With --primaries-per-node 1, [^.]* 8 GB of memory");
    }

    @ParameterizedTest
    @ValueSource(strings = {LOGS, "--daily 1GB --retention 30d --node-disk 2TB"})
    void dataNodesHaveTheRolesThatKibanaNeeds(String arguments) throws IOException {
        JsonNode pools = pools(arguments);

        assertThat(pools.get(pools.size() - 1).get("roles"))
                .extracting(JsonNode::asText)
                .contains("data", "remote_cluster_client", "transform");
    }

    private static JsonNode pools(String arguments) throws IOException {
        return new YAMLMapper().readTree(plan(arguments + " -o yaml")).at("/spec/nodePools");
    }

    @Test
    void optionsCopiedFromADocument() {
        assertThat(plan(LOGS.replace("100GB", "100\u00A0GB").replace("30d", "30\u202Fdays")))
                .isEqualTo(plan(LOGS));
        assertThat(run(LOGS.replace("--node-disk", "\u2013node-disk")).errors())
                .isEqualTo("plan: \u2013node-disk begins with a long dash: type two hyphens, as in --daily\n");
        assertThat(run(LOGS.replace("--daily ", "--daily\u00A0")).errors())
                .startsWith("plan: a no-break space (U+00A0) after '--daily'");
        assertThat(run(LOGS.replace("100GB", "100\nXB")).errors()).hasLineCount(1);
    }

    @ParameterizedTest
    @EnumSource
    void helpExplainsEveryOption(PlanOption option) {
        assertThat(plan("--help").lines().filter(line -> line.contains(option.flag() + " ") && line.startsWith("  -")))
                .hasSize(1);
        assertThat(plan("-h")).isEqualTo(plan("--help"));
    }

    @Test
    void costIsComparedWithAManagedService(@TempDir Path folder) throws IOException {
        Path prices = Files.writeString(folder.resolve("prices.yaml"), """
                currency: EUR
                selfManaged: {nodeHour: 0.5, masterNodeHour: 0.1, gbMonth: 0.08, otherMonth: 100}
                managed: {nodeHour: 0.8, gbMonth: 0.12}
                """);

        JsonNode figures = json(LOGS + " --prices " + prices).get("figures");

        // 5 x 730 x 0.5 + 3 x 730 x 0.1 + (5 x 2000 + 3 x 10) x 0.08 + 100
        assertThat(figures.at("/selfManagedCostPerMonth/value").decimalValue()).isEqualByComparingTo("2946.40");
        assertThat(figures.at("/selfManagedCostPerYear/text").asText()).isEqualTo("35356.80 EUR");
        // 8 x 730 x 0.8 + 10030 x 0.12
        assertThat(figures.at("/managedCostPerMonth/text").asText()).isEqualTo("5875.60 EUR");
        assertThat(figures.at("/managedCostPerYear/text").asText()).isEqualTo("70507.20 EUR");
        assertThat(figures.at("/managedMinusSelfManagedPerYear/text").asText()).isEqualTo("35150.40 EUR");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                                     | is empty
            'managed: {nodeHour: 1}'                               | selfManaged is missing
            'selfManaged: {gbMonth: 1}'                            | selfManaged: nodeHour is missing
            'selfManaged: {nodeHour: -1}'                          | selfManaged: a price is below 0
            'selfManaged: {nodeHour: cheap}'                       | selfManaged.nodeHour: this must be a number
            'selfManaged: {nodeHours: 1}'                          | unknown field nodeHours, known are nodeHour, masterNodeHour, gbMonth, otherMonth
            'selfManaged: {nodeHour: 1'                            | is not YAML
            'selfManaged: {nodeHour: {EUR: 1}}'                    | selfManaged.nodeHour: this must be a number
            'selfManaged: 0.5'                                     | selfManaged: this must have the fields nodeHour,
            '0.5'                                                  | prices.yaml
            """)
    void badPricesGetOneClearLine(String content, String message, @TempDir Path folder) throws IOException {
        Path prices = Files.writeString(folder.resolve("prices.yaml"), content);

        CommandRun result = run(LOGS + " --prices " + prices);

        assertThat(result.errors())
                .startsWith("plan: --prices: ")
                .contains("prices.yaml", message)
                .hasLineCount(1);
        assertThat(result.exitCode()).isEqualTo(2);
    }

    /** The page shows commands with their output, and a file with prices. */
    @Test
    void pageShowsWhatTheCommandPrints(@TempDir Path folder) throws IOException {
        String page = Files.readString(Path.of("docs/capacity.md"));
        String prices = blocks(page, "```yaml\n(currency:.*?)```").getFirst().group(1);
        Path file = Files.writeString(folder.resolve("prices.yaml"), prices);

        List<MatchResult> examples = blocks(page, "```\n\\$ [^\n]* plan ([^\n]*)\n(.*?)```");

        assertThat(examples).hasSizeGreaterThan(1).allSatisfy(example -> assertThat(
                        plan(example.group(1).replace("prices.yaml", file.toString())))
                .contains(example.group(2).split("[.]{3}\n", -1)));
    }

    private static List<MatchResult> blocks(String page, String pattern) {
        return Pattern.compile(pattern, Pattern.DOTALL).matcher(page).results().toList();
    }

    private static Map<String, String> numbers(JsonNode plan) {
        Map<String, String> numbers = new LinkedHashMap<>();
        plan.get("figures").properties().forEach(figure -> {
            assertThat(figure.getValue().get("formula").asText())
                    .as(figure.getKey())
                    .isNotBlank();
            assertThat(figure.getValue().get("reason").asText())
                    .as(figure.getKey())
                    .isNotBlank();
            numbers.put(figure.getKey(), figure.getValue().get("text").asText());
        });
        return numbers;
    }

    private static String notes(JsonNode plan) {
        return plan.get("notes").toString();
    }

    private static JsonNode json(String arguments) throws IOException {
        return new ObjectMapper().readTree(plan(arguments + " -o json"));
    }

    private static String plan(String arguments) {
        CommandRun result = run(arguments);
        assertThat(result.errors()).isEmpty();
        assertThat(result.exitCode()).isZero();
        return result.output();
    }

    private static CommandRun run(String arguments) {
        return CommandRun.of(("plan " + arguments).strip().split(" +", -1));
    }
}
