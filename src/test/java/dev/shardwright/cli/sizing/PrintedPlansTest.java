package dev.shardwright.cli.sizing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.NodePool;
import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.base.capacity.ByteSize;
import dev.shardwright.base.kubernetes.Quantities;
import dev.shardwright.cli.command.CommandRun;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.ByteArrayInputStream;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Judges the manifests that {@code plan} prints, without its arithmetic: by {@code preview}, and by a replay of their own
 * IndexLifecycle. {@code -Dplans.seed=7} runs one input, and {@code -Dplans.runs=5000} this number of them.
 */
class PrintedPlansTest {
    private static final int WATERMARK_PERCENT = 85;
    private static final int SHARDS_PER_NODE = 1000;
    private static final Map<String, Integer> DAYS = Map.of("d", 1, "w", 7, "mo", 31, "y", 366);
    private static final Pattern SETTINGS = Pattern.compile("number_of_shards: (\\d+), number_of_replicas: (\\d+)");
    private static final Pattern OPTION = Pattern.compile("(--[a-z-]+)(?: ([^- ,][^ ,\n]*))?");

    static LongStream seeds() {
        long first = Long.getLong("plans.seed", 0);
        return LongStream.range(
                first, first + Long.getLong("plans.runs", Long.getLong("plans.seed") == null ? SuiteShare.of(100) : 1));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--daily 100GB --retention 30d --node-disk 2TB",
                "--daily 1GB --retention 36mo --index-period month --node-disk 2TB",
                "--daily 100GB --retention 7d --index-period week --node-disk 500GB",
                "--daily 10GB --retention 3mo --index-period month --node-disk 1200GB",
                "--daily 1GB --retention 3y --node-disk 2TB",
                "--daily 500GB --retention 1d --node-disk 2TB",
                "--daily 10MB --retention 10y --node-disk 10GB",
                "--daily 20TB --retention 1d --node-disk 20TB",
                "--daily 20TB --retention 3y --index-period month --node-disk 2TB"
            })
    void chosenInput(String arguments) {
        check(options(arguments), LocalDate.of(2027, 1, 1));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void randomInput(long seed) {
        Random random = new Random(new Random(seed).nextLong());
        Map<String, String> options = new LinkedHashMap<>();
        options.put("--daily", between(random, 10, 20_000_000) + "MB");
        options.put(
                "--retention",
                pick(
                        random,
                        between(random, 1, 400) + "d",
                        between(random, 1, 60) + "d",
                        between(random, 1, 60) + "w",
                        between(random, 1, 48) + "mo",
                        between(random, 1, 8) + "y"));
        options.put("--node-disk", between(random, 20, 20_000) + "GB");
        options.put("--index-period", pick(random, "day", "day", "day", "week", "week", "month", "year"));
        options.put("--replicas", pick(random, "0", "1", "1", "1", "2", "4"));
        if (random.nextInt(5) == 0) {
            options.put("--primaries-per-node", pick(random, "1", "2", "5"));
        }
        if (random.nextInt(4) == 0) {
            options.put("--no-extra-replica", "");
        }
        if (random.nextInt(4) == 0) {
            int memory = (int) between(random, 2, 128);
            options.put("--node-memory", memory + pick(random, "GB", "GiB"));
            if (random.nextBoolean()) {
                options.put("--heap", between(random, 1, memory) + "GB");
            }
        }
        check(options, LocalDate.of(2027, 1, 1).plusDays(random.nextInt(1461)));
    }

    /** A refusal must name input that works. The heap is checked before the data, so there can be two. */
    private static void check(Map<String, String> options, LocalDate start) {
        CommandRun plan = plan(options);
        if (plan.errors().startsWith("plan: --heap")) {
            plan = withAdvice(plan.errors(), options);
        }
        if (plan.exitCode() != 0) {
            plan = withAdvice(plan.errors(), options);
        }
        assertThat(plan.errors()).as(text(options)).isEmpty();
        checkPreview(plan.output(), text(options));
        checkReplay(plan.output(), options, start);
    }

    private static CommandRun withAdvice(String refusal, Map<String, String> options) {
        assertThat(refusal).as(text(options)).contains("It works ");
        String advice = refusal.substring(refusal.indexOf("It works "));
        options.putAll(options(advice));
        if (advice.contains("without --primaries-per-node")) {
            options.remove("--primaries-per-node");
        }
        return plan(options);
    }

    private static void checkPreview(String manifests, String input) {
        CommandRun preview =
                CommandRun.withInput(new ByteArrayInputStream(manifests.getBytes(UTF_8)), "preview", "--offline", "-");

        assertThat(preview.exitCode()).as("%s: %s", input, preview).isZero();
        assertThat(preview.output())
                .as(input)
                .contains("NoBackupSchedule")
                .doesNotContain("spec.nodePools", "SharedHosts");
    }

    private static void checkReplay(String manifests, Map<String, String> options, LocalDate start) {
        String input = text(options);
        String[] documents = manifests.split("(?m)^---\n", -1);
        List<NodePool> pools = Serialization.unmarshal(documents[0], ElasticCluster.class)
                .getSpec()
                .nodePools();
        NodePool data = pools.getLast();
        Matcher settings = SETTINGS.matcher(manifests);
        assertThat(settings.find()).isTrue();
        int primaries = Integer.parseInt(settings.group(1));
        int copies = 1 + Integer.parseInt(settings.group(2));
        String retention = options.get("--retention");
        int days = Integer.parseInt(retention.replaceAll("\\D", "")) * DAYS.get(retention.replaceAll("\\d", ""));

        LifecycleReplay.Peak peak = new LifecycleReplay(Serialization.unmarshal(documents[1], IndexLifecycle.class)
                        .getSpec())
                .run(start, days + 2 * DAYS.get("y") + DAYS.get("mo"));

        long dayOfShard = ByteSize.parse(options.get("--daily")).bytes() / primaries;
        long disk = Quantities.bytes(data.storage().size()).orElseThrow();
        for (int nodes : List.of(data.replicas(), data.replicas() - 1)) {
            assertThat(100.0 * fullestNode(peak, dayOfShard, primaries, copies, nodes) / disk)
                    .as("the fullest of %d disks, in percent: %s", nodes, input)
                    .isLessThan(WATERMARK_PERCENT);
            assertThat((long) peak.indices() * primaries * copies)
                    .as("shards on %d nodes: %s", nodes, input)
                    .isLessThanOrEqualTo((long) SHARDS_PER_NODE * nodes);
        }
        assertThat(primaries).as(input).isLessThanOrEqualTo(1024);
        assertThat(pools)
                .as(input)
                .allMatch(pool -> pool.resources().getRequests().containsKey("cpu"));
        Matcher printed =
                Pattern.compile("peak days +(\\d+)").matcher(run(input).output());
        assertThat(printed.find()).as(input).isTrue();
        // The replay may miss a leap day, or the longest months in a row.
        assertThat(Integer.parseInt(printed.group(1))).as(input).isBetween(peak.days(), peak.days() + 3);
    }

    /** Puts the copies of each whole shard on the emptiest nodes. A copy without a node of its own stays unassigned. */
    private static long fullestNode(LifecycleReplay.Peak peak, long dayOfShard, int primaries, int copies, int nodes) {
        PriorityQueue<Long> disks = new PriorityQueue<>();
        LongStream.range(0, nodes).forEach(node -> disks.add(0L));
        List<Long> chosen = new ArrayList<>();
        for (int days : peak.daysOfIndices()) {
            for (int shard = 0; shard < primaries; shard++) {
                for (int copy = 0; copy < Math.min(copies, nodes); copy++) {
                    chosen.add(disks.remove() + days * dayOfShard);
                }
                disks.addAll(chosen);
                chosen.clear();
            }
        }
        return disks.stream().mapToLong(used -> used).max().orElseThrow();
    }

    /** Small numbers are as likely as large ones. */
    private static long between(Random random, long least, long most) {
        return Math.round(least * Math.pow((double) most / least, random.nextDouble()));
    }

    private static String pick(Random random, String... values) {
        return values[random.nextInt(values.length)];
    }

    private static Map<String, String> options(String text) {
        Map<String, String> options = new LinkedHashMap<>();
        OPTION.matcher(text).results().forEach(o -> options.put(o.group(1), o.group(2) == null ? "" : o.group(2)));
        return options;
    }

    private static String text(Map<String, String> options) {
        return options.entrySet().stream()
                .map(option -> (option.getKey() + " " + option.getValue()).strip())
                .collect(Collectors.joining(" "));
    }

    private static CommandRun plan(Map<String, String> options) {
        return run(text(options) + " -o yaml");
    }

    private static CommandRun run(String arguments) {
        return CommandRun.of(("plan " + arguments).split(" ", -1));
    }
}
