package dev.shardwright.cli.sizing;

import dev.shardwright.base.capacity.ByteSize;
import dev.shardwright.base.capacity.InvalidInputException;
import dev.shardwright.cli.sizing.calculation.DataRetention;
import dev.shardwright.cli.sizing.calculation.NodeMemory;
import dev.shardwright.cli.sizing.calculation.Period;
import dev.shardwright.cli.sizing.calculation.SearchData;
import dev.shardwright.cli.sizing.calculation.TimeBasedData;
import dev.shardwright.cli.terminal.Terminal;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;

/** The command {@code plan}: calculates how many nodes, disks and shards some data needs. */
public final class PlanCommand {
    private static final int MOST_REPLICAS = 20;
    private static final int MOST_PRIMARIES_PER_NODE = 100;

    private static final String HELP = """
            Calculates how many nodes, disks and shards your data needs, and explains each number.

            Usage: kubectl shardwright plan OPTIONS

            It needs no Kubernetes and changes nothing.

            Data that is written every day and deleted when it is old, for example logs:
              plan --daily 100GB --retention 30d --node-disk 2TB
            %s
            An index that must answer searches fast:
              plan --search-size 500GB --shard-size 25GB --node-memory 64GB
            %s
            For both:
            %s
            Sizes: 100GB, 0.1TB. GB means 10^9 bytes, as on disks, and GiB means 2^30.
            Disks are planned for the peak: the retention and one more index period. All rules: docs/capacity.md
            """;

    private final PlanOptions options;

    private PlanCommand(PlanOptions options) {
        this.options = options;
    }

    public static CommandSpec spec(Terminal terminal) {
        return new Invocation(terminal).spec;
    }

    /**
     * Declares the options of plan to the parser, and runs the command. The options come from {@link PlanOption}, so
     * they are declared by calls and not by annotations.
     */
    private static final class Invocation implements Runnable {
        private final CommandSpec spec = CommandSpec.wrapWithoutInspection(this).name("plan");
        private final Terminal terminal;

        Invocation(Terminal terminal) {
            this.terminal = terminal;
            PlanOptions.declare(spec);
        }

        @Override
        public void run() {
            terminal.out()
                    .print(new PlanCommand(new PlanOptions(spec.commandLine().getParseResult())).output());
        }
    }

    private String output() {
        if (options.has(PlanOption.Help)) {
            return HELP.formatted(
                    help(PlanOption.Use.TimeBased), help(PlanOption.Use.Search), help(PlanOption.Use.Both));
        }
        Function<PlanReport, String> format =
                options.value(PlanOption.Output, PlanCommand::format).orElse(TextOutput::of);
        PlanReport report = report();
        return format.apply(options.value(PlanOption.Prices, PriceList::read)
                .map(prices -> report.with(CostFigures.of(prices, report.size())))
                .orElse(report));
    }

    private static String help(PlanOption.Use use) {
        return Arrays.stream(PlanOption.values())
                .filter(option -> option.use() == use)
                .map(PlanOption::help)
                .collect(Collectors.joining());
    }

    private static Function<PlanReport, String> format(String name) {
        return switch (name) {
            case "text" -> TextOutput::of;
            case "json" -> JsonOutput::of;
            case "yaml" -> ManifestOutput::of;
            default -> throw new InvalidInputException("'" + name + "' is not a format: use text, json or yaml");
        };
    }

    private PlanReport report() {
        if (options.has(PlanOption.Daily)) {
            options.allowOnly(PlanOption.Use.TimeBased);
            TimeBasedData data = timeBasedData();
            PlanRefusal.check(data);
            return TimeBasedReport.of(data);
        }
        if (options.has(PlanOption.SearchSize)) {
            options.allowOnly(PlanOption.Use.Search);
            SearchData data = searchData();
            PlanRefusal.check(data);
            return SearchReport.of(data);
        }
        throw new InvalidInputException("--daily or --search-size is missing, for example "
                + PlanOption.Daily.example() + " " + PlanOption.Retention.example() + " "
                + PlanOption.NodeDisk.example() + ": see plan --help");
    }

    private TimeBasedData timeBasedData() {
        return new TimeBasedData(
                size(PlanOption.Daily),
                options.required(PlanOption.Retention, DataRetention::parse),
                options.value(PlanOption.IndexPeriod, PlanCommand::period).orElse(Period.Day),
                replicas(),
                !options.has(PlanOption.NoExtraReplica),
                options.number(PlanOption.PrimariesPerNode, 1, MOST_PRIMARIES_PER_NODE),
                size(PlanOption.NodeDisk),
                memory());
    }

    private SearchData searchData() {
        ByteSize data = size(PlanOption.SearchSize);
        ByteSize shard = size(PlanOption.ShardSize);
        size(PlanOption.NodeMemory);
        return new SearchData(
                data, shard, replicas(), memory().orElseThrow(), options.value(PlanOption.NodeDisk, ByteSize::parse));
    }

    private ByteSize size(PlanOption option) {
        return options.required(option, ByteSize::parse);
    }

    private int replicas() {
        return options.number(PlanOption.Replicas, 0, MOST_REPLICAS).orElse(1);
    }

    private static Period period(String name) {
        return Period.find(name)
                .orElseThrow(() ->
                        new InvalidInputException("'" + name + "' is not a period: use day, week, month or year"));
    }

    private Optional<NodeMemory> memory() {
        if (options.has(PlanOption.Heap)) {
            ByteSize total = size(PlanOption.NodeMemory);
            return options.value(PlanOption.Heap, text -> new NodeMemory(total, ByteSize.parse(text)));
        }
        return options.value(PlanOption.NodeMemory, text -> NodeMemory.of(ByteSize.parse(text)));
    }
}
